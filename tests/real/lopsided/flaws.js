/* The texts of a page's article that leave the page, are squeezed into a column, or are broken inside a word,
   and the map's passages that don't join a zone's heading to its room. */
() => {
  const flaws = [];
  const page = document.documentElement;
  const listParents = (element) => (element === document.body ? [] : [element, ...listParents(element.parentElement)]);
  const listLines = (text, start, end) => {
    const range = new Range();
    range.setStart(text, start);
    range.setEnd(text, end);
    return [...range.getClientRects()].filter((box) => box.width);
  };
  const countLines = (...place) => new Set(listLines(...place).map((box) => Math.round(box.top))).size;

  const article = document.querySelector("article.md-content__inner, [role=main]") ?? document.querySelector("main");
  const width = article.getBoundingClientRect().left + article.scrollWidth;
  if (width > page.clientWidth + 1) flaws.push(`the page is ${Math.round(width)} px wide`);
  const texts = document.createTreeWalker(article, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const text = texts.currentNode;
    const words = text.data.trim();
    if (!words || !text.parentElement.checkVisibility({ visibilityProperty: true, opacityProperty: true })) continue;
    const styles = listParents(text.parentElement).map((parent) => getComputedStyle(parent));
    if (styles.some((style) => style.clipPath === "inset(50%)")) continue; // for screen readers only
    const report = (flaw) => flaws.push(`${flaw}: ${text.parentElement.closest("[class]").className}: ${words.slice(0, 70)}`);

    const isFramed = styles.some((style) => style.overflowX !== "visible");
    const isOutside = ({ left, right }) => left < -1 || right > page.clientWidth + 1;
    if (!isFramed && listLines(text, 0, text.length).some(isOutside)) report("outside");

    const lines = countLines(text, 0, text.length);
    if (lines > 3 && words.length / lines < 7) report("squeezed");

    /* A word is ordinary if it has at most 20 characters between spaces or hyphens. */
    for (const token of lines > 1 ? text.data.matchAll(/[^\s-]+/g) : []) {
      for (const word of token[0].length <= 20 ? token[0].matchAll(/[\p{L}\p{N}]+/gu) : []) {
        const start = token.index + word.index;
        if (countLines(text, start, start + word[0].length) > 1) report(`broken ${word[0]}`);
      }
    }
  }
  for (const doors of article.querySelectorAll(".kf-map .doors")) {
    const [sky, passage, room] = [...doors.parentElement.children].map((part) => part.getBoundingClientRect());
    const gap = Math.abs(passage.top - sky.bottom) + Math.abs(room.top - passage.bottom);
    const isWithin = passage.left > sky.left && passage.right < sky.right;
    if (gap > 1 || !isWithin) flaws.push(`a passage is out of place: ${doors.parentElement.className}`);
  }
  return flaws;
}
