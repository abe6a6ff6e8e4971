/* Only in a built private site, whose links name files: lets its scripts work from a folder on disk, and keeps its
   usual addresses on a server. publish/disk.py fills in the settings. */
(({ scripts, hasFolderUrls }) => {
  const root = new URL("..", document.currentScript.src).href;

  /* Scripts add links at any time, so each is changed when the reader gets to it. */
  const changeLinks = (change) => {
    const changeLink = (event) => {
      const link = event.composedPath().find((element) => element.localName === "a");
      const name = link?.hasAttribute("xlink:href") ? "xlink:href" : "href";
      const address = link?.getAttribute(name);
      if (!address || !URL.canParse(address, document.baseURI)) return;
      const url = new URL(address, document.baseURI);
      const path = change(url.pathname);
      if (!url.href.startsWith(root) || path === url.pathname) return;
      url.pathname = path;
      link.setAttribute(name, url);
    };
    for (const type of ["pointerover", "focusin", "click"]) addEventListener(type, changeLink, true);
  };

  if (location.protocol !== "file:") {
    if (!hasFolderUrls) return;
    const toFolder = (path) => path.replace(/\/index\.html$/, "/");
    const here = toFolder(location.pathname);
    if (here !== location.pathname) history.replaceState(history.state, "", here + location.search + location.hash);
    changeLinks(toFolder);
    return;
  }
  changeLinks((path) => path.replace(/\/$/, "/index.html"));

  /* With instant navigation, Material sets up no page from a disk. So its settings lose that before it reads them. */
  new MutationObserver((_, observer) => {
    const settings = document.getElementById("__config");
    if (!settings?.nextElementSibling) return; // they aren't complete yet
    observer.disconnect();
    const config = JSON.parse(settings.textContent);
    config.features = config.features?.filter((name) => !name.startsWith("navigation.instant"));
    settings.textContent = JSON.stringify(config);
  }).observe(document.documentElement, { childList: true, subtree: true });

  const load = (page, src) => new Promise((onload, onerror) => {
    page.head.append(Object.assign(page.createElement("script"), { src, onload, onerror }));
  });

  /* The files that our pages fetch are there as scripts too, which set one of two variables. */
  const fetchFromServer = window.fetch;
  window.fetch = async (resource, options) => {
    const script = scripts[decodeURI(new URL(resource, document.baseURI).href.replace(root, ""))];
    if (!script) return fetchFromServer(resource, options);
    const frame = openFrame();
    await load(frame.document, root + script);
    const text = frame.__text ?? JSON.stringify(frame.__index);
    frame.frameElement.remove();
    return new Response(text);
  };

  /* An empty frame gives a script globals of its own. */
  const openFrame = () => {
    const frame = document.documentElement.appendChild(document.createElement("iframe"));
    frame.style.display = "none";
    return frame.contentWindow;
  };

  /* A search worker runs in such a frame. */
  class FrameWorker extends EventTarget {
    #frame = openFrame();
    #loaded;

    constructor(url) {
      super();
      const frame = this.#frame;
      frame.postMessage = (data) => {
        const message = new MessageEvent("message", { data: structuredClone(data) });
        this.dispatchEvent(message);
        this.onmessage?.(message);
      };
      frame.importScripts = async (...paths) => {
        for (const path of paths) await load(frame.document, new URL(path, url));
      };
      this.#loaded = load(frame.document, url);
    }

    postMessage(data) {
      const message = new MessageEvent("message", { data: this.#frame.structuredClone(data) });
      this.#loaded.then(() => setTimeout(() => this.#frame.dispatchEvent(message)));
    }

    terminate() {
      this.#frame.frameElement?.remove();
    }
  }
  window.Worker = new Proxy(Worker, {
    construct(BrowserWorker, [address, options]) {
      const url = new URL(address, document.baseURI);
      const isSearch = url.protocol === "file:" && url.pathname.includes("/workers/search.");
      return isSearch ? new FrameWorker(url) : new BrowserWorker(address, options);
    },
  });
})(SETTINGS);
