#!/usr/bin/env node
// Checks in Chromium that the debugger hides its tools at rest, and that a finger or the keyboard alone reaches each.
//   use: reach_tools.mjs CHROMIUM SITE HAND      SITE is a folder or a URL; HAND is touch or keys
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Browser } from './browser.mjs';

const [program, site, hand] = process.argv.slice(2);
const address = site.startsWith('http') ? site : pathToFileURL(resolve(site, 'orrery.html')).href;
const page = await Browser.open(program, address, hand);

/** @type {(id: string) => Promise<string>} The words that were last painted in this element. */
const painted = (id) => page.ask(`at('${id}').querySelector('canvas').painted.shapes.flatMap((shape) => Painter.named(shape).words ?? []).join('\\n')`);
/** @type {(id: string) => Promise<string>} */
const maximizeOpacity = (id) => page.ask(`getComputedStyle(at('${id}').parentElement.querySelector('.tool.window')).opacity`);
const countPanels = () => page.ask('document.querySelectorAll("#panels .stack").length');
const step = async () => parseInt(await page.text('#where'), 10);
const rest = () => page.click('#line');

/** @param {string} id */
async function enter(id) {
  if (hand === 'keys') {
    for (let i = 0; i < 60 && !await page.ask(`at('${id}').contains(document.activeElement)`); ++i) await page.driver.key('Shift+Tab');
  } else {
    await page.driver.point(await page.ask(`(({ right, bottom }) => ({ x: right - 3, y: bottom - 30 }))(at('${id}').getBoundingClientRect())`), hand);
  }
  await page.settle();
}

/** @param {Record<string, RegExp>} tools What each panel paints only while it is in use. */
async function showTools(tools) {
  for (const [name, words] of Object.entries(tools)) {
    const id = `panel-${name}`;
    await rest();
    assert.doesNotMatch(await painted(id), words, name);
    assert.equal(await maximizeOpacity(id), '0', name);
    await enter(id);
    assert.match(await painted(id), words, name);
    assert.equal(await maximizeOpacity(id), '1', name);
  }
}

async function filterAndZoom() {
  await page.click('#panel-revisions input');
  await page.driver.insert('web-2');
  await rest();
  assert.match(await painted('panel-revisions'), /^web-2$/m, 'a filter that is in use stays');
  assert.doesNotMatch(await painted('panel-revisions'), /node-1/);
  const before = await painted('panel-raft-logs');
  await page.click('#panel-raft-logs .things button', 'Zoom out');
  await rest();
  assert.notEqual(await painted('panel-raft-logs'), before);
}

async function maximize() {
  await page.click('.stack:has(#panel-watchers) .tool.window');
  assert.equal(await countPanels(), 1);
  await page.type('cluster 3');
  assert.equal(await countPanels(), 6, 'a maximized panel does not outlast its run');
}

async function leaveEmptyPanelsBehind() {
  await page.click('#to-requests');
  for (const line of ['settle', 'lease grant 50']) await page.type(line);
  await page.click('#tab-leases');
  await page.type('cluster 3');
  assert.equal(await page.ask('at("panel-leases").clientWidth'), 0, 'an empty panel does not outlast its run');
  await page.click('#to-debugger');
}

async function goToAMinorStep() {
  for (const line of ['until leader != none', 'settle', 'put a 1 &']) await page.type(line);
  for (let i = 0; i < 4; ++i) await page.click('#step');
  assert.doesNotMatch(await page.text('#headline'), /minor/);
  const shown = await step();
  await page.click('#run-to');
  await page.click('#menu button', 'a minor step');
  await page.click('#menu button');
  assert(await step() < shown);
}

async function stepWithoutMovingAPanel() {
  await page.click('#to-requests');
  for (const line of ['settle', 'lease grant 50 &']) await page.type(line);
  const panels = await countPanels();
  await page.clickUntil('at("evidence").textContent === "Show Leases"', '#step');
  assert.equal(await countPanels(), panels);
  await page.type('put a 2');
  assert.equal(await countPanels(), panels + 1);
}

try {
  await page.driver.resize(1366, 768);
  await page.explore();
  await page.click('#all-four');
  await showTools({ 'raft-logs': /^Key/m, 'interval-tree': /^Look up/m });
  await filterAndZoom();
  await maximize();
  await leaveEmptyPanelsBehind();
  await goToAMinorStep();
  await stepWithoutMovingAPanel();
  await showTools({ events: /^Messages$/m, leases: /^Run until/m });
  assert.deepEqual(page.faults, []);
} finally {
  await page.close();
}
console.log(`The tools that are hidden at rest can be reached by ${hand}.`);
