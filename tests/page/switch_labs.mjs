#!/usr/bin/env node
// Moves between labs and parts by their addresses. Every lab must keep its own record, and every part its place.
//   use: switch_labs.mjs CHROMIUM SITE
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Browser } from './browser.mjs';
import { storedOf } from './stored_work.mjs';

const [program, site] = process.argv.slice(2);
const page = await Browser.open(program, pathToFileURL(resolve(site, 'orrery.html')).href);
/** @type {(selector: string) => string} */
const has = (selector) => `Boolean(document.querySelector('${selector}')?.offsetParent)`;

/** @param {string} title */
async function expectPart(title) {
  await page.until(`document.querySelector('#guide-body h2')?.textContent === '${title}'`);
  await page.settle();
}

/** @type {(address: string, title: string) => Promise<void>} */
async function visit(address, title) {
  await page.ask(`location.hash = '${address}'`);
  await expectPart(title);
}

async function predictAndReadUntilTask() {
  await page.clickUntil(has('.choices button[aria-pressed]:enabled'), '#continue');
  await page.click('.choices button');
  await page.clickUntil(has('#goal'), '#continue');
}

try {
  await visit('lab=slow-disk&part=1', 'A slow follower');
  await predictAndReadUntilTask();
  await visit('lab=interval-tree&part=1', 'Key ranges');
  await predictAndReadUntilTask();
  await page.reload();
  await visit('lab=slow-disk&part=3', 'A slow leader');
  const records = Object.fromEntries((await page.ask(storedOf('record'))).map(({ name, value }) => [name, value]));
  for (const name of ['slow-disk', 'interval-tree']) assert.match(JSON.parse(records[name])[`${name} 1 lines`] ?? '', /^answer 1/, `${name} keeps its prediction`);

  await page.type('put a 1');
  assert(await page.ask(has('#no-task')), 'the guide says that a command before the task does not count');

  await visit('lab=32&part=1', 'A slow follower');
  for (const line of ['crash n2', 'put a 1']) await page.type(line);
  assert(await page.ask(has('#goal.done')), 'an earlier part reopens at its task');

  // This lab's name sorts after the record's "format" entry.
  await page.ask(`(() => { const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([${JSON.stringify(records['interval-tree'])}], 'record.json'));
    document.dispatchEvent(new DragEvent('drop', { dataTransfer })); })()`);
  await expectPart('Key ranges');
  assert.deepEqual(page.faults, []);
  console.log('Each lab keeps its record, and each part its place.');
} finally {
  await page.close();
}
