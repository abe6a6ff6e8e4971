/* Say that the data is old by the reader's clock, since the usual reason is that nothing builds the site any more.
   The limit and the words come from rendering/components/notice.py, which follows the same rule. */
(() => {
  const MINUTE = 6e4, HOUR = 60 * MINUTE, DAY = 24 * HOUR;
  const formatSpan = (span, language) => {
    const [unit, count] = span >= 2 * DAY ? ["day", Math.floor(span / DAY)]
      : span >= 2 * HOUR ? ["hour", Math.floor(span / HOUR)]
      : ["minute", Math.max(1, Math.round(span / MINUTE))];
    return count.toLocaleString(language, { style: "unit", unit, unitDisplay: "long" });
  };
  const dateClaims = () => {
    for (const claim of document.querySelectorAll(".kf-claim[data-day]")) {
      const day = Object.assign(document.createElement("span"), { className: "kf-caveat kf-old kf-day" });
      day.textContent = `(${claim.dataset.day})`;
      claim.after(" ", day);
      delete claim.dataset.day;
    }
  };
  const start = () => {
    for (const sentence of document.querySelectorAll(".kf-notice [data-since]")) {
      const { since, limit, says, language } = sentence.dataset;
      const age = Date.now() - new Date(since);
      if (age > limit * 1000) sentence.textContent = says.replace("#", formatSpan(age, language));
      if (!sentence.textContent) continue;
      const notice = sentence.closest(".kf-notice");
      const link = notice.querySelector("a[data-says]");
      if (link) link.textContent = link.dataset.says;
      notice.hidden = false;
      dateClaims();
    }
  };
  start();
  if (typeof document$ === "undefined") document.addEventListener("DOMContentLoaded", start);
  else document$.subscribe(start); // Material's instant navigation
  document.addEventListener("visibilitychange", start); // a tab that was left open
})();
