#!/usr/bin/env node
// Checks in a real browser that every page of a class belongs to the seat, and that all work done there counts.
//   use: one_app.mjs BROWSER SITE ORRERY [--full] [FOLDER FOR PICTURES]      --full starts every lab, instead of two
import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterEach, beforeEach, test } from 'node:test';
import { setTimeout as wait } from 'node:timers/promises';
import { Browser } from '../page/browser.mjs';
import { come, end, startClass, workAt } from './class_server.mjs';

const isFull = process.argv.includes('--full');
const [browser, site, program, pictures] = process.argv.slice(2).filter((one) => one !== '--full');
const kStored = new URL('stored/first-answers/', import.meta.url);
let folder, lesson, page;

const picture = async (name) => pictures && writeFileSync(join(pictures, `${name}.png`), await page.driver.shot());
const shows = (selector, words) => page.until(`Boolean(document.querySelector(${JSON.stringify(selector)})?.textContent.includes(${JSON.stringify(words)}))`);
const has = (selector) => page.ask(`Boolean(document.querySelector(${JSON.stringify(selector)}))`);
const rowOf = async (name, lab) => (await (await fetch(`${lesson.teacher}results?lab=${lab}`)).json()).find((row) => row[1] === name);
const arrives = (seat, words) => page.until(async () => (await workAt(seat, 'record')).join().includes(words));

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'orrery-one-app-'));
  page = await Browser.open(browser, 'about:blank', 'mouse', { isReady: false });
});

afterEach(async () => {
  const { faults } = page;
  await Promise.all([page.close(), lesson && end(lesson, 'SIGTERM')]);
  lesson = null;
  rmSync(folder, { recursive: true, force: true });
  assert.deepEqual(faults, []);
});

async function serveClass(...flags) {
  lesson = await startClass(resolve(program), 'class', 0, { cwd: folder, flags: ['--site', resolve(site), ...flags] });
}

// Clicks something that leads to another page. A query that meets the navigation is never answered, so the click waits.
async function follow(selector, words) {
  const found = await page.find(selector, words);
  await page.ask(`delete document.body.dataset.ready, void setTimeout(() => ${found}.click())`);
  await wait(1500);
}

const isReady = () => page.until('document.body?.dataset.ready === "yes"');

// Follows every link that stays on the server. Returns the addresses that lead to the web app.
async function crawl(seat) {
  const [pages, apps] = [new Set([seat]), new Set()];
  for (const address of pages) {
    const answer = await fetch(address);
    if (!answer.headers.get('content-type').startsWith('text/html')) continue;
    const html = await answer.text();
    assert(answer.ok ? html.includes('seat_bar.js') : html.includes('A graded class does not serve'), `${address} is not the seat's`);
    assert(!html.includes('src="page.js"') || html.includes('data-class="work"'), `${address} is a copy of the web app`);
    for (const [, href] of html.matchAll(/<a\b[^>]*\bhref="([^"]*)"/g)) {
      const link = new URL(href.replaceAll('&amp;', '&'), address);
      if (link.origin !== new URL(seat).origin) continue;
      assert(link.href.startsWith(seat), `${address} links to ${link}`);
      if (link.href.startsWith(`${seat}index.html`)) apps.add(link.href);
      pages.add(link.href.split('#')[0]);
    }
  }
  assert(pages.size > 50, `only ${pages.size} pages were found`);
  return [...apps];
}

// The class gives credit for any answer. Returns false if the lab has no question before a task.
async function answerAQuestion() {
  await page.find('#guide-parts button', 'Part 1');
  for (let part = 1; await has(`#guide-parts button:nth-child(${part})`); ++part) {
    if (part > 1) await page.click('#guide-parts button', `Part ${part}`);
    for (let presses = 0; presses < 15 && !await has('.choices :enabled, #goal:not([hidden])'); ++presses) await page.click('#continue');
    if (await has('.choices input:enabled')) {
      await page.click('.choices input');
      await page.driver.insert('1');
      await page.press('Enter');
    } else if (await has('.choices button:enabled')) await page.click('.choices button');
    if (await has('.choices :disabled')) return true;
  }
  return false;
}

