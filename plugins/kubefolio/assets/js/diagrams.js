/* Draw Mermaid's diagrams in the colours of the site. Without this script, or with a mistake, a diagram stays text. */
(() => {
  const SMALLEST_SCALE = 0.7; // a wider diagram scrolls, so that its text can be read
  const SERIES = 6;
  const NARROW = 520; // below this width, our own diagrams go from top to bottom
  const COMPACT = { wrappingWidth: 110, nodeSpacing: 12, rankSpacing: 28, padding: 6 };
  const LIBRARY = new URL("mermaid/mermaid.min.js", document.currentScript.src);
  const SCHEMES = ["data-scheme", "data-md-color-scheme", "data-bs-theme"];
  const hasOurLook = /\/diagrams[^/]*$/.test(document.currentScript.src); // other themes draw fences themselves
  const prefersDark = matchMedia("(prefers-color-scheme: dark)");
  let diagrams = [];
  let queue = null;
  let mermaid = null;
  let drawn = 0;

  /* Mermaid computes shades, so it needs a token as plain RGB, however the owner wrote it. */
  const readColour = (place, token) => {
    const probe = place.appendChild(document.createElement("i"));
    probe.style.color = `var(--kf-${token})`;
    const canvas = document.createElement("canvas").getContext("2d");
    canvas.fillStyle = getComputedStyle(probe).color;
    probe.remove();
    if (canvas.fillStyle.startsWith("#")) return canvas.fillStyle;
    canvas.fillRect(0, 0, 1, 1);
    return `rgb(${canvas.getImageData(0, 0, 1, 1).data.slice(0, 3)})`;
  };

  const readTheme = (place) => {
    const colour = (token) => readColour(place, token);
    const { scheme } = document.documentElement.dataset;
    const theme = {
      darkMode: scheme ? scheme === "dark" : prefersDark.matches,
      fontFamily: getComputedStyle(place).fontFamily,
      background: colour("paper"),
      primaryColor: colour("soft"),
      primaryTextColor: colour("ink"),
      primaryBorderColor: colour("edge"),
      secondaryColor: colour("tint"),
      tertiaryColor: colour("raised"),
      clusterBorder: colour("line"),
      lineColor: colour("quiet"),
      edgeLabelBackground: colour("paper"),
      noteBkgColor: colour("tint"),
      noteTextColor: colour("ink"),
      noteBorderColor: colour("line"),
      pieSectionTextColor: colour("paper"),
      pieOpacity: "1",
    };
    for (let index = 0; index < SERIES; index++) {
      theme[`pie${index + 1}`] = colour(`series-${index}`);
      theme[`git${index}`] = colour(`series-${index}`);
    }
    return theme;
  };

  const takeFence = (element) => {
    element.classList.remove("mermaid"); // else Mermaid draws it too, in its own colours
    return { element, source: element.textContent };
  };

  const takeGenerated = (block) => {
    const element = block.querySelector("figure") ?? block.appendChild(document.createElement("figure"));
    const source = JSON.parse(block.dataset.mermaid);
    const isNarrow = block.clientWidth > 0 && block.clientWidth < NARROW;
    return { element, block, isNarrow, source: isNarrow ? source.replace(/^( *\w+) LR$/gm, "$1 TB") : source };
  };

  const draw = async (diagram) => {
    await new Promise((resume) => setTimeout(resume)); // the page answers between two diagrams
    const { block } = diagram;
    const themeVariables = readTheme(block ?? document.body);
    mermaid.initialize({
      startOnLoad: false,
      securityLevel: "strict",
      suppressErrorRendering: true,
      theme: "base",
      fontFamily: themeVariables.fontFamily,
      themeVariables,
      flowchart: diagram.isNarrow ? COMPACT : {},
    });
    const { svg } = await mermaid.render(`kf-diagram-${drawn++}`, diagram.source);
    const figure = document.createElement("figure");
    figure.className = "kf-diagram";
    figure.tabIndex = 0;
    let canvas = figure;
    if (block) {
      canvas = figure.appendChild(document.createElement("div")).attachShadow({ mode: "open" }); // keeps themes out
      canvas.host.setAttribute("aria-hidden", "true");
      figure.setAttribute("role", "img");
      figure.setAttribute("aria-label", block.dataset.label);
      block.querySelector("ul").className = "kf-hidden";
    }
    canvas.innerHTML = svg;
    const picture = canvas.querySelector("svg");
    picture.style.minWidth = `${picture.viewBox.baseVal.width * SMALLEST_SCALE}px`;
    diagram.element.replaceWith(figure);
    diagram.element = figure;
  };

  const drawAll = () => {
    queue = queue?.then(async () => {
      for (const diagram of diagrams) await draw(diagram).catch(console.warn);
    });
  };

  /* A theme may load and configure a Mermaid of its own, so ours doesn't stay in its place. */
  const load = () => new Promise((resolve) => {
    const library = document.createElement("script");
    let ofTheme = window.mermaid;
    document.addEventListener("load", ({ target }) => {
      if (target !== library) ofTheme = window.mermaid;
    }, true);
    library.src = LIBRARY;
    library.addEventListener("load", () => {
      mermaid = window.mermaid;
      mermaid.initialize({ startOnLoad: false });
      window.mermaid = ofTheme;
      resolve(document.fonts.ready);
    });
    document.head.append(library);
  });

  const start = () => {
    const fences = hasOurLook ? [...document.querySelectorAll("pre.mermaid, div.mermaid")] : [];
    const generated = [...document.querySelectorAll(".kf-drawing")];
    diagrams = [...fences.map(takeFence), ...generated.map(takeGenerated)];
    if (diagrams.length && !queue) {
      queue = load();
      prefersDark.addEventListener("change", drawAll);
      for (const element of [document.documentElement, document.body]) {
        new MutationObserver(drawAll).observe(element, { attributeFilter: SCHEMES });
      }
    }
    drawAll();
  };
  if (typeof document$ === "undefined") document.addEventListener("DOMContentLoaded", start);
  else document$.subscribe(start); // Material's instant navigation
})();
