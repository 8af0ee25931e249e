#!/usr/bin/env node
// Marks a run in Chromium, presents it, exports it in each form, and opens the exported page and that of `orrery share`.
//   use: use_marks.mjs CHROMIUM SITE ORRERY [FOLDER]      FOLDER receives screenshots and the exports
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Browser } from './browser.mjs';
import { serve } from './server.mjs';

const [program, site, orrery, kept] = process.argv.slice(2);
const folder = kept ?? mkdtempSync(join(tmpdir(), 'orrery-marks-'));
const { address, close } = await serve(site);
const page = await Browser.open(program, `${address}index.html`);
const kTitle = '<b>"租约"</b> & more';

const slide = () => page.ask('[...document.querySelectorAll("#panel-slide .things button")].map((one) => one.title).join("\\n")');
/** @type {(words: string) => Promise<void>} */
const untilSlide = (words) => page.until(async () => (await slide()).includes(words));
/** @type {(name: string) => Promise<void>} */
const screenshot = async (name) => writeFileSync(join(folder, `web-${name}.png`), await page.driver.shot());

async function stage() {
  await page.explore();
  await page.type('put /registry/pods/default/web-3 Pending');
  await page.click('#panel-previews .things button', 'Watcher groups');
  const headline = await page.text('#told');
  await page.press('Ctrl+m');
  await page.type('crash n2');
  await page.type('mark A follower crashes --note "The others go on."');
  await page.type('put a 1');
  await page.type('mark A put without it');
  await page.click('#panel-previews .things button', 'Revisions');
  await page.type('jump m1');
  assert.equal(await page.text('#told'), headline);
  await page.until('at("panel-watchers").clientWidth > 0');
  await page.click('#branches');
  for (const words of ['Rename or delete', '1. ', 'Change its title']) await page.click('#menu button', words);
  await page.driver.insert(kTitle);
  await page.press('Enter');
}

async function present() {
  await page.click('#branches');
  await page.click('#menu button', 'Present the marks');
  await untilSlide(kTitle);
  await screenshot('slide-1');
  await page.press('PageDown');
  await untilSlide('The others go on.');
  const before = await slide();
  await page.click('#panel-mark-row .things button', 'Try something');
  await page.type('crash n3');
  await screenshot('trying');
  await page.press('PageUp');
  await page.until(async () => await slide() === before);
  await screenshot('slide-2');
}

// An edit, a reload on a slide that shares its step with another, something tried at the run's end, and a phone.
async function editAndReload() {
  await page.click('#panel-mark-row .things button', 'Leave');
  await page.type('jump m3');
  await page.type('mark The same moment --view revisions');
  await page.type('scenario insert 4 put first 0');
  await page.ask(`[...document.querySelectorAll('#panel-scenario .things button')].find((one) => one.title.includes('Mark: The same'))
    .dispatchEvent(new MouseEvent('contextmenu', { bubbles: true, cancelable: true }))`);
  await page.click('#menu button', 'Go to this mark');
  await page.click('#branches');
  await page.click('#menu button', 'Present the marks');
  await untilSlide('The same moment');
  const before = await slide();
  assert.doesNotMatch(before, /was added/);
  await page.until('history.state?.mark === "m4" && location.hash.includes("view=lecture")');
  await page.reload();
  await page.until(async () => await slide() === before);
  await page.click('#panel-mark-row .things button', 'Try something');
  await page.type('del a');
  assert.doesNotMatch(await page.text('#branches'), /main/);
  await page.press('PageUp');
  await page.until(async () => await slide() === before);
  await page.driver.resize(390, 800);
  await page.click('#panel-mark-row .things button', 'Previous slide');
  await untilSlide('A put without it');
  await page.click('#panel-mark-row .things button', 'Next slide');
  await untilSlide('The same moment');
  await screenshot('phone');
  await page.driver.resize(1366, 768);
}

// Another tab renames the run and a mark, while this one shows a slide.
async function changeInAnotherTab() {
  const untilStored = () => page.until('dispatchEvent(new Event("beforeunload", { cancelable: true }))');
  await untilStored();
  const toLecture = await page.driver.markTab();
  await page.driver.openTab();
  await page.go(`${address}index.html`);
  await page.click('#reopen');
  await page.type('jump m1');
  await page.click('#file-menu');
  await page.click('#menu button', 'Rename the run');
  await page.driver.insert('Lecture 3');
  await page.press('Enter');
  await page.type('marks edit m2 --title=Retitled');
  await untilStored();
  await toLecture();
  await page.until('document.title.startsWith("Lecture 3") && at("draft-bar").textContent.includes("newer work")');
  await page.find('#panel-mark-row .things button', 'Retitled');
  await untilSlide('The same moment');
  assert.equal(await page.ask('at("draft-bar").offsetHeight'), 0, 'the audience sees no notice');
  assert.match(await exported('SVG'), /Lecture-3-svg\.zip$/);
}

/** @param {string} form */
async function exported(form) {
  await page.ask('window.saved = null; Files.save = (name, data) => { window.saved = new File([data], name); }; 0');
  await page.click('#panel-mark-row .things button', 'Export');
  await page.click('#menu button', form);
  await page.until('window.saved !== null');
  const [name, data] = await page.ask('saved.bytes().then((bytes) => [saved.name, bytes.toBase64()])');
  writeFileSync(join(folder, name), Buffer.from(data, 'base64'));
  return join(folder, name);
}

async function exportAll() {
  /** @type {(kind: string) => Promise<string[]>} */
  const namesInArchive = async (kind) => {
    await exported(kind);
    return page.ask('saved.bytes().then((bytes) => Object.keys(fflate.unzipSync(bytes)).sort())');
  };
  assert.deepEqual(await namesInArchive('PNG'), ['mark-01.png', 'mark-02.png', 'mark-03.png']);
  assert.deepEqual(await namesInArchive('SVG'), ['mark-01.svg', 'mark-02.svg', 'mark-03.svg']);
  assert.equal((await namesInArchive('Markdown')).at(-1), 'report.md');
  await page.click('#panel-mark-row .things button', 'Export');
  await page.click('#menu button', 'PDF');
  await page.until('at("printed-slides")?.contentDocument.images.length === 3');
  return exported('web page');
}

try {
  await page.driver.resize(1366, 768);
  await stage();
  await present();
  const lesson = await exportAll();
  await editAndReload();
  await changeInAnotherTab();
  await page.go(pathToFileURL(lesson).href);
  await untilSlide(kTitle);
  // A page on disk can make another.
  await page.go(pathToFileURL(await exported('web page')).href);
  await untilSlide(kTitle);
  const shared = join(folder, 'shared.html');
  execFileSync(resolve(orrery), ['share', 'labs/museum/A1-lost-delete.crank', '--page', shared], { stdio: 'pipe' });
  await page.go(pathToFileURL(shared).href);
  await untilSlide('k1 is deleted at revision 7');
  await page.press('PageDown');
  await untilSlide('It is now the only record of its key.');
  await screenshot('shared');
  assert.deepEqual(page.faults, []);
} finally {
  await page.close();
  close();
  if (!kept) rmSync(folder, { recursive: true });
}
console.log('Marks keep their view, a lecture plays them, and each export has them all.');
