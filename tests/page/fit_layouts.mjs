#!/usr/bin/env node
// Checks that nothing overflows in any layout from 360 to 1920 px, with and without a lab, and that the toolbar, headline,
// timeline and console are in the same place in every layout.
//   use: fit_layouts.mjs CHROMIUM SITE [FOLDER [PERCENT]]     FOLDER receives screenshots; PERCENT is the text size
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Browser } from './browser.mjs';

const [program, site, screenshots, percent = '100'] = process.argv.slice(2);
const address = pathToFileURL(resolve(site, 'orrery.html')).href;
const kLayouts = ['overview', 'debugger', 'requests', 'storage', 'source', 'lecture'];
// Both sides of each width at which the shell changes.
const kSizes = [[360, 740], [703, 900], [704, 900], [895, 700], [896, 700], [1279, 800], [1280, 800], [1535, 864], [1920, 1080]];
const kPictured = [360, 1280, 1920];

// What sticks out of the window or out of a bar. Tabs and the contents of panels scroll.
const kOverflowing = `(() => {
  const { clientWidth, scrollWidth, clientHeight, scrollHeight } = document.documentElement;
  const isRun = !document.getElementById('run').hidden;
  const outside = [...document.querySelectorAll('button, input, select, p, h1, h2, .stack')].filter((one) => {
    const { left, right, width } = one.getBoundingClientRect();
    return width > 0 && !one.closest('.things, .heard, .tabs') && (left < -1 || right > clientWidth + 1);
  });
  const clipped = [...document.querySelectorAll('#bar, #toolbar, #toolbar button, #headline, #time, #command, .stack > header, #guide-body, #goal')]
    .filter((one) => one.scrollWidth > one.clientWidth + 1);
  return [...[...outside, ...clipped].map((one) => one.id || one.textContent.trim().slice(0, 30)),
    ...scrollWidth > clientWidth ? ['the page, sideways'] : [], ...isRun && ${percent === '100'} && scrollHeight > clientHeight ? ['the page, downward'] : []];
})()`;
const kPlaces = `['toolbar', 'headline', 'time', 'command'].map((id) => { const { top, height } = document.getElementById(id).getBoundingClientRect();
  return [id, Math.round(top), Math.round(height)]; }).join(' ')`;

const page = await Browser.open(program, address);
/** @type {string[]} */
const faults = [];

/** @type {(name: string, width: number, height: number) => Promise<void>} */
async function check(name, width, height) {
  for (const mode of screenshots && kPictured.includes(width) ? ['dark', 'light'] : ['light']) {
    await page.driver.resize(width, height, mode);
    await page.ask('new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))');
    await page.settle();
    if (screenshots && kPictured.includes(width)) writeFileSync(join(screenshots, `${name}-${width}-${mode}.png`), await page.driver.shot());
  }
  for (const one of await page.ask(kOverflowing)) faults.push(`${name} at ${width} px: ${one} overflows`);
}

/** @param {string} prefix */
async function checkLayouts(prefix) {
  const places = new Map();
  for (const layout of kLayouts) {
    await page.click('#view-menu');
    await page.click('#menu button', 'Layout');
    await page.click('#menu button', layout[0].toUpperCase() + layout.slice(1));
    for (const [width, height] of kSizes) {
      await check(prefix + layout, width, height);
      if (percent === '100' && width >= 1279 && await page.ask('at("layouts").offsetTop > at("crank").offsetTop')) faults.push(`${layout} at ${width} px: the toolbar wraps`);
      const now = await page.ask(kPlaces);
      // Where Scenario is shown, it has the prompt, and the timeline takes the bottom row.
      const kind = `${width} ${await page.ask('at("run").classList.contains("in-scenario")')}`;
      if (!places.has(kind)) places.set(kind, now);
      // The lecture layout has a larger headline.
      if (layout !== 'lecture' && places.get(kind) !== now) faults.push(`${prefix}${layout} at ${width} px: ${now}, and not ${places.get(kind)}`);
    }
  }
}

try {
  await page.ask(`Kept.set('size', ${Number(percent)})`);
  await page.go(address);
  for (const [width, height] of kSizes) await check('start', width, height);
  await page.explore();
  for (const line of ['workload --keys 200 --watchers 50', 'partition n1', 'put /registry/pods/a-key-with-quite-a-long-name running &', 'step 12']) await page.type(line);
  await page.ask('document.getElementById("hide-said").click()');
  await checkLayouts('');
  await page.ask('location.hash = "lab=watcher-groups&part=4"');
  await page.clickUntil('Boolean(document.querySelector("#goal.open"))', '#continue');
  await checkLayouts('lab-');
  assert.deepEqual([...faults, ...page.faults], []);
} finally {
  await page.close();
}
console.log(`Nothing overflows in ${kLayouts.length} layouts at ${kSizes.length} widths, with and without a lab.`);
