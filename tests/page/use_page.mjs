#!/usr/bin/env node
// What a student does first, in a real browser: loses a write by crashing the leader, and does lab 1, whose record the
// native program then grades.
//   use: use_page.mjs BROWSER SITE ORRERY [mouse | touch | keys]        SITE: a folder, or an address that a server has
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Browser } from './browser.mjs';

const [program, site, orrery, hand = 'mouse'] = process.argv.slice(2);
const says = (selector, words) => `document.querySelector('${selector}').textContent.includes('${words}')`;
const isThere = (selector) => `Boolean(document.querySelector('${selector}'))`;
const address = site.startsWith('http') ? site : pathToFileURL(resolve(site, 'orrery.html')).href;

async function loseWrite(page) {
  await page.click('#file-menu');
  await page.click('#menu button', 'Empty cluster');
  await page.click('#to-overview');
  await page.type('settle');
  await page.click('#panel-cluster .things button', 'n3, leader');
  await page.click('#menu button', 'Send a request to n3');
  await page.press('Enter');
  await page.clickUntil(says('#matters', 'only in memory'), '#step');
  await page.click('#panel-cluster .things button', 'n3, leader');
  await page.press('x');
  assert.match(await page.text('#told'), /n3 crashes and loses entry 5: it was not yet fsynced/);
  await page.click('#run-to');
  await page.click('#menu button', 'the cluster is idle');
  await page.type('get hello');
  assert.match(await page.text('#told'), /there is no hello/);
  await page.click('#back');
  assert.doesNotMatch(await page.text('#told'), /there is no hello/);
}

// Who doesn't see it hears the sentence, the members and how they are.
async function listen(page) {
  const heard = await page.driver.heard?.();
  if (!heard) return;
  const told = await page.text('#told');
  for (const words of [`StaticText: ${told}`, 'button: n1, ', 'button: n2, ', 'button: n3, ', 'button: Step']) {
    assert(heard.some((one) => one.startsWith(words)), `nobody hears "${words}": ${heard.join(' | ')}`);
  }
}

// "Why?" leads to the moment before the crash, and "What if?" to a run without it.
async function askWhy(page) {
  await page.clickUntil(says('#told', 'n3 crashes'), '#back');
  await page.click('#why');
  await page.click('#panel-why .things button', 'c1 sends');
  assert.match(await page.text('#told'), /c1 sends/);
  await page.click('#panel-why .things button', "hadn't crashed");
  const sides = await page.ask(`[...document.querySelectorAll('#panel-compare .things > *')].map((one) => one.getAttribute('aria-label') ?? one.textContent).join('\\n')`);
  const [, shownStep] = sides.match(/^Without.*, step (\d+)$/m) ?? assert.fail(sides);
  await page.click('#panel-compare .things button', 'Switch to this run');
  assert.equal(await page.text('#refused'), '');
  assert.match(await page.text('#where'), new RegExp(`^${shownStep} of `));
  assert.doesNotMatch(await page.text('#told'), /crashes/);
  await page.click('.tabs button', 'Close Why?');
}

// What goes on ends where it is, and what was asked meanwhile is answered.
async function stopLongWork(page) {
  const before = Number((await page.text('#where')).match(/\d+/)[0]);
  await page.click('#line');
  await page.driver.insert('step 100000000');
  await page.driver.key('Enter');
  await page.until('!document.getElementById("busy").hidden');
  await page.click('#stop');
  assert(Number((await page.text('#where')).match(/\d+/)[0]) > before, 'the run is as far as it had got');
  await page.type('put after it');
  assert.match(await page.text('#told'), /after = it/);
}

const kParts = [
  { expected: 'revision 2', lines: ['put hello world1'] },
  { expected: 'a majority', lines: ['cut n1<->n3', 'run 50ms'] },
  { expected: 'until hello changes', lines: ['watch hello --rev=6', 'run 1s'] },
  { expected: 'not even an error', lines: ['crash n3', 'run 5s'] },
];

async function doPart(page, { expected, lines }) {
  await page.clickUntil(isThere('.choices'), '#continue');
  await page.click('.choices button', expected);
  await page.clickUntil(isThere('.task'), '#continue');
  for (const line of lines) await page.type(line);
  await page.until(isThere('.task.done'));
  await page.click('#continue');
}

async function doFirstLab(page) {
  await page.go(address);
  await page.click('#ways button', 'first lab');
  for (const part of kParts) await doPart(page, part);
  await page.click('#continue', 'See your points');
  assert.match(await page.text('#sheet h2'), /^13 of 13 points/);
  await page.click('#sheet button', 'Download submission');
  const record = join(page.folder, 'first-watch.json');
  await page.until(() => existsSync(record));
  const grade = execFileSync(resolve(orrery), ['grade', 'first-watch', record, '--json'], { encoding: 'utf8' });
  const { points, of: most } = JSON.parse(grade);
  assert.deepEqual([points, most], [13, 13], grade);
  await page.go(address);
  await page.click('#ways button', 'All labs');
  await page.until(isThere('.lab'));
  assert.equal(await page.ask('document.querySelectorAll(".lab")[0].querySelectorAll(".done").length'), 4);
}

const page = await Browser.open(program, address, hand);
try {
  await loseWrite(page);
  await listen(page);
  await askWhy(page);
  await stopLongWork(page);
  await doFirstLab(page);
  assert.deepEqual(page.faults, []);
} finally {
  await page.close();
}
console.log(`In ${basename(program)}, by ${hand}, a write is lost with its leader, and lab 1 is worth 13 of 13 points, natively too.`);
