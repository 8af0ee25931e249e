// Reads the text that a user can see: inside the viewport, and neither clipped nor covered. That includes text on canvases.

// Runs in the page. Each canvas keeps its words, except those that a later box was painted over.
function recordPaintedWords() {
  const after = (name, listener) => {
    const original = CanvasRenderingContext2D.prototype[name];
    CanvasRenderingContext2D.prototype[name] = function (...values) {
      original.apply(this, values);
      listener(this, ...values);
    };
  };
  const erase = ({ canvas }, x, y, width, height) => {
    canvas.words = (canvas.words ?? []).filter((one) => one.right <= x + 1 || one.left >= x + width - 1 || one.bottom <= y + 1 || one.top >= y + height - 1);
  };
  const cover = (context, ...box) => context.globalAlpha === 1 && context.fillStyle.startsWith('#') && erase(context, ...box);
  after('clearRect', erase);
  after('fillRect', cover);
  after('beginPath', (context) => { context.box = null; });
  after('roundRect', (context, ...box) => { context.box = box; });
  after('fill', (context, path) => !path && context.box && cover(context, ...context.box));
  after('fillText', (context, text, x, y) => {
    const { width, actualBoundingBoxAscent: ascent } = context.measureText(text);
    context.canvas.words?.push({ text, left: x, right: x + width, top: y - ascent, bottom: y });
  });
}

// Runs in the page.
function readVisible(selector) {
  const shows = (owner, { left, right, top, bottom }) => owner.checkVisibility({ opacityProperty: true })
    && [[left + 2, top + 3], [right - 2, bottom - 3]].every(([x, y]) => owner.contains(document.elementFromPoint(x, y)));
  const painted = (canvas) => {
    const { x, y, width } = canvas.getBoundingClientRect();
    const scale = width / canvas.offsetWidth;
    return (canvas.words ?? []).filter(({ left, right, top, bottom }) => width > 0 && left >= 0 && top >= 0 && right <= canvas.offsetWidth && bottom <= canvas.offsetHeight
      && shows(canvas.parentElement, { left: x + left * scale, right: x + right * scale, top: y + top * scale, bottom: y + bottom * scale })).map(({ text }) => text);
  };
  const read = (node) => {
    if (node instanceof HTMLCanvasElement) return painted(node);
    if (node instanceof HTMLSelectElement) {
      // Its corners are round.
      const { x, y, width, height } = node.getBoundingClientRect();
      return shows(node, new DOMRect(x, y + height / 4, width, height / 2)) ? [node.selectedOptions[0]?.text] : [];
    }
    if (!(node instanceof Text)) return [...node.childNodes].flatMap(read);
    const range = new Range();
    range.selectNode(node);
    const lines = [...range.getClientRects()].filter(({ width }) => width > 2);
    return lines.length > 0 && lines.every((line) => shows(node.parentElement, line)) ? [node.data] : [];
  };
  return [...document.querySelectorAll(selector)].flatMap(read).join(' ').replace(/\s+/g, ' ').trim();
}

// Call it before the page loads.
export const watchCanvases = (page) => page.driver.send('Page.addScriptToEvaluateOnNewDocument', { source: `(${recordPaintedWords})()` });

// A blank separates the pieces, such as the tokens of a line of code.
export const visibleText = (page, selector) => page.ask(`(${readVisible})(${JSON.stringify(selector)})`);
