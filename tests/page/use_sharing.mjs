#!/usr/bin/env node
// Shares runs from the web app's single file in a browser. What goes out is what the user sees, and has no secret.
//   use: use_sharing.mjs BROWSER SITE [FOLDER FOR PICTURES]
import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { afterEach, beforeEach, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { Browser } from './browser.mjs';

const [browser, site, pictures] = process.argv.slice(2);
let page;

const picture = async (name) => pictures && writeFileSync(join(pictures, `${name}.png`), await page.driver.shot());
// `eval` reaches the page's classes in Firefox too.
const inPage = (script) => page.ask(`window.eval(${JSON.stringify(script)})`);
const runIn = (address) => inPage(`Address.decode(${JSON.stringify(new URL(address).hash)}).then(({ run }) => run)`);
const namesIn = (panel) => page.ask(`[...document.querySelectorAll('#panel-${panel} .things button')].map((one) => one.title).join('\\n')`);

beforeEach(async () => {
  page = await Browser.open(browser, pathToFileURL(resolve(site, 'orrery.html')).href);
  await page.click('#ways button', 'New cluster');
});

afterEach(async () => {
  const { faults } = page;
  await page.close();
  assert.deepEqual(faults, []);
});

async function type(...lines) {
  for (const line of lines) await page.type(line);
}

async function link() {
  await page.click('#file-menu');
  await page.click('#menu button', 'Share a link');
  await page.find('#link', '');
  await picture('link');
  const address = await page.ask('document.querySelector("#link").value');
  await page.click('#sheet button', 'Close');
  return address;
}

async function present() {
  await page.click('#branches');
  await page.click('#menu button', 'Present the marks');
}

async function exportAs(form) {
  await page.click('#panel-mark-row .things button', 'Export');
  await page.click('#menu button', form);
}

// Returns the file's path.
async function downloaded(name) {
  const file = join(page.folder, name);
  await page.until(() => existsSync(file) && readFileSync(file).length > 0);
  return file;
}

// The text of each file in the report's archive.
async function report() {
  const zip = [...readFileSync(await downloaded('My-cluster-report.zip'))];
  return Object.fromEntries(await inPage(`Object.entries(fflate.unzipSync(Uint8Array.from(${JSON.stringify(zip)})))
    .map(([name, bytes]) => [name, new TextDecoder().decode(bytes)])`));
}

test('the address, a link, a report and a page have no password, deleted line or other branch', async () => {
  const kMarkers = /MarkerPassw0rd|marker-deleted|marker-aside/;
  const login = '--user=root:MarkerPassw0rd';
  await type('put marker-deleted 1', 'user add root:MarkerPassw0rd', 'role add root', 'user grant-role root root', 'auth enable');
  await page.click('#panel-scenario .things button', 'marker-deleted');
  await page.click('#panel-scenario .things button', 'Delete');
  await type('branch aside', `put marker-aside 1 ${login}`, 'switch main', `put shown 1 ${login}`, 'mark Shown');
  for (const address of [await link(), await page.ask('location.href')]) {
    assert.match(await runIn(address), /put shown 1/);
    assert.doesNotMatch(await runIn(address), kMarkers);
  }
  await present();
  await exportAs('Markdown');
  const text = Object.values(await report()).join();
  assert.match(text, /put shown 1/);
  assert.doesNotMatch(text, kMarkers);
  await exportAs('web page');
  const file = await downloaded('My-cluster.html');
  assert.ok(readFileSync(file, 'utf8').includes('put shown 1'));
  assert.ok(!kMarkers.test(readFileSync(file, 'utf8')));
  await page.go(pathToFileURL(file).href);
  await page.until(async () => (await namesIn('slide')).includes('Shown'));
});

test('a link has the fault that is only previewed', async () => {
  await type('put a 1');
  await page.click('#outcomes');
  await page.click('#panel-outcomes .things button', 'fails, but takes effect');
  await page.find('#panel-scenario .things button', 'Keep');
  const address = await link();
  await page.go(address.replace('#', '?other#'));
  await page.settle();
  await picture('previewed-fault');
  assert.match(await namesIn('scenario'), /n1 crashes/);
  assert.match(await namesIn('scenario'), /put a 1.*transport is closing; takes effect/);
});

test("a report's script is the branch of the failure that it tells", async () => {
  for (let i = 1; i <= 6; ++i) await type(`put k${i} ${i}`, `mark Put ${i}`);
  await present();
  await page.click('#panel-mark-row .things button', 'Try something');
  await type('crash n2', 'partition n1', 'put lost 1 --endpoints=n3');
  await page.click('#to-debugger');
  await page.click('#why');
  await page.find('#panel-why .things button', 'Copy');
  while (!(await namesIn('why')).includes('Keep as marks')) await page.click('#panel-why .things button', 'Next page');
  await page.click('#panel-why .things button', 'Keep as marks');
  await page.click('#panel-why .things button', 'Export the marks as a report');
  const text = (await report())['report.md'];
  await picture('report');
  assert.match(text, /To reproduce it.*crash n2.*partition n1.*put lost 1/s);
  assert.doesNotMatch(text, /Put 6|put k6/);
  assert.match(await page.text('#sheet[open]'), /left out|leaves out/);
});
