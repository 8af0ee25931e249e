#!/usr/bin/env node
// Checks that the web app never loses work: runs open beside each other, saving keeps every branch, and closing asks.
// Also uses the branch list, Shrink, Save as script, the invariants and the help.
//   use: use_documents.mjs CHROMIUM SITE ORRERY [FOLDER]      FOLDER receives screenshots
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Browser } from './browser.mjs';
import { storedOf } from './stored_work.mjs';

const [program, site, orrery, screenshots] = process.argv.slice(2);
const address = pathToFileURL(resolve(site, 'orrery.html')).href;
const page = await Browser.open(program, address);
const steps = async () => Number((await page.text('#where')).match(/of (\d+)/)[1]);

/** @param {string} name */
async function screenshot(name) {
  if (screenshots) writeFileSync(join(screenshots, `${name}.png`), await page.driver.shot());
}

/** @type {(button: string, ...rows: string[]) => Promise<void>} */
async function choose(button, ...rows) {
  await page.click(button);
  for (const words of rows) await page.click('#menu button', words);
}

/** @param {string} name */
async function downloaded(name) {
  await page.until(() => existsSync(join(page.folder, name)));
  return readFileSync(join(page.folder, name), 'utf8');
}

/** @type {(name: string, text: string) => Promise<void>} */
async function drop(name, text) {
  await page.ask(`(() => { const dataTransfer = new DataTransfer(); dataTransfer.items.add(new File([${JSON.stringify(text)}], '${name}'));
    document.dispatchEvent(new DragEvent('drop', { dataTransfer })); })()`);
  await page.until(`document.getElementById('name').textContent.startsWith('${name.split('.')[0]}')`);
  await page.settle();
}

// The step, the branches, the marks, the breakpoints and the pinned values.
async function workShown() {
  await page.click('#branches');
  const shown = await Promise.all(['#where', '#menu', '#panel-breakpoints .text', '#panel-pinned .text'].map((one) => page.text(one)));
  await page.press('Escape');
  return shown;
}

async function typeWithoutClicking() {
  await page.explore();
  assert.doesNotMatch(await page.text('#name'), /edited/);
  for (const key of 'put hello world') await page.driver.key(key);
  await page.press('Enter');
  assert.match(await page.text('#told'), /hello = world/);
  assert.match(await page.text('#name'), /edited/);
  const where = await page.text('#where');
  await page.press('F10');
  assert(await steps() > parseInt(where, 10));
  await page.press('Ctrl+z');
  assert.equal(parseInt(await page.text('#where'), 10), parseInt(where, 10));
}

async function branchAndCompare() {
  for (const line of ['mark m', 'pin n1.commit', 'break n1.term > 5', 'back 5', 'crash n1', 'settle', 'back 2']) await page.type(line);
  await choose('#branches', 'Compare with', 'main');
  assert.match(await page.ask('[...document.querySelectorAll("#panel-compare .things button")].map((one) => one.title).join()'), /n1 crashes; differs/);
  await screenshot('compare');
  await page.click('#panel-compare .things button', 'Close side by side');
  const work = await workShown();
  assert.match(work[1], /leaves main at step \d+ with crash n1.*1\. mStep \d+ of main/);
  return work;
}

/** @param {string[]} work */
async function keepWorkThroughEverything(work) {
  await choose('#file-menu', 'Explore a cluster');
  await page.press('Escape');
  assert.match(await page.text('#name'), /2 open/);
  await choose('#name', 'edited');
  assert.deepEqual(await workShown(), work, 'after another run was opened');
  await page.until(`${storedOf('draft')}.length === 1`);
  await page.go(address);
  await page.explore();
  await page.type('put another visit');
  await choose('#name', 'not saved');
  assert.deepEqual(await workShown(), work, 'in a later visit that has edited another run');
  assert.match(await page.text('#name'), /^Example cluster/);
  await choose('#file-menu', 'Close the run');
  await page.click('#sheet button', 'Cancel');
  assert.deepEqual(await workShown(), work, 'after closing was canceled');
  await page.type('save typed.orrery');
  assert.doesNotMatch(await page.text('#name'), /edited/);
  await drop('again.orrery', await downloaded('typed.orrery'));
  assert.deepEqual(await workShown(), work, 'in the saved file');
  await page.type('mark later');
  await page.press('Ctrl+s');
  assert.match(await downloaded('again.orrery'), /^mark later /m);
  execFileSync(resolve(orrery), ['replay', join(page.folder, 'again.orrery')], { stdio: 'pipe' });
  await choose('#file-menu', 'Save as script');
  assert.match(await downloaded('again.crank'), /^crash n1$/m);
}

