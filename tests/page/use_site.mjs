#!/usr/bin/env node
// The site's texts in a real browser, served under a path of its own: the cluster beside a question stands at its moment,
// a typed line of the tour shows the cluster behind it, and the next page keeps the same core.
//   use: use_site.mjs BROWSER SITE
import assert from 'node:assert/strict';
import { Browser } from './browser.mjs';
import { serve } from './server.mjs';

const [program, site] = process.argv.slice(2);
const { address, asked, close } = await serve(site, '/a/class/');

const inFrame = (selector) => `document.querySelector('iframe')?.contentDocument?.querySelector('${selector}')?.textContent ?? ''`;
const page = await Browser.open(program, `${address}questions.html`);
try {
  await page.ask('document.querySelector("#two-leaders .play").click()');
  await page.until(`(${inFrame('#told')}).includes('still a stale leader of term 2')`);
  await page.ask('document.querySelector("nav a[href$=\'tour/index.html\']").click()');
  await page.until('location.pathname.endsWith("/tour/index.html") && document.title.startsWith("The tour")');
  await page.ask('document.querySelector("a[href$=\'03-election.html\']").click()');
  await page.until('document.title.startsWith("3. Leader election")');
  await page.ask('[...document.querySelectorAll("[data-line]")].find((one) => one.textContent === "> crash n3").click()');
  await page.until(`(${inFrame('#told')}).startsWith('n3 crashes')`);
  assert.equal(await page.ask(inFrame('#where')), '140 of 140');
  assert.equal(asked.filter((one) => one === 'orrery.wasm.gz').length, 1, 'the core is loaded once');
  assert.deepEqual(page.faults, []);
} finally {
  await page.close();
  close();
}
console.log('Beside the site\'s texts the cluster stands at their moments, on all pages with one core.');
