#!/usr/bin/env node
// Measures the web app's frames in Chromium at 1366x768, on the clusters of gui_bench's StepInLayout. A frame costs the CPU time of the page's
// thread, with style, layout and painting, as Chromium's trace has it. A step's frame lasts from the click until its last picture is committed.
// The core works in another thread, so this also reports the elapsed time until every panel has its picture. The machine must be idle.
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

// Runs in the page, and marks each drawn picture in the trace.
const kProbe = `(() => {
  const { showPicture } = Board.prototype;
  Board.prototype.showPicture = function (...all) {
    showPicture.apply(this, all);
    window.shown = performance.mark('shown').startTime;
  };
})()`;

const kOneStep = `(async () => {
  window.shown = 0;
  const began = performance.mark('click').startTime;
  at('step').click();
  do await new Promise((resolve) => { setTimeout(resolve, 400); }); while (at('run').ariaBusy === 'true');
  if (!shown) throw new Error('a step drew nothing');
  performance.mark('rest');
  return shown - began;
})()`;

/** @typedef {{name: string, pid: number, tid: number, ts: number, dur?: number, tdur?: number}} TraceEvent Times are microseconds. */

/**
 * @param {TraceEvent[]} events Of the page's thread, from the task of a click until the rest after it.
 * @returns {number[]} The milliseconds of the step's frame, and of each later one.
 */
function framesOfStep(events) {
  const lastShown = events.findLast(({ name }) => name === 'shown')?.ts ?? 0;
  const commits = events.filter(({ name, ts }) => name === 'Commit' && ts > lastShown);
  if (!commits.length) throw new Error('the trace has no frame after a step');
  const tasks = events.filter(({ name }) => name === 'RunTask');
  return commits.map(({ ts: end }, i) => tasks.filter(({ ts }) => ts <= end && ts > (commits[i - 1]?.ts ?? 0))
    .reduce((sum, { tdur = 0 }) => sum + tdur / 1000, 0));
}

/** @param {TraceEvent[]} trace */
function framesByStep(trace) {
  const clicks = trace.filter(({ name }) => name === 'click');
  const own = trace.filter(({ pid, tid }) => pid === clicks[0].pid && tid === clicks[0].tid).sort((a, b) => a.ts - b.ts);
  return clicks.map((click) => {
    const rest = own.find(({ name, ts }) => name === 'rest' && ts > click.ts)?.ts ?? Infinity;
    return framesOfStep(own.filter(({ ts, dur = 0 }) => ts + dur >= click.ts && ts < rest));
  });
}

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
  /** @type {number[]} */
  const waits = [];
  const frames = framesByStep(await page.driver.trace(['disabled-by-default-devtools.timeline', 'blink.user_timing'], async () => {
    for (let i = 0; i < kSteps; ++i) {
      // There is always something to show.
      if (i % 10 === 0) await page.type('repeat 2 put /registry/pods/default/web-% Running &');
      waits.push(await page.ask(kOneStep));
    }
  }));
  console.log(`${name}, ${layout}: step ${summary(frames.map(([first]) => first))}; transition ${summary(frames.flatMap((all) => all.slice(1)))}; ` +
    `until drawn ${summary(waits)}`);
}

try {
  await page.driver.resize(1366, 768);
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
