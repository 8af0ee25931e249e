#!/usr/bin/env node
// Measures in Chromium how soon Why? shows its first sentence and its remedies, for the run of BM_WhyRemedies
// (tests/bench/why_bench.cc). The times are elapsed ones, so the machine should have nothing else to do.
//   use: measure_remedies.mjs CHROMIUM SITE      SITE is a folder or a URL
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Browser } from './browser.mjs';

const [program, site] = process.argv.slice(2);
const address = site.startsWith('http') ? site : pathToFileURL(resolve(site, 'orrery.html')).href;
const kLines = ['cluster 3 --as v3.4', 'settle election', 'repeat 20 put k% v', 'partition n2', 'run 26s', 'heal',
  'until leader != none and leader.term > 2 within 10s'];

// It runs in the page, so that no round trip to the browser is counted.
/** @type {(ask: string, first: string) => string} */
const measuring = (ask, first) => `(async () => {
  const shows = (words) => [...document.querySelectorAll('#panel-why .things button')].some((one) => one.title.includes(words));
  const began = performance.now();
  const shown = async (words) => {
    while (!shows(words) && performance.now() - began < 20000) await new Promise((done) => setTimeout(done, 2));
    return shows(words) ? Math.round(performance.now() - began) : -1;
  };
  ${ask};
  return [await shown('${first}'), await shown('--pre-vote')];
})()`;

// The button also opens the panel, and so lays out and draws all others again.
const kWays = {
  'by the button': measuring("document.querySelector('#why').click()", 'Why'),
  'in words': measuring(`Object.assign(document.querySelector('#panel-why .view-field'), { value: 'why did we lose the leader' })
    .dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter' }))`, 'Understood as'),
};

const page = await Browser.open(program, address);
try {
  await page.driver.resize(1440, 900);
  await page.explore();
  for (const line of kLines) await page.type(line);
  for (const [way, measure] of Object.entries(kWays)) {
    /** @type {number[]} */
    const [first, remedies] = await page.ask(measure);
    assert(first >= 0 && remedies >= 0, 'the answer and its remedies appear');
    console.log(`Why? for a deposed leader, ${way}: first sentence after ${first} ms, remedies after ${remedies} ms`);
    await page.settle();
  }
} finally {
  await page.close();
}