async function discardOnlyWhenTold() {
  await choose('#name', 'edited');
  await page.until(`${storedOf('draft')}.length === 1`);
  await choose('#file-menu', 'Close the run');
  await page.click('#sheet button', 'Discard');
  assert.equal(await page.ask(`${storedOf('draft')}.length`), 0);
}

// The core takes a while to write out a long run.
async function askBeforeLeavingWhileDraftIsWritten() {
  const mayLeave = 'dispatchEvent(new Event("beforeunload", { cancelable: true }))';
  await page.until(mayLeave);
  await page.ask(`(() => { const { textOf } = Documents.prototype;
    const held = new Promise((resume) => { window.resumeDraft = resume; });
    Documents.prototype.textOf = function (id) { window.isHeld = true; return held.then(() => textOf.call(this, id)); }; })()`);
  await page.type('put slow draft');
  await page.until('window.isHeld');
  await page.settle();
  assert.equal(await page.ask(mayLeave), false);
  await page.ask('resumeDraft()');
  await page.until(mayLeave);
  assert(await page.ask(`${storedOf('draft')}.some(({ value }) => value.text.includes('put slow draft'))`));
}

async function askBeforeLeavingWithoutDraft() {
  await page.ask('Storage.prototype.setItem = () => { throw new Error("full"); }; 0');
  await page.type('put not kept');
  const before = page.driver.questions;
  await page.go(address);
  assert.equal(page.driver.questions, before + 1);
}

async function shrinkViolation() {
  await drop('bug.crank', readFileSync('labs/museum/A1-lost-delete.crank', 'utf8'));
  await page.until('!document.getElementById("promise").hidden');
  const whole = await steps();
  await page.click('#save-violation');
  assert.match(await downloaded('violation.crank'), /^cluster /m);
  await page.click('#shrink');
  await page.until('document.getElementById("name").textContent.startsWith("Shrunk")');
  await page.settle();
  assert(await steps() < whole, `${await steps()} steps are fewer than ${whole}`);
  assert.match(await page.text('#invariants'), /violated/);
  await screenshot('shrunk');
  await choose('#name', 'bug');
  assert.equal(await steps(), whole);
}

async function checkUncheckedInvariants() {
  await choose('#file-menu', 'Empty cluster');
  await page.ask(`window.summaries = []; new MutationObserver(() => summaries.push(at('invariants').ariaLabel)).observe(at('invariants'), { childList: true })`);
  await page.type('quietly repeat 500 put k %');
  await page.click('#invariants');
  await page.until('!/not checked/.test(at("panel-checks").textContent)');
  // The others are checked only in an idle cluster.
  await page.type('settle');
  assert.match((await page.ask('summaries')).join(), /11 not checked yet.* 4 not checked yet.*all 19 hold$/);
  await screenshot('invariants');
}

async function readHelp() {
  await page.click('#panel-previews .things button', 'Raft logs');
  await page.press('F1');
  assert.match(await page.text('#sheet'), /Raft logs.*aligned by index.*F10/);
  await screenshot('help');
  await page.click('#sheet button', 'List the commands');
  assert.match(await page.ask('document.getElementById("said").innerText'), /> help\n[^]*compact/);
}

try {
  await page.driver.resize(1280, 800);
  await typeWithoutClicking();
  await keepWorkThroughEverything(await branchAndCompare());
  await discardOnlyWhenTold();
  await askBeforeLeavingWhileDraftIsWritten();
  await askBeforeLeavingWithoutDraft();
  await shrinkViolation();
  await checkUncheckedInvariants();
  await readHelp();
  assert.deepEqual(page.faults, []);
} finally {
  await page.close();
}
console.log('Runs open beside each other, are saved whole, and are discarded only after a question.');
