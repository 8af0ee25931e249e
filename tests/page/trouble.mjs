#!/usr/bin/env node
// What a page says where something can't be had: a sentence each, and what can be read stays readable.
//   use: trouble.mjs CHROMIUM SITE ORRERY
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Browser } from './browser.mjs';

const [program, site, orrery] = process.argv.slice(2);
const address = pathToFileURL(resolve(site, 'orrery.html')).href;
const kScript = 'labs/museum/A1-lost-delete.crank';
const kFewPages = 1200; // of 64 kB: the module starts with them, and soon wants more

const folder = mkdtempSync(join(tmpdir(), 'orrery-trouble-'));
const native = (...words) => execFileSync(resolve(orrery), words, { stdio: 'pipe' });

// Dropped on the page, as a reader would.
const drop = (page, name, text) => page.ask(`(() => { const dataTransfer = new DataTransfer();
  dataTransfer.items.add(new File([${JSON.stringify(text)}], ${JSON.stringify(name)}));
  document.dispatchEvent(new DragEvent('drop', { dataTransfer })); })()`);

async function openBadFiles(page) {
  const saved = join(folder, 'run.orrery');
  native('play', kScript, '--save', saved);
  const run = readFileSync(saved, 'utf8');
  const files = {
    'newer.orrery': [run.replace(/^orrery \d+/, 'orrery 99'), /this run was saved by a later release/],
    'cut.orrery': [run.slice(0, run.length / 2), /the file is truncated/],
    'picture.png': ['\\u0000PNG', /picture.png/],
    'a<img src=x onerror=alert(1)>.crank': ['fly <b>away</b>', /fly/],
  };
  for (const [name, [text, words]] of Object.entries(files)) {
    await drop(page, name, text);
    await page.until('document.getElementById("trouble").textContent !== ""');
    const said = await page.text('#trouble');
    console.log(`${name}: ${said}`);
    assert.match(said, words);
    assert(said.length < 300 && !said.includes('\n'), said);
    await page.ask('document.getElementById("trouble").textContent = ""');
  }
}

// What takes too much is not done; the run is as before, and goes on.
async function fillMemory(page) {
  await page.explore();
  const before = await page.text('#where');
  await page.type('step 100000000');
  const said = await page.text('#refused');
  console.log(`Little memory: ${said}`);
  assert.match(said, /memory/);
  assert.equal(await page.text('#where'), before);
  await page.type('put after it');
  assert.match(await page.text('#told'), /after = it/);
}

async function goWithout(page, shared) {
  await page.driver.send('Page.enable');
  await page.driver.send('Page.addScriptToEvaluateOnNewDocument', { source: 'delete globalThis.WebAssembly' });
  await page.driver.go(pathToFileURL(shared).href);
  await page.until('document.getElementById("trouble")?.textContent');
  const said = await page.text('#trouble');
  console.log(`Without WebAssembly: ${said}`);
  assert.match(said, /no WebAssembly/);
  assert.match(await page.ask('document.getElementById("shared").innerText'), /What happened/);
}

async function openCutOffPage(page) {
  const cut = join(folder, 'cut.html');
  const whole = readFileSync(resolve(site, 'orrery.html'));
  writeFileSync(cut, whole.subarray(0, whole.length / 2));
  await page.driver.go(pathToFileURL(cut).href);
  await page.until('document.getElementById("trouble")?.textContent');
  const said = await page.text('#trouble');
  console.log(`Half a page: ${said}`);
  assert.match(said, /This file is cut off/);
}

// `ready`: false = the cluster will never be there.
async function tryOut(flags, where, deed, isReady = true) {
  const page = await Browser.open(program, where, 'mouse', { flags, isReady });
  try {
    await deed(page);
    assert.deepEqual(page.faults, []);
  } finally {
    await page.close();
  }
}

try {
  const shared = join(folder, 'shared.html');
  native('share', kScript, '--page', shared);
  await tryOut([], address, openBadFiles);
  await tryOut([`--js-flags=--wasm-max-mem-pages=${kFewPages}`], address, fillMemory);
  await tryOut([], 'about:blank', (page) => goWithout(page, shared), false);
  await tryOut([], 'about:blank', openCutOffPage, false);
} finally {
  rmSync(folder, { recursive: true });
}
console.log('What a page can\'t do it says in a sentence.');
