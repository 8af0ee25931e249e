// Lets a test read what the web app has on screen, including the text that it painted on canvases.

// Runs in the page. It defines `app`, which is the Page, `idle()` and `screenText()`.
function install() {
  const { Page, Painter, at } = Function('return { Page, Painter, at }')();
  const { show } = Painter.prototype;
  Painter.prototype.show = function (canvas, picture, ...rest) {
    canvas.paintedText = picture.shapes.map((shape) => shape.at(-1)).filter(Boolean).join(' | ');
    return show.call(this, canvas, picture, ...rest);
  };
  const { showRun } = Page.prototype;
  Page.prototype.showRun = function (isShown) {
    globalThis.app = this;
    return showRun.call(this, isShown);
  };
  // A panel that was resized redraws one frame later.
  globalThis.idle = async () => {
    for (let quiet = 0; quiet < 3; quiet = globalThis.app.run.core.waiting.size ? 0 : quiet + 1) await new Promise(requestAnimationFrame);
  };
  globalThis.screenText = () => Object.fromEntries([...['headline', 'promise', 'invariants', 'where'].map(at), ...document.querySelectorAll('.stack > .body')]
    .filter((one) => one.offsetParent).map((one) => [one.id, one.querySelector('canvas')?.paintedText ?? one.innerText]));
}

// Call it on the start page.
export async function addProbe(page) {
  await page.driver.send('Emulation.setEmulatedMedia', { features: [{ name: 'prefers-reduced-motion', value: 'reduce' }] });
  await page.ask(`(${install})()`);
}
