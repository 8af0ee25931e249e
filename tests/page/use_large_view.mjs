#!/usr/bin/env node
// Uses the Debugger's one large view in Chromium, on a laptop's screen, and opens Why? and the map in its place.
//   use: use_large_view.mjs CHROMIUM SITE
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Browser } from './browser.mjs';

const [program, site] = process.argv.slice(2);
const page = await Browser.open(program, pathToFileURL(resolve(site, 'orrery.html')).href);
const kViews = ['cluster', 'raft-logs', 'revisions', 'watchers', 'interval-tree'];

/** @type {(panel: string) => Promise<string>} */
const namesIn = (panel) => page.ask(`[...document.querySelectorAll('#panel-${panel} .things button')].map((one) => one.title).join('\\n')`);
/** @type {(panel: string, words: string) => Promise<void>} */
const click = (panel, words) => page.click(`#panel-${panel} .things button`, words);
/** @type {(panel: string) => Promise<string>} */
const placeOf = (panel) => page.ask(`Object.values(at('panel-${panel}').getBoundingClientRect().toJSON()).map(Math.round).join()`);
/** @type {(names?: string[]) => Promise<string>} Those that are in sight. */
const shown = (names = [...kViews, 'why', 'outcomes']) => page.ask(`${JSON.stringify(names)}.filter((name) => at('panel-' + name).clientWidth).join(' ')`);

// Runs in the page. Its value lists the canvases that differ from their picture painted anew, by more than smoothing does.
const kStaleCanvases = `[...document.querySelectorAll('canvas')].filter((canvas) => {
  if (!canvas.painted || !canvas.width || !canvas.height) return false;
  const { painter, shapes, scale } = canvas.painted;
  const fresh = document.createElement('canvas');
  painter.show(fresh, { size: [canvas.width / scale, canvas.height / scale], shapes }, scale);
  const [kept, anew] = [canvas, fresh].map((one) => one.getContext('2d').getImageData(0, 0, one.width, one.height).data);
  return kept.some((byte, i) => i % 4 === 3 ? Math.abs(byte - anew[i]) > 64 : kept[i | 3] > 200 && Math.abs(byte - anew[i]) > 64);
}).map((canvas) => canvas.closest('[id]').id).join()`;

// A step repaints only the part of a picture that it changes.
async function repaintInParts() {
  for (const line of ['put /registry/pods/a 1 &', 'crash n2', 'restart n2']) {
    await page.type(line);
    for (let step = 0; step < 6; ++step) {
      await page.click('#step');
      assert.equal(await page.ask(kStaleCanvases), '', `after ${line} and ${step + 1} steps`);
    }
  }
}

async function followCommands() {
  await page.type('stall w1');
  assert.equal(await shown(), 'watchers');
  await page.type('compact 100 --batch-limit 30 --via n1 &');
  for (let step = 0; step < 8; ++step) {
    assert.equal(await shown(), 'revisions');
    await page.click('#step');
  }
  await page.type('run 1s');
}

async function chooseAView() {
  await click('previews', 'Interval tree');
  await page.type('put a 1');
  assert.equal(await shown(), 'interval-tree');
  await click('previews', 'Interval tree');
  await page.type('put a 2');
  assert.equal(await shown(), 'revisions');
}

async function askWhy() {
  for (const line of ['cluster 3', 'settle', 'partition n3', 'put a 1 --via n3']) await page.type(line);
  const lines = await placeOf('scenario');
  await page.click('#why');
  await page.until(async () => / s: /.test(await namesIn('why')));
  const answer = await placeOf('why');
  await click('why', ' s: ');
  assert.match(await shown(), /^[a-z-]+ why$/, 'one view stands beside the answer');
  assert.deepEqual([await placeOf('why'), await placeOf('scenario')], [answer, lines]);
  await page.press('Escape');
  assert.equal(await shown(['why', 'previews']), 'previews');
}

async function openTheMap() {
  await page.click('#outcomes');
  await page.until(async () => /n1 crashes[^]*n3 .*crashes/.test(await namesIn('outcomes')));
  assert.equal(await shown(['scenario', 'outcomes', 'previews', ...kViews]), 'scenario outcomes previews');
  await click('previews', 'Raft logs');
  assert.equal(await shown(), 'raft-logs');
  await page.click('#outcomes');
  assert.equal(await shown(), 'outcomes');
}

async function showAllFour() {
  await page.click('#all-four');
  assert.equal(await shown(), 'cluster raft-logs revisions', 'without a watch, two views are strips');
  await page.click('#tab-watchers');
  await page.until(async () => await shown() === kViews.join(' '));
  await page.click('#view-menu');
  await page.click('#menu button', 'One large view');
  assert.equal(await shown(['previews']), 'previews');
  await page.ask('location.hash = "lab=watcher-groups&view=debugger"');
  await page.until(async () => await shown(['lab', 'previews', 'raft-logs', 'revisions']) === 'lab raft-logs revisions');
}

try {
  await page.driver.resize(1920, 1080);
  await page.explore();
  assert.equal(await shown(), kViews.join(' '), 'a large screen has room for all');
  await page.driver.resize(960, 540);
  await page.until(async () => await shown(['scenario', 'previews']) === 'scenario previews');
  await page.driver.resize(1366, 768);
  await followCommands();
  await chooseAView();
  await askWhy();
  await openTheMap();
  await repaintInParts();
  await showAllFour();
  assert.deepEqual(page.faults, []);
} finally {
  await page.close();
}
console.log('Commands and clicks choose the large view, and Why? and the map open in its place.');
