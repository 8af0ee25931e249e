// A page in a real browser, used as a person would: by mouse, by touch, or by keyboard alone.
//   used by: the scripts beside it    uses: chromium.mjs, firefox.mjs
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { Chromium } from './chromium.mjs';
import { Firefox } from './firefox.mjs';

// units: milliseconds
const kPatience = 120_000; // for one thing to come
const kLongest = 900_000; // for a whole trial
const kMostTabs = 400;
const kMostClicks = 200;
const wait = (millis) => new Promise((resolve) => { setTimeout(resolve, millis); });

const opened = [];
process.once('exit', () => opened.forEach(({ driver }) => driver?.process.kill()));
process.once('SIGTERM', () => process.exit(143));

export class Browser {
  // `hand`: 'mouse', 'touch' or 'keys'. `flags`: Chromium's own; `isReady`: false = the page can't become so.
  static async open(program, address, hand = 'mouse', { flags = [], isReady = true } = {}) {
    const page = new Browser();
    Object.assign(page, { hand, doing: `open ${address}` });
    page.folder = mkdtempSync(join(tmpdir(), 'orrery-browser-'));
    const Kind = basename(program).includes('firefox') ? Firefox : Chromium;
    page.last = setTimeout(() => page.giveUp(), kLongest);
    opened.push(page);
    page.driver = await Kind.start(program, page.folder, hand, flags);
    await (isReady ? page.go(address) : page.driver.go(address));
    return page;
  }

  // A trial that doesn't end says where it stands, and leaves a picture of it.
  async giveUp() {
    const picture = join(tmpdir(), 'orrery-browser-stands.png');
    const shot = this.driver?.shot().then((bytes) => writeFileSync(picture, bytes)).catch(() => {});
    await Promise.race([shot, wait(5000)]);
    console.error(`After ${kLongest / 1000} s the trial still stands at: ${this.doing}. ${picture} shows the page.`);
    process.exit(1);
  }

  get faults() {
    return this.driver.faults;
  }

  async go(address) {
    this.doing = `go to ${address}`;
    await this.driver.go(address);
    await this.until('document.body?.dataset.ready === "yes"');
  }

  async reload() {
    this.doing = 'reload';
    await this.ask('delete document.body.dataset.ready, void setTimeout(() => location.reload())');
    // A query that meets the navigation fails or is never answered.
    await wait(2000);
    await this.until('document.body?.dataset.ready === "yes"');
    return this.settle();
  }

  ask(expression) {
    return this.driver.ask(expression);
  }

  // `condition`: words for the page, or a function of the trial's own.
  async until(condition) {
    const isSo = typeof condition === 'string' ? () => this.ask(condition) : condition;
    const last = Date.now() + kPatience;
    while (!await isSo()) {
      if (Date.now() > last) throw new Error(`${this.doing}: it never came to this: ${condition}`);
      await wait(30);
    }
  }

  // The core has answered, and what it said is painted.
  async settle() {
    for (let quiet = 0; quiet < 3; ++quiet) {
      await this.until('!document.querySelector("#run[aria-busy=true], .live[aria-busy=true]")');
      await wait(30);
    }
  }

  // The first thing in sight that fits, and has these words in it or as its name.
  async find(selector, words) {
    this.doing = `click ${selector} ${words}`;
    const found = `[...document.querySelectorAll(${JSON.stringify(selector)})].find((one) => one.offsetParent !== null &&
      (one.textContent + (one.getAttribute('aria-label') ?? '')).includes(${JSON.stringify(words)}))`;
    await this.until(`Boolean(${found})`);
    return found;
  }

  // Scrolls to it, and returns its center.
  async locate(selector, words) {
    return this.ask(`(() => { const one = ${await this.find(selector, words)}; one.scrollIntoView({ block: 'nearest' });
      const { x, y, width, height } = one.getBoundingClientRect(); return { x: x + width / 2, y: y + height / 2 }; })()`);
  }

  async click(selector, words = '') {
    if (this.hand === 'keys') return this.reach(await this.find(selector, words));
    await this.driver.point(await this.locate(selector, words), this.hand);
    return this.settle();
  }

  // Opens the example cluster from the start page. Any key skips its opening replay.
  async explore() {
    await this.click('#ways button', 'Explore a cluster');
    return this.press('Escape');
  }

  // Again and again, until the page is as `condition` says.
  async clickUntil(condition, selector) {
    for (let i = 0; !await this.ask(condition); ++i) {
      if (i === kMostClicks) throw new Error(`${i} times ${this.doing}, and it never came to this: ${condition}`);
      await this.click(selector);
    }
  }

  // From where the focus is, by Tab, forwards or back; among the things of a picture and in menus by the arrow. Behind the last
  // thing of a page the focus would go to the browser's own buttons, and the keys of a trial don't follow it there.
  async reach(found) {
    const next = `(() => { const [one, here] = [${found}, document.activeElement];
      if (here === one) return 'Enter';
      if (!here.matches('.view-field') && here.closest('.board, [role=menu]')?.contains(one)) return 'ArrowDown';
      const board = one.closest('.things')?.closest('.board');
      return (board ?? one).compareDocumentPosition(here) & Node.DOCUMENT_POSITION_FOLLOWING ? 'Shift+Tab' : 'Tab'; })()`;
    for (let i = 0; i < kMostTabs; ++i) {
      const key = await this.ask(next);
      if (key === 'Enter') return this.press(key);
      await this.driver.key(key);
    }
    throw new Error(`${this.doing}: no key leads there`);
  }

  async press(key) {
    await this.driver.key(key);
    return this.settle();
  }

  async type(line) {
    await this.click('#line');
    // A refused line stays in the prompt.
    await this.ask(`document.getElementById('line').select()`);
    await this.driver.insert(line);
    return this.press('Enter');
  }

  text(selector) {
    return this.ask(`document.querySelector(${JSON.stringify(selector)}).textContent`);
  }

  async close() {
    clearTimeout(this.last);
    await this.driver.end();
    // A browser's helpers go on writing for a moment.
    await this.until(() => {
      try {
        rmSync(this.folder, { recursive: true, force: true });
        return true;
      } catch {
        return false;
      }
    });
  }
}
