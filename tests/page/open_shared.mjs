#!/usr/bin/env node
// A defect that somebody has shared, in a real browser: it opens where a claim was broken, says which, steps back and goes on.
//   use: open_shared.mjs BROWSER ORRERY SCRIPT [mouse | touch | keys]
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Browser } from './browser.mjs';

const [program, orrery, script, hand = 'mouse'] = process.argv.slice(2);
const folder = mkdtempSync(join(tmpdir(), 'orrery-shared-'));
const file = join(folder, 'shared.html');
execFileSync(resolve(orrery), ['share', script, '--page', file], { stdio: 'pipe' });
const at = Number(readFileSync(file, 'utf8').match(/<section id="shared" data-at="(\d+)">/)?.[1]);
assert(at > 0, 'the page has no cluster in it: ./labs/page makes what it needs');

const page = await Browser.open(program, pathToFileURL(file).href, hand);
const step = async () => Number((await page.text('#where')).match(/\d+/)[0]);
try {
  // The step counter follows with the timeline's picture, after the page is ready.
  await page.settle();
  assert.equal(await step(), at);
  await page.until('!document.getElementById("promise").hidden');
  assert.match(await page.text('#promise'), /^Invariant violated: /);
  await page.click('#back');
  const before = await step();
  assert(before < at, `Back leads from step ${at} to step ${before}`);
  await page.until('document.getElementById("promise").hidden');
  await page.click('#step');
  const after = await step();
  assert(after > before);
  await page.type('put shared on');
  assert(await step() > after);
  assert.deepEqual(page.faults, []);
  console.log(`In ${basename(program)}, by ${hand}, a shared run opens at step ${at}, steps back to ${before} and goes on.`);
} finally {
  await page.close();
  rmSync(folder, { recursive: true });
}
