#!/usr/bin/env node
// Measures the web app's frames in Chromium at 1440x900, on the clusters of gui_bench's StepInLayout. A step's frame lasts from the click on Step
// until every panel has its new picture. A transition's frame lasts from its first request to the core until its last panel is painted.
// These are elapsed times, so the machine must be idle. They leave out the browser's own rasterizing, which another thread does.
//   use: measure_frames.mjs CHROMIUM SITE [CLUSTER...]      CLUSTER: a name of kClusters; all by default
import { Browser } from './browser.mjs';
import { serve } from './server.mjs';

const kSteps = 60;
const kWork = ['break key /none', 'break victims > 0', 'pin n1.rev', 'pin leader'];
const kElection = 'until leader != none within 5s';
/** @type {Record<string, string[]>} */
const kClusters = {
  class: ['cluster 3', kElection, 'put hello world1', 'settle'],
  keys_200_watchers_50: ['cluster 5', kElection, 'workload --keys 200 --watchers 50', ...kWork],
  steps_100000: ['cluster 3', kElection, 'run 600s'],
  keys_200_steps_100000: ['cluster 5', kElection, 'workload --keys 200 --watchers 50', 'step 100000'],
};

// Runs in the page. The frames of all panels that wait for one animation frame count as one.
const kProbe = `(() => {
  const probe = window.probe = { shown: 0, asked: 0, painted: 0, frames: [] };
  const after = (kind, name, note) => {
    const original = kind.prototype[name];
    kind.prototype[name] = function (...all) { const out = original.apply(this, all); note(...all); return out; };
  };
  after(Board, 'show', () => { probe.shown = performance.now(); });
  after(Core, 'ask', (name) => { if (name === 'moment') probe.waiting = (probe.waiting ?? 0) + 1, probe.asked ||= performance.now(); });
  after(Painter, 'show', (canvas, picture) => {
    if (picture.items?.length || !probe.waiting || --probe.waiting) return;
    probe.frames.push(performance.now() - probe.asked);
    probe.asked = 0;
  });
})()`;

const kOneStep = `(async () => {
  Object.assign(probe, { shown: 0, asked: 0, waiting: 0, frames: [] });
  const began = performance.now();
  at('step').click();
  do await new Promise((resolve) => { setTimeout(resolve, 400); }); while (at('run').ariaBusy === 'true');
  if (!probe.shown) throw new Error('a step drew nothing');
  return { step: probe.shown - began, frames: probe.frames };
})()`;

/** @param {number[]} times */
function summary(times) {
  const sorted = [...times].sort((a, b) => a - b);
  /** @type {(share: number) => string} */
  const at = (share) => sorted[Math.floor(share * (sorted.length - 1))].toFixed(1);
  return times.length ? `median ${at(0.5)} ms, 95th percentile ${at(0.95)} ms of ${times.length}` : 'none';
}

const [program, site, ...wanted] = process.argv.slice(2);
const unknown = wanted.find((name) => !(name in kClusters));
if (unknown) throw new Error(`there is no cluster ${unknown}; choose from ${Object.keys(kClusters).join(', ')}`);
const { address, close } = await serve(site, '/');
const page = await Browser.open(program, `${address}index.html`);

/** @type {(name: string, layout: string) => Promise<void>} */
async function measure(name, layout) {
  await page.click(`#to-${layout}`);
  /** @type {{step: number, frames: number[]}[]} */
  const all = [];
  for (let i = 0; i < kSteps; ++i) {
    // There is always something to show.
    if (i % 10 === 0) await page.type('repeat 2 put /registry/pods/default/web-% Running &');
    all.push(await page.ask(kOneStep));
  }
  console.log(`${name}, ${layout}: step ${summary(all.map(({ step }) => step))}; transition ${summary(all.flatMap(({ frames }) => frames))}`);
}

try {
  await page.driver.resize(1440, 900);
  await page.click('#ways button', 'New cluster');
  await page.ask(kProbe);
  for (const name of wanted.length ? wanted : Object.keys(kClusters)) {
    for (const line of kClusters[name]) await page.type(line);
    // Its title shows the progress of checking a long run.
    await page.until('at("invariants").title === ""');
    for (const layout of ['overview', 'debugger']) await measure(name, layout);
  }
} finally {
  await page.close();
  close();
}
