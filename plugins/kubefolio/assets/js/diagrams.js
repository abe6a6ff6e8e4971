/* Draw Mermaid's diagrams in the colours of the site. Without this script, or with a mistake, a diagram stays text. */
(() => {
  const SMALLEST_SCALE = 0.7; // a wider diagram scrolls, so that its text can be read
  const SERIES = 6;
  const LIBRARY = new URL("mermaid/mermaid.min.js", document.currentScript.src);
  const prefersDark = matchMedia("(prefers-color-scheme: dark)");
  let diagrams = [];
  let queue = null;
  let mermaid = null;
  let drawn = 0;

  /* Mermaid computes shades, so it needs a token as plain RGB, however the owner wrote it. */
  const colour = (token) => {
    const probe = document.body.appendChild(document.createElement("i"));
    probe.style.color = `var(--kf-${token})`;
    const canvas = document.createElement("canvas").getContext("2d");
    canvas.fillStyle = getComputedStyle(probe).color;
    probe.remove();
    if (canvas.fillStyle.startsWith("#")) return canvas.fillStyle;
    canvas.fillRect(0, 0, 1, 1);
    return `rgb(${canvas.getImageData(0, 0, 1, 1).data.slice(0, 3)})`;
  };

  const readTheme = () => {
    const { scheme } = document.documentElement.dataset;
    const theme = {
      darkMode: scheme ? scheme === "dark" : prefersDark.matches,
      fontFamily: getComputedStyle(document.body).fontFamily,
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

  const draw = async (diagram) => {
    await new Promise((resume) => setTimeout(resume)); // the page answers between two diagrams
    const themeVariables = readTheme();
    mermaid.initialize({
      startOnLoad: false,
      securityLevel: "strict",
      suppressErrorRendering: true,
      theme: "base",
      fontFamily: themeVariables.fontFamily,
      themeVariables,
    });
    const { svg } = await mermaid.render(`kf-diagram-${drawn++}`, diagram.source);
    // Plugins, as for zooming, look for Material's `div.mermaid`, and keep it. Another Mermaid skips what's processed.
    const figure = diagram.element.matches(".kf-diagram") ? diagram.element : document.createElement("div");
    figure.className = "kf-diagram mermaid";
    figure.role = "figure";
    figure.dataset.processed = true;
    figure.tabIndex = 0;
    figure.innerHTML = svg;
    const picture = figure.querySelector("svg");
    picture.style.minWidth = `${picture.viewBox.baseVal.width * SMALLEST_SCALE}px`;
    diagram.element.replaceWith(figure);
    diagram.element = figure;
  };

  const drawAll = () => {
    queue = queue.then(async () => {
      for (const diagram of diagrams) await draw(diagram).catch(console.warn);
    });
  };

  /* The owner may load and configure a Mermaid of their own, so ours doesn't stay in its place. */
  const load = () => new Promise((resolve) => {
    const library = document.createElement("script");
    let ofOwner = window.mermaid;
    document.addEventListener("load", ({ target }) => {
      if (target !== library) ofOwner = window.mermaid;
    }, true);
    library.src = LIBRARY;
    library.addEventListener("load", () => {
      mermaid = window.mermaid;
      mermaid.initialize({ startOnLoad: false });
      window.mermaid = ofOwner;
      resolve(document.fonts.ready);
    });
    document.head.append(library);
  });

  diagrams = [...document.querySelectorAll("pre.mermaid, div.mermaid")].map(takeFence);
  if (!diagrams.length) return;
  queue = load();
  drawAll();
  prefersDark.addEventListener("change", drawAll);
  new MutationObserver(drawAll).observe(document.documentElement, { attributeFilter: ["data-scheme"] });
})();
