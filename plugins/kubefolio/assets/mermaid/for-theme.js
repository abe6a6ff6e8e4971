/* Material and Zensical fetch Mermaid from a CDN, unless the page has one. This stands in for it, and loads the site's copy
   for the first diagram. A Mermaid that the owner loads wins. */
(() => {
  if (window.mermaid?.render) return;
  const source = new URL("mermaid.min.js", document.currentScript.src);
  let options, loading;
  const load = () => new Promise((resolve, reject) => {
    const library = Object.assign(document.createElement("script"), { src: source, onerror: reject });
    library.addEventListener("load", () => resolve(window.mermaid.initialize(options)));
    document.head.append(library);
  });
  window.mermaid = {
    initialize: (ofTheme) => { options = ofTheme; },
    render: async (...diagram) => {
      await (loading ??= load());
      return window.mermaid.render(...diagram);
    },
  };
})();
