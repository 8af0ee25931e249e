#!/usr/bin/env node
// Steps figures with the arrow keys, on a laptop and on a phone, in both states of their switch. No height may change, and no
// caption, lit line or last number of a path may leave the screen.
// --full takes every chapter and every bug's story.
//   use: hold_figures.mjs CHROMIUM SITE [--full | PAGE...]
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { Browser } from './browser.mjs';
import { serve } from './server.mjs';

const [program, site, ...named] = process.argv.slice(2);
const kScreens = [[1366, 768], [360, 640]];

function pagesToOpen() {
  if (named.length === 0) return ['book/03-replication.html', 'bugs/19179-lost-delete.html'];
  if (named[0] !== '--full') return named;
  return ['book', 'bugs'].flatMap((folder) => readdirSync(join(site, folder)).map((name) => `${folder}/${name}`));
}

// Runs in the page. On a phone, the drawings may need scrolling.
async function problemsOf(element) {
  const figure = await globalThis.liveFigure(element);
  const problems = new Set();
  const heights = new Set();
  const captions = new Set();
  const header = document.querySelector('body > header');
  const room = innerHeight - (getComputedStyle(header).position === 'sticky' ? header.offsetHeight : 0);
  const measure = async () => {
    await figure.queue;
    const { top, height } = element.getBoundingClientRect();
    heights.add(Math.round(height));
    captions.add(figure.caption.textContent);
    if (figure.error.textContent) problems.add(figure.error.textContent);
    for (const { board, items } of figure.panes) {
      const [last] = items.filter(({ name }) => /^\d+: /.test(name)).sort((a, b) => parseInt(b.name, 10) - parseInt(a.name, 10));
      const x = last && last.at[0] - board.place.scrollLeft;
      if (last && (x < -1 || x + last.at[2] > board.place.clientWidth + 1)) problems.add(`"${last.name}" is scrolled out of view`);
    }
    for (const part of element.querySelectorAll(innerWidth > 1000 ? '.panes' : '.caption, .listing')) {
      const excess = Math.round(part.getBoundingClientRect().bottom - top - room);
      if (excess > 0) problems.add(`.${part.className} ends ${excess} px below the screen`);
    }
  };
  const walk = async (key) => {
    await measure();
    for (let step = 0; step < figure.controls.steps.length; ++step) {
      figure.controls.reset.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
      await measure();
    }
  };
  await walk('ArrowRight');
  if (captions.size <= figure.controls.steps.length) problems.add('the arrow keys skip a step');
  const rule = element.querySelector('.switch input');
  rule?.click();
  if (rule) await walk('ArrowLeft');
  if (heights.size > 1) problems.add(`its heights are ${[...heights].join(', ')}`);
  return [...problems].map((one) => `${figure.source.path} at ${innerWidth} px: ${one}`);
}

const { address, close } = await serve(site);
const page = await Browser.open(program, 'about:blank', 'mouse', { isReady: false });
const results = [];
try {
  await page.driver.send('Emulation.setEmulatedMedia', { features: [{ name: 'prefers-reduced-motion', value: 'reduce' }] });
  for (const [width, height] of kScreens) {
    await page.driver.send('Emulation.setDeviceMetricsOverride', { width, height, deviceScaleFactor: 1, mobile: width < 1000 });
    for (const path of pagesToOpen()) {
      await page.ask('delete document.body.dataset.ready');
      await page.go(address + path);
      results.push(...await page.ask(`Promise.all([...document.querySelectorAll('figure.live')].map(${problemsOf}))`));
    }
  }
  assert.ok(results.length > 0, 'these pages have no figure');
  assert.deepEqual([...results.flat(), ...page.faults], []);
} finally {
  await page.close();
  close();
}
console.log(`${results.length / kScreens.length} figures hold still on a laptop and on a phone.`);
