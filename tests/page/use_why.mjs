#!/usr/bin/env node
// Uses Why?, What if? and side by side in Chromium, mostly on a partitioned leader.
//   use: use_why.mjs CHROMIUM SITE [FOLDER]      SITE is a folder or a URL; FOLDER receives screenshots
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Browser } from './browser.mjs';

const [program, site, screenshots] = process.argv.slice(2);
const address = site.startsWith('http') ? site : pathToFileURL(resolve(site, 'orrery.html')).href;
const page = await Browser.open(program, address);

/** @type {(panel: string) => Promise<string>} */
const namesIn = (panel) => page.ask(`[...document.querySelectorAll('#panel-${panel} .things button')].map((one) => one.title).join('\\n')`);
/** @type {(panel: string, words: string) => Promise<void>} */
const click = (panel, words) => page.click(`#panel-${panel} .things button`, words);

/** @param {string} words Beside its picture, an answer takes several pages. */
async function turnTo(words) {
  while (!(await namesIn('why')).includes(words)) await click('why', 'Next page');
}

async function turnToTheStart() {
  while ((await namesIn('why')).includes('Previous page')) await click('why', 'Previous page');
}

/** @param {string} name */
async function screenshot(name) {
  if (screenshots) writeFileSync(join(screenshots, `why-${name}.png`), await page.driver.shot());
}

/** Asks about the headline, or with F4 about the selection. */
async function askWhy(isAboutSelection = false) {
  await (isAboutSelection ? page.press('F4') : page.click('#why'));
  await waitForTheTests();
}

async function waitForTheTests() {
  await page.until(async () => (await namesIn('why')).includes('Copy'));
  await page.settle();
}

async function followAPartition() {
  await page.explore();
  for (const line of ['mark calm', 'partition n3']) await page.type(line);
  await page.click('#resume');
  assert.match(await page.text('#told'), /bec[oa]mes? leader/);
  await askWhy();
  assert.match(await namesIn('why'), /timeout/);
  await screenshot('election');
  await page.press('Escape');
  await page.type('jump calm');
}

async function saveAndOpenAgain() {
  const shown = () => Promise.all([page.text('#told'), namesIn('why'), namesIn('compare')]);
  await turnToTheStart();
  const before = await shown();
  await page.ask('Files.save = (name, text) => { window.saved = new File([text], name); }; 0');
  await page.press('Ctrl+s');
  await page.press('Escape');
  await page.ask('{ const dataTransfer = new DataTransfer(); dataTransfer.items.add(saved); document.dispatchEvent(new DragEvent("drop", { dataTransfer })); }');
  await page.until('at("panel-compare").clientWidth > 0');
  await page.settle();
  assert.deepEqual(await shown(), before);
}

async function askWhatIf() {
  for (const line of ['partition n3', 'put /registry/nodes/node-1 v9 --endpoints=n3']) await page.type(line);
  await askWhy();
  assert.match(await namesIn('why'), /^Fact 1 in the picture: n3 is partitioned/m);
  await screenshot('story');
  await turnTo('Without "partition n3": The put succeeds');
  await turnTo('Show the details');
  await click('why', 'Show the details');
  await turnTo('What if');
  await click('why', 'What if');
  const sides = await namesIn('compare');
  assert.match(sides, /^Without "partition n3".*succeeds/);
  assert.match(sides, /This run: .*v9.*fails.*; differs/);
  assert.match(sides, /Without "partition n3": .*v9.*succeeds; differs/);
  await screenshot('what-if');
  const tabs = await page.ask('[...document.querySelectorAll("#panel-compare .things button")].filter((one) => one.item.view_action?.startsWith("why view")).length');
  assert.equal(tabs, 5, 'what happened, the view that is shown, and the three that differ most');
  await click('compare', 'More views');
  await screenshot('more-views');
  await click('compare', 'Storage');
  await saveAndOpenAgain();
  await page.press('Escape');
}

async function askAboutAWatcher() {
  for (const line of ['watch /registry/nodes/node-1 --endpoints=n3 &', 'run 100ms', 'put /registry/nodes/node-1 v12 --endpoints=n2']) await page.type(line);
  await page.click('#to-requests');
  await click('events', 'watch /registry/nodes/node-1');
  await askWhy(true);
  await turnTo('Show the details');
  await click('why', 'Show the details');
  await turnToTheStart();
  assert.match(await namesIn('why'), /^Why .*w\d[^]*Trigger.*partition.*Tested/m);
  await screenshot('watcher');
  await page.press('Escape');
}

async function askInWords() {
  for (const line of ['cluster 3 --as v3.4', 'until leader == n3 within 5s', 'put a 1', 'partition n1', 'run 6s', 'heal', 'run 3s']) await page.type(line);
  await askWhy();
  await page.press('w');
  await page.driver.insert('hy did we lose the leader');
  await page.until(async () => (await namesIn('why')).includes('Back to the answer'));
  await page.press('Enter');
  await waitForTheTests();
  assert.match(await namesIn('why'), /^Understood as/m);
  await turnTo('--pre-vote prevents');
  await click('why', '--pre-vote prevents');
  assert.match(await namesIn('compare'), /--pre-vote/);
  await screenshot('remedy');
  await page.press('Escape');
}

async function askFromAMenu() {
  await page.click('#to-debugger');
  await click('cluster', 'n1, leader');
  assert.match(await page.text('#menu button'), /^Why .*n\d/);
  await page.click('#menu button');
  await waitForTheTests();
  assert.match(await namesIn('why'), /^Why .*n\d/m);
  await page.press('Escape');
}

async function searchForAnIssue() {
  await page.click('#find');
  await page.driver.insert('18089');
  await page.click('#found button', 'etcd #18089');
  assert.match(await namesIn('source'), /key_index\.cc:\d+ is the bug/);
}

try {
  await page.driver.resize(1440, 900);
  await followAPartition();
  await askWhatIf();
  await askAboutAWatcher();
  await askInWords();
  await askFromAMenu();
  await searchForAnIssue();
  assert.deepEqual(page.faults, []);
} finally {
  await page.close();
}
console.log('Why? finds and tests the causes, and What if? shows the other run beside this one.');