for (const flag of ['--graded', '--no-graded']) {
  test(`every link stays in the seat, and a point earned behind it is in Results (${flag})`, async () => {
    await serveClass(flag, '--credit', 'any');
    const { seat } = await come(lesson.door, 'Student');
    const apps = await crawl(seat);
    const labs = apps.filter((one) => one.includes('#lab='));
    assert(labs.length > 20);
    for (const address of isFull ? labs : labs.slice(-1)) {
      const lab = new URLSearchParams(new URL(address).hash.slice(1)).get('lab');
      await page.go(`${seat}labs/${lab}.html`);
      await follow('a', 'Do this lab');
      await isReady();
      assert(await answerAQuestion(), `${lab} has no question`);
      await arrives(seat, `"${lab} `);
      await page.until(async () => Number((await rowOf('Student', lab))[2]) > 0);
    }
  });
}

test('the list of labs, the book and the search lead back to the seat, and say whose it is', async () => {
  await serveClass('--graded', '--credit', 'any');
  const { seat } = await come(lesson.door, 'Student <b>');
  await page.go(seat);
  await shows('#seat-bar', 'Student <b>');
  assert.equal(await page.ask('document.title'), 'Student <b> – Orrery');
  await picture('start');
  await follow('#to-book', 'Read the book');
  await isReady();
  await shows('#seat-bar', 'Student <b>');
  await page.click('#search');
  await page.driver.insert('lease');
  await page.find('#search-results a', 'ease');
  await picture('search');
  const found = await page.ask('[...document.querySelectorAll("#search-results a")].map((one) => one.href)');
  assert.deepEqual(found.filter((one) => !one.startsWith(seat) || one.includes('/source/')), []);
  await follow('header a', 'Labs');
  await follow('a', 'Lab 1:');
  await follow('a', 'Do this lab');
  await isReady();
  assert(await answerAQuestion());
  await picture('lab');
  await arrives(seat, 'answer');
  assert.equal((await rowOf('Student <b>', 'first-watch'))[2], '1');
  await page.go(`${lesson.teacher}1/`);
  await shows('#seat-bar', 'Teacher');
  await follow('#seat-bar a', 'All students');
  await shows('.tile', 'Student <b>');
});

test('a student who leaves is forgotten, and the next one gets nothing of theirs', async () => {
  await serveClass('--credit', 'any');
  await page.driver.go(lesson.door);
  await page.click('input[name=name]');
  await page.driver.insert('First');
  await follow('button', 'Join');
  await isReady();
  await page.click('#next-lab');
  assert(await answerAQuestion());
  await page.until(async () => (await rowOf('First', 'first-watch'))[2] === '1');
  await follow('#seat-bar button', 'Leave');
  await page.find('button', 'Join');
  assert.doesNotMatch(await page.text('main'), /Continue as/);
  await page.go(`${(await come(lesson.door, 'Second')).seat}index.html#lab=first-watch`);
  assert(await answerAQuestion());
  assert.equal(await page.ask('document.querySelector("#unowned-bar").hidden'), true);
});

// The previous release wrote these files; stored/first-answers/README.md says how.
test("the previous release's class keeps its points, and its browser's work moves to a seat only when it is claimed", async () => {
  cpSync(new URL('class', kStored), join(folder, 'class'), { recursive: true });
  cpSync(new URL('short_lab', import.meta.url), join(folder, 'labs/91-keys'), { recursive: true });
  const { storage, results } = JSON.parse(readFileSync(new URL('browser.json', kStored), 'utf8'));
  await serveClass();
  for (const [name, { shown, earned }] of Object.entries(results)) {
    assert(earned >= shown);
    assert.equal(Number((await rowOf(name, 'keys'))[2]), earned, name);
  }
  const { students } = JSON.parse(readFileSync(join(folder, 'class/class.json'), 'utf8'));
  const [first, last] = [students[0], students.at(-1)].map(({ key }) => new URL(`../seat/${key}/`, lesson.door).href);
  await page.go(first);
  await page.ask(`Object.entries(${JSON.stringify(storage)}).forEach(([key, value]) => localStorage.setItem(key, value))`);
  await page.reload();
  await page.click('#unowned-bar button', 'Show the work');
  await shows('#sheet', 'Answers to lab 1');
  assert.match(await page.text('#sheet'), /last changed/);
  await picture('unowned');
  await page.click('#sheet button', 'Not mine');
  await page.until('document.querySelector("#unowned-bar").hidden');
  assert.equal((await rowOf(students[0].name, 'first-watch'))[2], '0');

  await page.go(last);
  await page.click('#unowned-bar button', 'Show the work');
  await page.click('#sheet button', 'It is mine');
  await arrives(last, 'first-watch');
  assert.equal((await rowOf(students.at(-1).name, 'first-watch'))[2], '2');
  // The same browser had work of this seat that an outage had kept from the server.
  assert.equal(Number((await rowOf(students.at(-1).name, 'keys'))[2]), results[students.at(-1).name].earned + 8);
  await page.until('!Object.entries(localStorage).some(([key, value]) => key.startsWith("orrery-work local record") && value.includes("hello"))');
});

