/* Only in Zensical's preview: loads a page again if the server has one of another size. Zensical may write a page
   several times in a row. A browser doesn't hear of that while it's loading, and gets "not modified" for a change in
   the same second. */
addEventListener("load", () => {
  const [shown] = performance.getEntriesByType("navigation");

  const measure = async (cache) => {
    const answer = await fetch(shown.name, { cache });
    const { size } = await answer.blob();
    return size;
  };

  const reloadIfOutdated = async () => {
    /* Browsers may give no size for a page that came from their cache. */
    const shownSize = shown.decodedBodySize || (await measure("force-cache"));
    if (shownSize !== (await measure("reload"))) location.reload();
  };

  /* After the last of these, even a slow browser hears of changes. If the preview has ended, nothing happens. */
  for (const seconds of [1, 3, 10]) setTimeout(() => reloadIfOutdated().catch(() => {}), seconds * 1000);
});
