// A chart says the time and value of a point that's chosen by pointer or arrow keys. Without this file, it's complete.
(() => {
  const DAY_S = 86400;
  const MOVES = { ArrowLeft: -1, ArrowRight: 1, PageUp: -12, PageDown: 12, Home: -Infinity, End: Infinity };
  const LINE_MOVES = { ArrowUp: -1, ArrowDown: 1 };

  // The line's coordinates are steps since the start, and values with their sign reversed.
  const readPoints = (line) => {
    const numbers = line.getAttribute("d").split(/[M ]/).filter(Boolean).map(Number);
    const pairs = numbers.flatMap((x, at) => (at % 2 ? [] : [[x, 0 - numbers[at + 1]]]));
    return [...new Map(pairs)];
  };

  const describe = ({ start, step, unit }, [x, value]) => {
    const language = document.documentElement.lang || undefined;
    const at = new Date(Date.parse(start) + Math.round((x * step) / 60) * 60000);
    const clock = step < DAY_S ? { hour: "2-digit", minute: "2-digit", hourCycle: "h23", timeZoneName: "short" } : { year: "numeric" };
    const time = at.toLocaleString(language === "en" ? "en-GB" : language, { day: "numeric", month: "short", timeZone: "UTC", ...clock });
    const amount = value.toLocaleString(language, { maximumSignificantDigits: 12 });
    return `${time}: ${amount}${unit === "%" ? "" : " "}${unit}`.trim();
  };

  const findLeast = (numbers) => numbers.indexOf(Math.min(...numbers));

  const activate = (chart) => {
    const drawing = chart.querySelector("svg");
    const lines = [...drawing.querySelectorAll(":not(.is-dots) > path:not([class])")];
    const output = chart.appendChild(document.createElement("output"));
    const cursor = document.createElementNS(drawing.namespaceURI, "path");
    const box = drawing.viewBox.baseVal;
    const pointsByLine = [];
    let chosenLine = 0;
    let chosen = null;
    const list = (line = chosenLine) => (pointsByLine[line] ??= readPoints(lines[line]));
    const findPlace = (line, step) => findLeast(list(line).map(([x]) => Math.abs(x - step)));

    const choose = (place) => {
      chosen = Math.max(0, Math.min(list().length - 1, place));
      cursor.setAttribute("d", `M${list()[chosen][0]} ${box.y}v${box.height}`);
      drawing.append(cursor);
      const { label } = lines[chosenLine].parentElement.dataset;
      const words = describe(drawing.dataset, list()[chosen]);
      output.textContent = label ? `${label}, ${words}` : words;
    };
    const changeLine = (move) => {
      const [step] = list().at(chosen ?? -1);
      chosenLine = (chosenLine + move + lines.length) % lines.length;
      choose(findPlace(chosenLine, step));
    };
    const clear = () => {
      chosen = null;
      cursor.remove();
      output.textContent = "";
    };
    const point = ({ clientX, clientY }) => {
      const { left, top, width, height } = drawing.getBoundingClientRect();
      const step = ((clientX - left) / width) * box.width;
      const distances = lines.map((_, line) => {
        const [x, value] = list(line)[findPlace(line, step)];
        const pointX = left + (x / box.width) * width;
        const pointY = top + ((-value - box.y) / box.height) * height;
        return Math.hypot(pointX - clientX, pointY - clientY);
      });
      chosenLine = findLeast(distances);
      choose(findPlace(chosenLine, step));
    };

    cursor.setAttribute("class", "is-cursor");
    drawing.setAttribute("tabindex", 0);
    drawing.addEventListener("pointermove", point);
    drawing.addEventListener("pointerdown", point);
    drawing.addEventListener("pointerleave", ({ pointerType }) => pointerType === "mouse" && clear());
    drawing.addEventListener("blur", clear);
    drawing.addEventListener("keydown", (event) => {
      if (event.key === "Escape") clear();
      if (event.altKey || event.metaKey) return;
      if (event.key in MOVES) {
        event.preventDefault();
        choose((chosen ?? list().length) + MOVES[event.key]);
      } else if (event.key in LINE_MOVES && lines.length > 1) {
        event.preventDefault();
        changeLine(LINE_MOVES[event.key]);
      }
    });
  };

  const start = () => document.querySelectorAll(".kf-chart:not(:has(output))").forEach(activate);
  if (typeof document$ !== "undefined") document$.subscribe(start);
  else if (document.readyState === "loading") document.addEventListener("DOMContentLoaded", start);
  else start();
})();
