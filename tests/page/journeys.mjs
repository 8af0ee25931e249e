#!/usr/bin/env node
// What a newcomer does first, from the start page of the site at 1366x768. Each journey asserts that what the user is after
// can be seen without scrolling.
//   use: journeys.mjs CHROMIUM SITE [JOURNEY...]      The folder ORRERY_PICTURES receives screenshots.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { Browser } from './browser.mjs';
import { serve } from './server.mjs';
import { visibleText, watchCanvases } from './visible_text.mjs';

const [program, site, ...named] = process.argv.slice(2);
const { address, close } = await serve(site);
const page = await Browser.open(program, 'about:blank', 'mouse', { isReady: false });
const kMaxFollowPresses = 22;

const has = (selector) => `Boolean(document.querySelector('${selector}')?.offsetParent)`;
const clickIn = (panel, words) => page.click(`#panel-${panel} .things button`, words);
const step = async () => parseInt(await page.text('#where'), 10);
const resize = (width, height) => page.driver.send('Emulation.setDeviceMetricsOverride', { width, height, deviceScaleFactor: 1, mobile: width < 600 });

async function screenshot(name) {
  if (process.env.ORRERY_PICTURES) writeFileSync(join(process.env.ORRERY_PICTURES, `${name}.png`), await page.driver.shot());
}

// Returns the match of the first pattern.
async function see(selector, ...patterns) {
  let text = '';
  const missing = () => patterns.filter((one) => !one.test(text));
  await page.until(async () => {
    await page.settle();
    text = await visibleText(page, selector);
    return missing().length === 0;
  }).catch(() => assert.fail(`after "${page.doing}", ${selector} does not show ${missing().join(' or ')}, but: ${text}`));
  return text.match(patterns[0]);
}

// A query that meets a navigation fails or is never answered.
async function leave(act) {
  await page.ask('globalThis.isLeft = true; addEventListener("pagehide", () => { isLeft = false; })');
  await act();
  await page.until(() => Promise.race([page.ask('!globalThis.isLeft && document.body?.dataset.ready === "yes"').catch(() => false), setTimeout(1000)]));
  await page.settle();
}

async function leaveBy(selector, words) {
  const point = await page.locate(selector, words);
  await leave(() => page.driver.point(point, 'mouse'));
}

const openStartPage = () => leave(() => page.driver.go(`${address}index.html`));

async function election() {
  await see('#front', /\blog\b/, /step through its code/);
  await page.click('#front .controls button', 'Crash the leader');
  const [, winner] = await see('#front .caption', /(n\d) took over/);
  await screenshot('start');
  await page.click('#ask-why');
  await see('#panel-why', new RegExp(`${winner}.*leader`), /crash/, /timeout/, /vote/);
  await see('#panel-cluster', /leader/, /down|crashed/);
}

async function explore() {
  const views = ['revisions', 'watchers', 'interval-tree'];
  await page.explore();
  await page.click('#all-four');
  for (let i = 0; i < 2; ++i) await clickIn('watchers', '/registry/nodes/');
  await page.click('#menu button', 'Make it a victim');
  await see('#told', /victim/);
  await screenshot('victim');
  await clickIn('cluster', 'n3, leader');
  await page.press('Escape');
  await page.click('#actions button', 'Partition');
  await page.click('#form button.first');
  await page.click('#resume');
  await see('#panel-cluster', /n3 is partitioned/);
  await screenshot('partition');
  const before = await step();
  await page.click('#actions button', 'Compact');
  for (const [name, value] of [['point', 'compactAfterCommitBatch'], ['member', 'n2']]) {
    await page.ask(`Object.assign(document.querySelector('#form [name=${name}]'), { value: '${value}' }).dispatchEvent(new Event('input'))`);
    await page.settle();
  }
  await page.click('#form button.first');
  await see('#told', /crashe/);
  await see('#panel-revisions', /ompact/);
  for (const view of views) await see(`.stack:has(#panel-${view}) > header`, /\bn\d\b/);
  assert.equal(await visibleText(page, '#said'), '', 'Output opens only when it has an answer');
  await screenshot('compaction');
  await page.clickUntil(`parseInt(at('where').textContent) <= ${before}`, '#back');
  assert.doesNotMatch(await visibleText(page, '#panel-revisions'), /ompact/);
  await page.click('#view-menu');
  await page.click('#menu button', 'One large view');
}

async function findFaultyLine(title, code, harm) {
  await leaveBy('#ways button', title);
  await leaveBy('.live .controls button', 'Open in the debugger');
  await page.click('#why');
  await see('#panel-why', /Copy/, /Faulty line/);
  await clickIn('why', 'Faulty line');
  await see('#panel-source', /the bug/, ...code);
  await see('#panel-compare', /This run/, /With the fix/, harm);
  assert.equal(await visibleText(page, '#told'), await page.text('#told'));
}

async function lostDelete() {
  await findFaultyLine('A watch that lost a delete', [/has_bug/, /revision\.main = 4/], /never receives DELETE/);
  const [, fixedStep] = await see('#panel-compare', /With the fix step (\d+)/);
  await clickIn('compare', 'Switch to this run');
  assert.equal(await step(), Number(fixedStep));
  await screenshot('fixed');
  await page.click('#find');
  await page.driver.insert('11651');
  await see('#found', /replay the bug/);
  const { questions } = page.driver;
  await leaveBy('#found button', 'replay the bug');
  assert.equal(page.driver.questions, questions, 'the run is kept, so the browser does not ask');
  await see('h1', /corruption/);
}

const corruption = () => findFaultyLine('The corruption that hid', [/has_bug/, /entry\.index = 12/], /returns nothing/);

