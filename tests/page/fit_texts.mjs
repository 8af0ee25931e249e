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
const problems = [];
const paths = pagesToOpen();
try {
  for (const path of paths) {
    await page.driver.go('about:blank');
    await page.until('location.href === "about:blank"');
    await page.go(address + path);
    await page.ask(`${readFileSync(axe, 'utf8')}; 0`);
    await page.ask('Promise.all([...document.querySelectorAll("figure.live")].filter((one) => one.offsetParent).map(liveFigure)).then(() => 0)');
    for (const [width, height, mode] of kScreens) {
      await page.driver.resize(width, height, mode);
      await page.ask('new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))');
      await page.settle();
      problems.push(...(await page.ask(`(${findProblems})()`)).map((one) => `${path} at ${width} px, ${mode}: ${one}`));
      if (process.env.ORRERY_PICTURES) await saveScreenshot(page, `${path}-${width}-${mode}`);
    }
  }
  problems.push(...page.faults);
} finally {
  await page.close();
  close();
}
console.log(problems.length ? problems.join('\n') : `${paths.length} pages fit ${kScreens.length} screens, and axe finds nothing.`);
process.exit(problems.length ? 1 : 0);
