#!/usr/bin/env node
// Pages through the slides in a real browser, and checks that the cluster follows. check_site.mjs plays every slide's script.
//   use: use_slides.mjs BROWSER SITE
import assert from 'node:assert/strict';
import { Browser } from './browser.mjs';
import { serve } from './server.mjs';

const [program, site] = process.argv.slice(2);
const { address, asked, close } = await serve(site, '/');

const told = 'document.querySelector("iframe")?.contentDocument?.querySelector("#told")?.textContent ?? ""';
const page = await Browser.open(program, `${address}slides.html#leader-election`);
try {
  await page.until('document.querySelector("[aria-current]")?.textContent === "Start"');
  await page.ask('document.getElementById("next").click()');
  await page.until(`(${told}).startsWith('n3 crashes')`);
  await page.ask('document.querySelector("footer a").click()');
  assert.equal(await page.ask('document.querySelectorAll("section:not([hidden]) li").length'), 8);
  await page.ask('document.querySelector("a[href=\'#watch\']").click()');
  await page.ask('dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown" }))');
  assert.equal(await page.ask('location.hash'), '#a-watch-can-start-in-the-past');
  assert.equal(asked.filter((one) => one === 'orrery.wasm.gz').length, 1, 'the core is loaded once');
  assert.deepEqual(page.faults, []);
} finally {
  await page.close();
  close();
}
console.log('The slides turn, and their cluster plays each command.');
