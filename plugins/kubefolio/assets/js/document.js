/* Material's `document$`, with which plugins and the owner's scripts wait for the page. */
(() => {
  const loaded = new Promise((resolve) => document.addEventListener("DOMContentLoaded", resolve));
  window.document$ = {
    subscribe(observer) {
      let next = observer.next?.bind(observer) ?? observer;
      loaded.then(() => next?.(document));
      return { unsubscribe: () => { next = null; } };
    },
  };
})();
