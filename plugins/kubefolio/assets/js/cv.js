/* A PDF of the CV links to the published site, also if it's printed from a preview or from a folder. */
(() => {
  const written = new Map();
  addEventListener("beforeprint", () => {
    for (const link of document.querySelectorAll("[data-published-at] a[href]")) {
      const address = link.getAttribute("href");
      if (address.startsWith("#") || written.has(link)) continue;
      written.set(link, address);
      link.href = new URL(address, link.closest("[data-published-at]").dataset.publishedAt);
    }
  });
  addEventListener("afterprint", () => {
    for (const [link, address] of written) link.setAttribute("href", address);
    written.clear();
  });
})();