async function follow(request, stops) {
  for (let presses = 1; stops.length > 0; ++presses) {
    assert(presses <= kMaxFollowPresses, `Follow does not show ${stops[0]}`);
    await clickIn('source', `Follow the ${request}`);
    const text = await visibleText(page, '#panel-source');
    if (stops[0].every((one) => one.test(text))) stops.shift();
  }
}

async function requests() {
  await page.explore();
  await page.type('put a 1 --endpoints n1');
  await page.click('#to-source');
  await follow('put', [[/commits entry/, /commit_to/], [/applies/], [/c1 receives the response/]]);
  await see('#told', /c1 receives OK/);
  await screenshot('put');
  for (const line of ['partition n1', 'get a --endpoints n1']) await page.type(line);
  await follow('get', [[/lost/], [/waits for the read index/]]);
  assert.equal(await visibleText(page, '#said'), '', 'Output gives way to the code');
  await page.click('#why');
  await see('#panels', /Safety rules/, /Breakpoints/);
}

async function book() {
  await leaveBy('#ways button', 'Read the book');
  const open = async (name) => {
    const figure = `figure[data-figure*="${name}.figure"]`;
    await page.ask(`document.querySelector('${figure}').scrollIntoView()`);
    await page.until(has(`${figure}.is-live`));
    await page.ask(`document.querySelector('${figure}').scrollIntoView()`);
    return figure;
  };
  let figure = await open('put-propose');
  await page.click(`${figure} .step`, 'Append');
  await see(figure, /The leader gives the put the next index/);
  await see(`${figure} [data-look=lit]`, /entry \. index =/);
  if (!await page.ask(has('.rail[open]'))) await page.click('.rail summary');
  await leaveBy('.rail a[href^="03"]', '');
  figure = await open('figure-8');
  await page.click(`${figure} .step`, 'n1 leads again');
  await page.click(`${figure} .switch`);
  const top = () => page.ask(`document.querySelector('${figure}').getBoundingClientRect().top`);
  const place = await top();
  const seeTheRemovedLine = async () => {
    await see(`${figure} .caption`, /so n1 commits and applies it/);
    await see(`${figure} s`, /entry_term/);
    assert(Math.abs(await top() - place) <= 2, 'the figure is where it was');
  };
  await seeTheRemovedLine();
  for (const goBack of [() => leaveBy('#book-link', 'Back'), () => leave(() => page.ask('void setTimeout(() => history.back())'))]) {
    await leaveBy(`${figure} button`, 'Open in the debugger');
    await see('#panel-source', /entry_term/);
    await see('#actions', /Crash Partition Compact/);
    await screenshot(`figure-in-debugger-${await page.ask('innerWidth')}`);
    await goBack();
    await seeTheRemovedLine();
  }
}

async function bookOnPhone() {
  await resize(360, 740);
  await book();
}

async function firstLab() {
  const predict = async (choice) => {
    await page.clickUntil(has('.choices'), '#continue');
    await page.click('.choices button', choice);
    await page.clickUntil(has('#goal'), '#continue');
  };
  const solve = async (...lines) => {
    for (const line of lines) await page.type(line);
    await see('#goal', /Task complete/);
  };
  await page.click('#ways button', 'first lab');
  await predict('revision 2');
  await page.type('pause n3');
  await see('#refused', /^[^`]+$/);
  await see('#refused code', /freeze/);
  assert(await page.ask('Math.abs(at("line").getBoundingClientRect().top - at("refused").getBoundingClientRect().bottom) < 20'), 'the error is at the prompt');
  await screenshot('error');
  await solve('put hello world');
  await page.click('#why');
  await page.click('#to-guide');
  await page.click('#continue');
  assert(!await page.ask(has('#tab-why')), 'Why? closes with its run');
  const written = await page.ask('({ ...localStorage })');
  await predict('all three');
  await page.type('run 1s');
  await see('#continue', /not complete/);
  await page.click('#guide .links button', 'Restart this part');
  await page.clickUntil(has('#goal'), '#continue');
  await page.type('cut n1<->n3');
  const left = await step();
  // A killed browser has not written its latest changes of localStorage.
  await page.ask(`localStorage.clear(); Object.assign(localStorage, ${JSON.stringify(written)}); 0`);
  await openStartPage();
  await page.click('#ways button', 'part 2');
  assert.equal(await step(), left);
  await solve('run 50ms');
  await see('#guide', /Incorrect. The answer is: two/);
  await page.click('#continue');
  for (const [choice, ...lines] of [['until hello changes', 'watch hello --rev=6', 'run 1s'], ['not even an error', 'crash n3', 'run 5s']]) {
    await predict(choice);
    await solve(...lines);
    await page.click('#continue');
  }
  await page.click('#continue', 'See your points');
  await see('#sheet', /12 of 13 points/, /Part 2.*2 of 3.*Part 3/, /Download submission/);
}

const journeys = { election, explore, lostDelete, corruption, requests, book, bookOnPhone, firstLab };
const chosen = named.length ? named : Object.keys(journeys);
const failures = [];
try {
  await watchCanvases(page);
  await page.driver.send('Emulation.setEmulatedMedia', { features: [{ name: 'prefers-reduced-motion', value: 'reduce' }] });
  for (const name of chosen) {
    assert(name in journeys, `there is no journey ${name}, only ${Object.keys(journeys).join(', ')}`);
    await resize(1366, 768);
    await openStartPage();
    await journeys[name]().catch(({ message }) => failures.push(`${name}: ${message}`));
    await screenshot(name);
  }
  assert.equal(failures.length + page.faults.length, 0, [...failures, ...page.faults].join('\n'));
} finally {
  await page.close();
  close();
}
console.log(`In ${chosen.length} journeys, what the user is after is on screen.`);
