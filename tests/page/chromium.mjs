// Chromium, driven through a pipe.
//   used by: browser.mjs    from: the DevTools protocol
import { spawn } from 'node:child_process';
import { setTimeout } from 'node:timers/promises';

const kCodes = { Enter: 13, Tab: 9, Escape: 27, ArrowDown: 40, ArrowUp: 38, ArrowLeft: 37, ArrowRight: 39, Home: 36, ' ': 32, F1: 112, F5: 116, F10: 121, F11: 122 };
const kAlt = 1;
const kShift = 8;
const kControl = 2;
const kTapGapMillis = 600; // quicker taps count as a double tap, whose second click the lab guide ignores

export class Chromium {
  static async start(program, folder, hand, flags = []) {
    const browser = new Chromium();
    const asRoot = process.getuid?.() === 0 ? ['--no-sandbox'] : [];
    browser.process = spawn(program, ['--headless', ...asRoot, '--disable-gpu', '--no-first-run', '--disable-sync',
      '--disable-background-networking', '--disable-component-update', '--remote-debugging-pipe', '--window-size=1280,800', ...flags,
      `--user-data-dir=${folder}`, 'about:blank'], { stdio: ['ignore', 'ignore', 'ignore', 'pipe', 'pipe'] });
    browser.ended = new Promise((resolve) => { browser.process.on('exit', resolve); });
    Object.assign(browser, { count: 0, waiting: new Map(), rest: '', faults: [], questions: 0, lastTap: 0 });
    browser.process.stdio[4].setEncoding('utf8').on('data', (data) => browser.hear(data));
    await browser.openTab();
    await browser.send('Browser.setDownloadBehavior', { behavior: 'allow', downloadPath: folder });
    if (hand === 'touch') await browser.send('Emulation.setTouchEmulationEnabled', { enabled: true });
    return browser;
  }

  async openTab() {
    const { targetId } = await this.send('Target.createTarget', { url: 'about:blank' }, true);
    const { sessionId } = await this.send('Target.attachToTarget', { targetId, flatten: true }, true);
    Object.assign(this, { tab: targetId, session: sessionId });
    await this.send('Runtime.enable');
    await this.send('Page.enable');
  }

  // Returns a function that brings this tab to the front again.
  async markTab() {
    const { tab, session } = this;
    return () => Object.assign(this, { tab, session }).send('Page.bringToFront');
  }

  // Closes the tab, and opens an empty one in the same profile.
  async replaceTab() {
    const { tab } = this;
    await this.send('Target.closeTarget', { targetId: tab }, true);
    while ((await this.send('Target.getTargets', {}, true)).targetInfos.some(({ targetId }) => targetId === tab)) await setTimeout(30);
    await this.openTab();
  }

  send(method, params = {}, toBrowser = false) {
    const id = ++this.count;
    this.process.stdio[3].write(`${JSON.stringify({ id, method, params, sessionId: toBrowser ? undefined : this.session })}\0`);
    return new Promise((resolve, reject) => { this.waiting.set(id, { resolve, reject }); });
  }

  hear(data) {
    const messages = (this.rest + data).split('\0');
    this.rest = messages.pop();
    for (const { id, result, error, method, params } of messages.map((one) => JSON.parse(one))) {
      if (method === 'Runtime.exceptionThrown') this.faults.push(params.exceptionDetails.exception?.description);
      // "Leave this page?"
      if (method === 'Page.javascriptDialogOpening' && ++this.questions) this.send('Page.handleJavaScriptDialog', { accept: true });
      if (method === 'Tracing.dataCollected') this.traced.push(params.value);
      if (method === 'Tracing.tracingComplete') this.onTraced();
      if (!this.waiting.has(id)) continue;
      const { resolve, reject } = this.waiting.get(id);
      this.waiting.delete(id);
      if (error) reject(new Error(error.message));
      else resolve(result);
    }
  }

  go(address) {
    return this.send('Page.navigate', { url: address });
  }

  async ask(expression) {
    const { result, exceptionDetails } = await this.send('Runtime.evaluate', { expression, returnByValue: true, awaitPromise: true });
    if (exceptionDetails) throw new Error(`${expression.slice(0, 200)}: ${exceptionDetails.exception?.description}`);
    return result.value;
  }

  async point(at, hand) {
    if (hand === 'touch') {
      await setTimeout(Math.max(0, this.lastTap + kTapGapMillis - Date.now()));
      await this.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [at] });
      this.lastTap = Date.now();
      return this.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    }
    await this.send('Input.dispatchMouseEvent', { type: 'mousePressed', ...at, button: 'left', clickCount: 1 });
    return this.send('Input.dispatchMouseEvent', { type: 'mouseReleased', ...at, button: 'left', clickCount: 1 });
  }

  // 'Enter', 'x', 'Shift+Tab'
  async key(names) {
    const key = names.split('+').at(-1);
    const modifiers = names.split('+').slice(0, -1).reduce((sum, name) => sum + ({ Alt: kAlt, Shift: kShift, Ctrl: kControl }[name] ?? 0), 0);
    const text = modifiers === kControl ? undefined : key === 'Enter' ? '\r' : key.length === 1 ? key : undefined;
    const windowsVirtualKeyCode = kCodes[key] ?? (/^[a-z\d]$/i.test(key) ? key.toUpperCase().charCodeAt(0) : 0);
    await this.send('Input.dispatchKeyEvent', { type: 'keyDown', key, text, windowsVirtualKeyCode, modifiers });
    return this.send('Input.dispatchKeyEvent', { type: 'keyUp', key, windowsVirtualKeyCode, modifiers });
  }

  insert(words) {
    return this.send('Input.insertText', { text: words });
  }

  async resize(width, height, mode = 'light') {
    await this.send('Emulation.setEmulatedMedia', { features: [{ name: 'prefers-color-scheme', value: mode }] });
    return this.send('Emulation.setDeviceMetricsOverride', { width, height, deviceScaleFactor: 1, mobile: width < 600 });
  }

  // Resolves to the trace events of these categories while `act` ran.
  async trace(includedCategories, act) {
    this.traced = [];
    const ended = new Promise((resolve) => { this.onTraced = resolve; });
    await this.send('Tracing.start', { traceConfig: { includedCategories } });
    await act();
    await this.send('Tracing.end');
    await ended;
    return this.traced.flat();
  }

  // What a screen reader is told: "button: n3, leader of term 2".
  async heard() {
    const { nodes } = await this.send('Accessibility.getFullAXTree');
    return nodes.filter((one) => !one.ignored).map(({ role, name }) => `${role.value}: ${name?.value ?? ''}`);
  }

  async shot() {
    return Buffer.from((await this.send('Page.captureScreenshot')).data, 'base64');
  }

  end() {
    this.process.kill();
    return this.ended;
  }
}
