// Firefox, driven through its own port on this machine.
//   used by: browser.mjs    from: Marionette, which has WebDriver's commands
import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';

const kKeys = { Enter: '\uE007', Tab: '\uE004', Shift: '\uE008', Escape: '\uE00C', ArrowDown: '\uE015', ArrowUp: '\uE013' };
const wait = (millis) => new Promise((resolve) => { setTimeout(resolve, millis); });

function freePort() {
  return new Promise((resolve) => {
    const server = createServer().listen(0, '127.0.0.1', () => {
      const { port } = server.address();
      server.close(() => resolve(port));
    });
  });
}

async function reach(port) {
  for (let tries = 0; tries < 300; ++tries) {
    const socket = connect(port, '127.0.0.1');
    const isOpen = await new Promise((resolve) => { socket.once('connect', () => resolve(true)).once('error', () => resolve(false)); });
    if (isOpen) return socket;
    await wait(200);
  }
  throw new Error('Firefox does not answer');
}

export class Firefox {
  static async start(program, folder) {
    const browser = new Firefox();
    const port = await freePort();
    const settings = { 'marionette.port': port, 'browser.download.dir': folder, 'browser.download.folderList': 2,
      'browser.download.always_ask_before_handling_new_types': false, 'browser.shell.checkDefaultBrowser': false,
      // The panel of downloads would take the keyboard from the page.
      'browser.download.alwaysOpenPanel': false, 'browser.download.panel.shown': true,
      'network.captive-portal-service.enabled': false, 'network.connectivity-service.enabled': false,
      'app.update.enabled': false, 'browser.safebrowsing.update.enabled': false, 'datareporting.policy.dataSubmissionEnabled': false,
      'services.settings.server': 'data:,', 'dom.w3c_touch_events.enabled': 1, 'accessibility.tabfocus': 7 };
    writeFileSync(join(folder, 'user.js'), Object.entries(settings).map(([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`).join(''));
    browser.process = spawn(program, ['--headless', '--marionette', '--no-remote', '--width', '1280', '--height', '885', '--profile', folder,
      'about:blank'], { stdio: 'ignore' });
    browser.ended = new Promise((resolve) => { browser.process.on('exit', resolve); });
    Object.assign(browser, { count: 0, waiting: new Map(), rest: Buffer.alloc(0), faults: [] });
    browser.socket = await reach(port);
    browser.socket.on('data', (data) => browser.hear(data)).on('error', () => {});
    await browser.send('WebDriver:NewSession', { timeouts: { script: 120_000 } });
    return browser;
  }

  send(name, parameters = {}) {
    const id = ++this.count;
    const words = JSON.stringify([0, id, name, parameters]);
    this.socket.write(`${Buffer.byteLength(words)}:${words}`);
    return new Promise((resolve, reject) => { this.waiting.set(id, { resolve, reject }); });
  }

  // "17:[1,4,null,{...}]"
  hear(data) {
    this.rest = Buffer.concat([this.rest, data]);
    for (;;) {
      const from = this.rest.indexOf(':') + 1;
      const end = from + Number(this.rest.subarray(0, Math.max(from - 1, 0)));
      if (from === 0 || this.rest.length < end) return;
      const [, id, error, result] = [].concat(JSON.parse(this.rest.subarray(from, end)));
      this.rest = this.rest.subarray(end);
      const { resolve, reject } = this.waiting.get(id) ?? {};
      this.waiting.delete(id);
      if (error) reject?.(new Error(error.message));
      else resolve?.(result);
    }
  }

  async openTab() {
    const made = await this.send('WebDriver:NewWindow', { type: 'tab' });
    await this.send('WebDriver:SwitchToWindow', { handle: (made.value ?? made).handle });
  }

  // Returns a function that brings this tab to the front again.
  async markTab() {
    const { value: handle } = await this.send('WebDriver:GetWindowHandle');
    return () => this.send('WebDriver:SwitchToWindow', { handle });
  }

  async go(address) {
    await this.send('WebDriver:Navigate', { url: address });
    await this.ask(`(window.addEventListener('error', ({ message }) => { document.body.dataset.fault = message; }), 1)`);
  }

  async ask(expression) {
    const script = `const done = arguments[arguments.length - 1];
      Promise.resolve().then(() => (${expression})).then((answer) => done({ answer }), (error) => done({ fault: String(error) }));`;
    const { value } = await this.send('WebDriver:ExecuteAsyncScript', { script, args: [] });
    if (value.fault) throw new Error(`${expression}: ${value.fault}`);
    return value.answer;
  }

  act(id, type, actions, more = {}) {
    return this.send('WebDriver:PerformActions', { actions: [{ id, type, ...more, actions }] });
  }

  point({ x, y }, hand) {
    const pointerType = hand === 'touch' ? 'touch' : 'mouse';
    return this.act(pointerType, 'pointer', [{ type: 'pointerMove', x: Math.round(x), y: Math.round(y) },
      { type: 'pointerDown', button: 0 }, { type: 'pointerUp', button: 0 }], { parameters: { pointerType } });
  }

  // 'Enter', 'x', 'Shift+Tab'
  key(names) {
    const values = names.split('+').map((name) => kKeys[name] ?? name);
    const [down, up] = ['keyDown', 'keyUp'].map((type) => values.map((value) => ({ type, value })));
    return this.act('keys', 'key', [...down, ...up.reverse()]);
  }

  insert(words) {
    return this.act('keys', 'key', [...words].flatMap((value) => [{ type: 'keyDown', value }, { type: 'keyUp', value }]));
  }

  resize(width, height) {
    return this.send('WebDriver:SetWindowRect', { width, height: height + 85 });
  }

  async shot() {
    return Buffer.from((await this.send('WebDriver:TakeScreenshot', { full: false })).value, 'base64');
  }

  async end() {
    const fault = await this.ask('document.body?.dataset.fault').catch(() => null);
    this.process.kill();
    await this.ended;
    if (fault) throw new Error(fault);
  }
}
