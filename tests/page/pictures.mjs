#!/usr/bin/env node
// Pictures of the page to look at: start, stage, storage, watchers and a lab, on a phone, a laptop and a large screen,
// in light and dark. Beside them belong the window's, of the same script: orrery-gui --render. What sticks out of the page
// is named, and fails.
//   use: pictures.mjs CHROMIUM SITE FOLDER [PERCENT]        PERCENT: the size of the text
import { mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Browser } from './browser.mjs';

const [program, site, folder, percent = '100'] = process.argv.slice(2);
const address = pathToFileURL(resolve(site, 'orrery.html')).href;
const kSizes = [[390, 844], [1280, 800], [1920, 1080]];
const kLines = ['put hello world1', 'watch hello --rev=1 --via=n1 &', 'watch hello --prefix --via=n2 &', 'settle', 'put hello world2 --via=n1 &',
  'until leader.last > leader.commit within 1s'];

const look = (view) => (page) => page.ask(`document.querySelector('#insides [data-view="${view}"]').click()`);
const choose = (title) => async (page) => {
  await page.click('#insides button', 'All');
  await page.click('#menu button', title);
};
// In the order in which one leads to the next.
const kPlaces = {
  start: () => {},
  stage: async (page) => {
    await page.click('#ways button', 'Explore a cluster');
    await page.click('#to-story');
    for (const line of kLines) await page.type(line);
  },
  storage: choose('From request to file'),
  watchers: look('watchers'),
  lab: async (page) => {
    await page.go(address);
    await page.click('#ways button', 'first lab');
    await page.click('#continue');
    await page.click('#continue');
  },
};

const kOutside = `(() => {
  const { clientWidth } = document.documentElement;
  return [...document.querySelectorAll('button, input, p, h1, h2')].filter((one) => {
    const { left, right, width } = one.getBoundingClientRect();
    return width > 0 && !one.closest('.things, .heard') && (left < -1 || right > clientWidth + 1);
  }).map((one) => one.id || one.textContent.trim().slice(0, 30));
})()`;
const outside = [];

mkdirSync(folder, { recursive: true });
const page = await Browser.open(program, address);
try {
  await page.ask(`Kept.set('size', ${Number(percent)})`);
  await page.go(address);
  for (const [name, goThere] of Object.entries(kPlaces)) {
    await page.driver.resize(1280, 800);
    await goThere(page);
    for (const mode of ['light', 'dark']) {
      for (const [width, height] of kSizes) {
        await page.driver.resize(width, height, mode);
        await page.ask('scrollTo(0, 0)');
        await page.settle();
        await new Promise((done) => { setTimeout(done, 500); });
        writeFileSync(join(folder, `${name}-${width}-${mode}.png`), await page.driver.shot());
        for (const one of await page.ask(kOutside)) outside.push(`${name}, ${width} pixels wide: ${one} sticks out`);
      }
    }
  }
} finally {
  await page.close();
}
console.log(`${folder} has ${Object.keys(kPlaces).length * kSizes.length * 2} pictures.`);
for (const one of outside) console.log(one);
process.exit(outside.length === 0 ? 0 : 1);
