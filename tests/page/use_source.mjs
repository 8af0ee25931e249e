#!/usr/bin/env node
// Uses the Source layout in Chromium: breaks on the commit rule, switches it off, and watches Figure 8 lose an entry.
//   use: use_source.mjs CHROMIUM SITE [FOLDER]      SITE is a folder or a URL; FOLDER receives screenshots
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Browser } from './browser.mjs';

const [program, site, screenshots] = process.argv.slice(2);
const address = site.startsWith('http') ? site : pathToFileURL(resolve(site, 'orrery.html')).href;
const page = await Browser.open(program, address);
const step = async () => parseInt(await page.text('#where'), 10);

/** @type {(panel: string) => Promise<string>} */
const namesIn = (panel) => page.ask(`[...document.querySelectorAll('#panel-${panel} .things button')].map((one) => one.title).join('\\n')`);
/** @type {(panel: string, words: string) => Promise<void>} */
const click = (panel, words) => page.click(`#panel-${panel} .things button`, words);
const untilPaused = () => page.until(async () => !(await namesIn('counterexample')).includes('Pause'));

/** @param {string} name */
async function screenshot(name) {
  if (screenshots) writeFileSync(join(screenshots, `source-${name}.png`), await page.driver.shot());
}

async function stepByLine() {
  const place = () => page.text('.stack:has(#panel-variables) .tools:not([hidden]) .subtitle');
  await page.explore();
  const code = readFileSync(new URL('../../core/cluster/watch/store.cc', import.meta.url), 'utf8').split('\n');
  const stop = code.findIndex((line) => line.includes('raise_min_revision(')) + 1;
  for (const line of [`break watch/store.cc:${stop}`, 'watch /registry/nodes/node-1 --rev 2 &', 'continue']) await page.type(line);
  await page.click('#to-source');
  const first = await place();
  assert.match(first, /^send_one, after line \d+$/);
  await page.press('Alt+ArrowDown');
  assert.notEqual(await place(), first);
  await page.press('Alt+ArrowUp');
  assert.equal(await place(), first);
  for (let i = 0; i < 10 && (await place()).startsWith('send_one'); ++i) await page.press('Alt+Shift+ArrowDown');
  assert.doesNotMatch(await place(), /^send_one/);
  await page.press('Alt+Shift+ArrowUp');
  assert.match(await place(), /^send_one/);
  assert(await page.ask('at("panel-watchers").clientWidth > 0'), 'the watchers are beside the code');
  await screenshot('lines');
}

async function goToALastChange() {
  const stop = await step();
  await click('variables', 'place = ');
  assert(await step() < stop, 'an earlier step made the watcher unsynced');
  await page.type('delete 1');
  await page.type('settle');
  const end = await step();
  await page.click('#to-debugger');
  for (let i = 0; i < 2; ++i) await click('revisions', 'web-1 at revision 3');
  await page.click('#menu button', 'line');
  assert(await step() < end);
  assert.match(await namesIn('stack'), /; shown/);
  await screenshot('last-change');
  await page.click('#to-debugger');
}

async function breakOnTheCommitRule() {
  for (const line of ['cluster 3', 'put b 1', 'settle']) await page.type(line);
  await page.click('#source-link');
  assert.equal(await page.ask('document.getElementById("to-source").getAttribute("aria-pressed")'), 'true');
  await page.type('put a 1 &');
  await page.type('until leader.last > leader.commit');
  await page.type('until leader.last == leader.commit');
  assert.match(await namesIn('stack'), /maybe_commit at [^]*caused by MsgAppResp/);
  if (!await page.ask('at("said-box").hidden')) await page.click('#hide-said');
  await click('source', 'without the safety rule commit_own_term');
  assert.match(await namesIn('source'), /in etcd: .*maybeCommit/);
  await click('source', 'a click sets a breakpoint; shown');
  await click('source', 'Stop if taken');
  await click('counterexample', 'Play with the rule on');
  await untilPaused();
  assert.match(await page.text('#source-link'), /^breakpoint: replication\.cc:\d+ is false$/);
  const stop = await step();
  await page.click('#back');
  await page.click('#resume');
  assert.equal(await step(), stop);
  assert.match(await namesIn('source'), /own term: no[^]*returns false/);
  await screenshot('breakpoint');
}

async function loseACommittedEntry() {
  const stop = await step();
  await click('safety-rules', 'Switch off: Commit own term only');
  assert.equal(await step(), stop);
  assert.match(await namesIn('source'), /the rule is off/);
  await click('source', 'a click removes it');
  await click('counterexample', 'Play this counterexample');
  await untilPaused();
  assert(await step() > stop);
  assert.match(await page.text('#invariants'), /violated/);
  await screenshot('violation');
}

async function stepAcrossGoroutines() {
  for (const line of ['cluster 3', 'settle', 'put a 1 --endpoints n1']) await page.type(line);
  await page.click('#to-source');
  await page.click('#tab-stack');
  for (let i = 0; i < 22 && !/commits entry/.test(await namesIn('source')); ++i) await click('source', 'Follow the put');
  const committed = await step();
  await click('source', 'Go on with entry');
  assert(await step() > committed);
  assert.match(await namesIn('stack'), /raft_loop at [^]*maybe_commit at /);
  await click('goroutines', 'put handler waits');
  await page.press('F10');
  assert.match(await namesIn('source'), /apply loop woke it/);
}

async function searchForAnother() {
  await click('safety-rules', 'Commit only on a majority. Without');
  await click('counterexample', 'Search for another');
  await page.until('/seed \\d+: .* is violated/.test(document.getElementById("said").textContent)');
  await page.settle();
  assert.match(await page.text('#invariants'), /violated/);
}

async function usePhone() {
  await page.driver.resize(390, 844);
  await page.until('document.documentElement.classList.contains("narrow")');
  await page.click('#tab-source');
  assert.equal(await page.ask('document.documentElement.scrollWidth'), 390);
  await screenshot('phone');
  await page.click('#layouts button');
  await page.click('#menu button', 'Debugger');
  await page.click('#tab-raft-logs');
}

try {
  await page.driver.resize(1440, 900);
  await stepByLine();
  await goToALastChange();
  await breakOnTheCommitRule();
  await loseACommittedEntry();
  await searchForAnother();
  await stepAcrossGoroutines();
  await usePhone();
  assert.deepEqual(page.faults, []);
} finally {
  await page.close();
}
console.log('The Source layout stops at the commit rule, and without the rule Figure 8 loses a committed entry.');