test("the teacher's page follows the class, and changes nothing that was not saved", async () => {
  await serveClass();
  await come(lesson.door, 'Student');
  await page.driver.go(lesson.teacher);
  await page.click('.tile .more');
  await page.click('#sheet input');
  await page.driver.insert('typo');
  await page.press('Escape');
  await page.click('#see-results');
  await page.find('#results button', 'Close');
  await picture('teacher');
  await page.click('#results button', 'Close');
  assert.equal(await page.ask('document.querySelector("#results").hidden'), true);
  assert.equal((await (await fetch(`${lesson.teacher}news`)).json()).students[0].id, '');
  await end(lesson, 'SIGTERM');
  await page.click('#see-results');
  await shows('#said', 'The classroom server is not responding');
  lesson = await startClass(resolve(program), 'class', new URL(lesson.door).port, { cwd: folder, flags: ['--site', resolve(site), '--new-links'] });
  await shows('#said', 'This link no longer works');
});

const students = async () => (await (await fetch(`${lesson.teacher}news`)).json()).students;

test('a double click on a slow connection takes one seat, which the browser remembers after a new link', async () => {
  await serveClass('--graded');
  await page.driver.go(lesson.door);
  await page.click('input[name=name]');
  await page.driver.insert('Twice');
  lesson.server.kill('SIGSTOP');
  await page.ask('void [100, 250].forEach((delay) => setTimeout(() => document.querySelector("button.main").click(), delay))');
  await wait(1000);
  lesson.server.kill('SIGCONT');
  await wait(1500);
  await isReady();
  assert.equal((await students()).length, 1);
  const { link } = await (await fetch(`${lesson.teacher}1/link`, { method: 'POST', body: 'new' })).json();
  await page.go(new URL(`../../${link}`, lesson.teacher).href);
  await page.settle();
  await page.driver.go(lesson.door);
  await page.find('.known a', 'Continue as Twice');
});

test('an idle tab leaves the tile alone, and the editor opens during an outage and keeps the best version', async () => {
  await serveClass('--graded');
  const { seat } = await come(lesson.door, 'Student');
  await page.go(seat);
  await page.driver.openTab();
  await page.go(`${seat}index.html#lab=voting`);
  await page.click('#continue');
  await page.until(async () => (await students())[0].words.startsWith('part 1'));
  for (let i = 0; i < 20; ++i) {
    await wait(500);
    assert.match((await students())[0].words, /^part 1/);
  }

  await end(lesson, 'SIGKILL');
  // The notice of the outage can move the button under the mouse.
  await page.until(async () => await has('#sheet[open]') || await page.click('.links button', 'text'));
  await page.click('#sheet button', 'Write the function here');
  await page.find('.CodeMirror', '');
  // Stands in for the server's checks, which give 8 points and then 5.
  await page.ask(`void (() => { const plain = window.fetch.bind(window); const points = [8, 5];
    window.fetch = (address, ...more) => (/(^|[/])function$/.test(String(address))
      ? window.Promise.resolve(new window.Response(JSON.stringify({ points: points.shift(), of: 8, lost: [] }))) : plain(address, ...more)); })()`);
  const editor = 'document.querySelector(".CodeMirror").CodeMirror';
  for (const [comment, points] of [['// good', '8 of 8'], ['// worse', '5 of 8']]) {
    await page.ask(`${editor}.replaceRange('${comment}\\n', { line: 0, ch: 0 })`);
    await page.click('#sheet button', 'Check it');
    await shows('#sheet', points);
  }
  await shows('#sheet', 'You keep the 8 of 8');
  await picture('worse');
  await page.ask(`(() => { const menu = document.getElementById('earlier-versions');
    menu.selectedIndex = [...menu.options].findIndex((one) => one.text.includes('8 of 8')); menu.dispatchEvent(new Event('change')); })()`);
  assert.match(await page.ask(`${editor}.getValue()`), /^\/\/ good/);
});
