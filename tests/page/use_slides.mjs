#!/usr/bin/env node
// Pages through the slides in a real browser, and checks that Next takes a figure's steps before it turns the slide.
//   use: use_slides.mjs BROWSER SITE
import assert from 'node:assert/strict';
import { Browser } from './browser.mjs';
import { serve } from './server.mjs';

const [program, site] = process.argv.slice(2);
const { address, asked, close } = await serve(site, '/');

const kShown = 'section:not([hidden])';
const page = await Browser.open(program, `${address}slides.html#leader-election`);
try {
  await page.until(`Boolean(document.querySelector('${kShown} .is-live'))`);
  const steps = await page.ask(`document.querySelectorAll('${kShown} .step').length`);
  assert.ok(steps > 0);
  for (let step = 1; step <= steps; ++step) {
    await page.press('ArrowRight');
    assert.equal(await page.text(`${kShown} [aria-current=step] b`), String(step));
  }
  await page.click('#next');
  assert.notEqual(await page.ask('location.hash'), '#leader-election');
  await page.click('footer a');
  assert.equal(await page.ask(`document.querySelectorAll('${kShown} li').length`), 8);
  assert.equal(asked.filter((one) => one === 'orrery.wasm.gz').length, 1, 'the core is loaded once');
  assert.deepEqual(page.faults, []);
} finally {
  await page.close();
  close();
}
console.log('The slides turn, and their figures take each step.');
