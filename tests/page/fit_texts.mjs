#!/usr/bin/env node
// Opens pages with figures on a wide screen and on a phone, light and dark. Each figure must come to life and fill its
// width, nothing may stick out of the page, and axe must find nothing. --full takes every page of the tour and every slide.
//   use: fit_texts.mjs CHROMIUM SITE AXE [--full | PAGE...]      With ORRERY_PICTURES=FOLDER it saves screenshots.
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Browser } from './browser.mjs';
import { serve } from './server.mjs';

const [program, site, axe, ...named] = process.argv.slice(2);
const kScreens = [[1440, 900, 'light'], [390, 844, 'dark'], [1440, 900, 'dark'], [390, 844, 'light']];

// A long list takes the screens in turn, one wide and one narrow for each page.
const screensFor = (path) => (paths.length <= 3 ? kScreens : kScreens.slice(paths.indexOf(path) % 2 * 2).slice(0, 2));

function pagesToOpen() {
  if (named.length === 0) return ['tour/19-interval-tree.html', 'tour/03-election.html', 'slides.html#leader-election'];
  if (named[0] !== '--full') return named;
  const slides = [...readFileSync(join(site, 'slides.html'), 'utf8').matchAll(/<h2 id="([^"]+)"/g)].map(([, id]) => `slides.html#${id}`);
  return [...readdirSync(join(site, 'tour')).map((name) => `tour/${name}`), ...slides, 'questions.html'];
}

// Runs in the page.
async function findProblems() {
  const problems = [];
  const { scrollWidth, clientWidth } = document.documentElement;
  if (scrollWidth > clientWidth) problems.push(`the page is ${scrollWidth} px wide`);
  for (const figure of [...document.querySelectorAll('figure.live')].filter((one) => one.offsetParent)) {
    const { path } = JSON.parse(figure.dataset.figure);
    const frame = figure.getBoundingClientRect();
    const right = Math.max(...[...figure.querySelectorAll('canvas')].map((one) => one.getBoundingClientRect().right));
    const error = figure.querySelector('.refused')?.textContent;
    if (!figure.matches('.is-live') || error) problems.push(`${path} is not live: ${error}`);
    else if (Math.abs(frame.right - right) > 3) problems.push(`${path} ends ${frame.right - right} px from its frame`);
    const footer = document.querySelector('footer')?.getBoundingClientRect();
    if (footer && clientWidth > 1000 && frame.bottom > footer.top) problems.push(`${path} is ${frame.bottom - footer.top} px too high for its slide`);
  }
  const { violations } = await globalThis.axe.run();
  return [...problems, ...violations.map(({ id, nodes }) => `axe: ${id}: ${nodes[0].html.slice(0, 120)}`)];
}

async function saveScreenshot(page, name) {
  await page.ask('[...document.querySelectorAll("figure.live")].find((one) => one.offsetParent)?.scrollIntoView({ block: "center" })');
  writeFileSync(join(process.env.ORRERY_PICTURES, `${name.replace(/\W+/g, '-')}.png`), await page.driver.shot());
}

const { address, close } = await serve(site);
const page = await Browser.open(program, 'about:blank', 'mouse', { isReady: false });

// Turning to another slide keeps the core.
async function open(path) {
  const [file, slide] = path.split('#');
  if (slide && await page.ask('location.pathname') === `/${file}`) return page.ask(`showNamed('#${slide}')`);
  await page.driver.go('about:blank');
  await page.until('location.href === "about:blank"');
  await page.go(address + path);
  return page.ask(`${readFileSync(axe, 'utf8')}; 0`);
}

let problems = 0;
function report(problem) {
  problems += 1;
  console.log(problem);
}

const paths = pagesToOpen();
try {
  for (const path of paths) {
    await open(path);
    await page.ask('Promise.all([...document.querySelectorAll("figure.live")].filter((one) => one.offsetParent).map(liveFigure)).then(() => 0)');
    for (const [width, height, mode] of screensFor(path)) {
      await page.driver.resize(width, height, mode);
      await page.ask('new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))');
      await page.settle();
      for (const problem of await page.ask(`(${findProblems})()`)) report(`${path} at ${width} px, ${mode}: ${problem}`);
      if (process.env.ORRERY_PICTURES) await saveScreenshot(page, `${path}-${width}-${mode}`);
    }
  }
  page.faults.forEach(report);
} finally {
  await page.close();
  close();
}
console.log(`${paths.length} pages were opened, with ${problems} problems.`);
process.exit(problems ? 1 : 0);
