#!/usr/bin/env node
// Opens pages with figures on a wide screen and on a phone, light and dark. Each figure must come to life and fill its
// width, nothing may stick out of the page, and axe must find nothing. --full takes every page of the book and every slide.
//   use: fit_texts.mjs CHROMIUM SITE AXE [--full | PAGE...]      With ORRERY_PICTURES=FOLDER it saves screenshots.
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Browser } from './browser.mjs';
import { serve } from './server.mjs';

const [program, site, axe, ...named] = process.argv.slice(2);
const kBugs = ['19179-lost-delete', '11651-three-years', '20418-old-proof', '14370-write-taken-back', '17529-slow-watcher'];
const kScreens = [[1440, 900, 'light'], [390, 844, 'dark'], [1440, 900, 'dark'], [390, 844, 'light']];

function pagesToOpen() {
  if (named.length === 0) return ['book/12-interval-tree.html', 'book/02-elections.html', 'slides.html#leader-election', 'index.html'];
  if (named[0] !== '--full') return named;
  const slides = [...readFileSync(join(site, 'slides.html'), 'utf8').matchAll(/<h2 id="([^"]+)"/g)].map(([, id]) => `slides.html#${id}`);
  return [...readdirSync(join(site, 'book')).map((name) => `book/${name}`), ...slides, 'questions.html', 'index.html', 'index.html#bugs',
    ...kBugs.map((name) => `bugs/${name}.html`)];
}

// Runs in the page.
async function findProblems() {
  const problems = [];
  // A drawing that the reader can scroll sideways ends with its board.
  const visibleRight = (one) => {
    const board = one.closest('.board');
    const scrolls = board && getComputedStyle(board).overflowX === 'auto';
    return Math.min(...(scrolls ? [one, board] : [one]).map((box) => box.getBoundingClientRect().right));
  };
  const { scrollWidth, clientWidth } = document.documentElement;
  if (scrollWidth > clientWidth) problems.push(`the page is ${scrollWidth} px wide`);
  for (const figure of [...document.querySelectorAll('figure.live')].filter((one) => one.offsetParent)) {
    const { path } = JSON.parse(figure.dataset.figure);
    const frame = figure.getBoundingClientRect();
    const right = Math.max(...[...figure.querySelectorAll('canvas, .listing')].map(visibleRight));
    const error = figure.querySelector('.refused')?.textContent;
    if (!figure.matches('.is-live') || error) problems.push(`${path} is not live: ${error}`);
    else if (Math.abs(figure.querySelector('.panes').getBoundingClientRect().right - right) > 3) problems.push(`${path} ends ${frame.right - right} px from its frame`);
    const footer = document.querySelector('body > footer')?.getBoundingClientRect();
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
const page = await Browser.open(program, 'about:blank', 'touch', { isReady: false });

// Turning to another slide keeps the core.
async function open(path) {
  const [file, slide] = path.split('#');
  if (file === 'slides.html' && slide && await page.ask('location.pathname') === `/${file}`) return page.ask(`showNamed('#${slide}')`);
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

// Uses the first figure's first control, which must change its caption or its picture.
async function tryControl(path, hand) {
  const figure = '[...document.querySelectorAll("figure.live")].find((one) => one.offsetParent)';
  const state = `${figure}.innerText + ${figure}.querySelector('canvas').toDataURL()`;
  if (!await page.ask(`Boolean(${figure})`)) return;
  await page.driver.send('Emulation.setEmulatedMedia', { features: [{ name: 'prefers-reduced-motion', value: 'reduce' }] });
  await page.ask(`${figure}.querySelector('.reset').click()`);
  await page.settle();
  const before = await page.ask(state);
  const { key, ...point } = await page.ask(`(() => {
    const one = ${figure}.querySelector('.controls [aria-disabled=false], .acts') ?? ${figure}.querySelector('[type=range]');
    one.scrollIntoView({ block: 'center' });
    one.focus();
    const { x, y, width, height } = one.getBoundingClientRect();
    const [key, share] = one.type !== 'range' ? ['Enter', 0.5] : one.value === '0' ? ['ArrowRight', 0.98] : ['Home', 0.02];
    return { key, x: x + width * share, y: y + height / 2 }; })()`);
  await (hand === 'keys' ? page.driver.key(key) : page.driver.point(point, hand));
  await page.settle();
  if (await page.ask(state) === before) report(`${path}: its figure does not answer ${hand}`);
}

const paths = pagesToOpen();
try {
  for (const path of paths) {
    page.last.refresh();
    await open(path);
    if (!path.startsWith('index.html')) await page.ask('Promise.all([...document.querySelectorAll("figure.live")].filter((one) => one.offsetParent).map(liveFigure)).then(() => 0)');
    for (const [width, height, mode] of kScreens) {
      await page.driver.resize(width, height, mode);
      await page.ask('new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))');
      await page.settle();
      for (const problem of await page.ask(`(${findProblems})()`)) report(`${path} at ${width} px, ${mode}: ${problem}`);
      if (process.env.ORRERY_PICTURES) await saveScreenshot(page, `${path}-${width}-${mode}`);
    }
    for (const hand of ['keys', 'touch']) await tryControl(path, hand);
  }
  page.faults.forEach(report);
} finally {
  await page.close();
  close();
}
console.log(`${paths.length} pages were opened, with ${problems} problems.`);
process.exit(problems ? 1 : 0);
