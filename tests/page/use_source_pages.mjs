#!/usr/bin/env node
// Follows the book into the source in a real browser: a listing leads to its line, a name to its definition, and
// "See it run" to the debugger, stopped in that function. A chapter must not repeat a listing below its figure.
//   use: use_source_pages.mjs BROWSER SITE
import assert from 'node:assert/strict';
import { Browser } from './browser.mjs';
import { serve } from './server.mjs';

const [program, site] = process.argv.slice(2);
const { address, close } = await serve(site, '/a/class/');
const page = await Browser.open(program, `${address}book/11-watches.html`);

/** @param {string} selector A link or button that leaves the page. */
async function leaveBy(selector) {
  await page.until(`Boolean(${selector})`);
  await page.ask(`globalThis.isLeft = true; void setTimeout(() => ${selector}.click())`);
  await page.until(() => page.ask('!globalThis.isLeft && document.body?.dataset.ready === "yes"').catch(() => false));
}

/** @type {(file: string, name: string) => Promise<void>} */
async function seeItRun(file, name) {
  await page.go(`${address}source/${file}.html`);
  await leaveBy(`[...document.querySelectorAll('button.run')].find((one) => one.parentElement.textContent.includes(' ${name}('))`);
  await page.until('Boolean(document.querySelector("#run:not([hidden]) #panel-source .things button"))');
  await page.settle();
  /** @type {string[]} */
  const calls = await page.ask('[...document.querySelectorAll("#panel-stack .things button")].map((one) => one.title)');
  const shown = calls.find((one) => one.endsWith('; shown')) ?? calls.join('\n');
  assert.ok(shown.includes(`${name.split('::').pop()} at `) && shown.endsWith('; shown'), `${name} is not shown: ${shown}`);
}

try {
  assert.equal(await page.ask('document.querySelectorAll("figure.live + pre").length'), 0);
  await page.ask('liveFigure(document.querySelector("figure.live")).then((one) => one.controls.takeStep(0))');
  await leaveBy('document.querySelector(".listing a")');
  await page.until('Boolean(document.querySelector(".source .target"))');
  assert.match(await page.ask('location.href'), /\/source\/core\/cluster\/watch\/\w+\.cc\.html#L\d+$/);

  await page.go(`${address}source/core/cluster/raft/membership.cc.html`);
  await leaveBy('[...document.querySelectorAll(".source a")].find((one) => one.textContent === "maybe_commit")');
  await page.until('Boolean(document.querySelector(".source .target"))');
  assert.match(await page.text('.source .target'), /^bool maybe_commit\(/);

  await seeItRun('core/cluster/raft/election.cc', 'campaign');
  await seeItRun('core/cluster/watch/store.cc', 'WatchStore::choose_unsynced');
  await seeItRun('core/cluster/mvcc/key_index.cc', 'KeyIndex::compact');
  assert.deepEqual(page.faults, []);
} finally {
  await page.close();
  close();
}
console.log('A listing leads to its source, and "See it run" to the debugger.');
