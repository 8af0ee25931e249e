#!/usr/bin/env node
// Checks in a browser that a graded class loses no work to an outage, and that its predictions and points are fair and clear.
//   use: keep_work.mjs CHROMIUM SITE ORRERY [FOLDER FOR PICTURES]
import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterEach, beforeEach, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { Browser } from '../page/browser.mjs';
import { come, end, startClass, workAt } from './class_server.mjs';

const [chromium, site, program, pictures] = process.argv.slice(2);
const kPort = 18863;
const kMayLeave = 'dispatchEvent(new Event("beforeunload", { cancelable: true }))';
const kAllUploaded = '!Object.keys(localStorage).some((key) => / record /.test(key))';
let folder, lesson, page;

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'orrery-keep-'));
  cpSync(new URL('own_lab', import.meta.url), join(folder, 'labs/90-zuyue'), { recursive: true });
  page = await Browser.open(chromium, 'about:blank', 'mouse', { isReady: false });
  await page.driver.resize(1366, 768);
});

afterEach(async () => {
  await page.close();
  if (lesson) await end(lesson, 'SIGTERM');
  lesson = undefined;
  rmSync(folder, { recursive: true, force: true });
  assert.deepEqual(page.faults, []);
});

async function serve(...flags) {
  lesson = await startClass(resolve(program), 'class', kPort, { cwd: folder, flags: ['--site', resolve(site), '--graded', ...flags] });
}

const picture = async (name) => pictures && writeFileSync(join(pictures, `${name}.png`), await page.driver.shot());
const shows = (selector, words) => page.until(`document.querySelector(${JSON.stringify(selector)})?.textContent.includes(${JSON.stringify(words)})`);
const points = async () => (await (await fetch(`${lesson.teacher}results?lab=zuyue`)).json())[1].slice(2, 4).join(' of ');
const stored = async (seat) => (await workAt(seat, 'record')).join();

async function openQuestion(seat) {
  await page.go(seat);
  await page.click('#own-labs .lab', '租约');
  await page.clickUntil('document.querySelector(".choices input")', '#continue');
}

async function answerAndGoToTask(answer) {
  await page.click('.choices input');
  await page.driver.insert(answer);
  await page.press('Enter');
  await page.clickUntil('document.querySelector("#goal .conditions")', '#continue');
}

async function solve() {
  await page.type('put 锁 乙');
  await page.type('run 10s');
  await shows('#goal', 'Task complete');
}

// Returns the student's link once the server has the answer, and has then been killed.
async function loseServerAtTask() {
  await serve();
  const { seat } = await come(lesson.door, 'Student A');
  await openQuestion(seat);
  await answerAndGoToTask('1');
  await page.until(async () => (await stored(seat)).includes('answer 1'));
  await end(lesson, 'SIGKILL');
  return seat;
}

test('a task solved while the server is down counts after the tab was closed', async () => {
  const seat = await loseServerAtTask();
  await solve();
  await shows('#work-bar', 'Keep working');
  await picture('outage');
  await page.driver.replaceTab();
  await serve();
  assert.equal(await points(), '1 of 3');

  await page.go(seat);
  await page.until(kAllUploaded);

  assert.equal(await points(), '3 of 3');
  await shows('#goal', 'Task complete');
});

test('a lab begun while the server is down goes only to its own student', async () => {
  await serve();
  const [own, other] = [await come(lesson.door, 'Student A'), await come(lesson.door, 'Student B')];
  await page.go(own.seat);
  await end(lesson, 'SIGKILL');
  await page.click('#own-labs .lab', '租约');
  await page.clickUntil('document.querySelector(".choices input")', '#continue');
  await answerAndGoToTask('1');
  await solve();
  await page.driver.replaceTab();
  await serve();

  await page.go(other.seat);
  assert.doesNotMatch(await stored(other.seat), /zuyue/);
  await page.go(own.seat);
  await page.until(kAllUploaded);

  assert.equal(await points(), '3 of 3');
  await shows('#goal', 'Task complete');
});

test('a browser that cannot store the work says so, and asks before the tab closes', async () => {
  await loseServerAtTask();
  await page.ask('Storage.prototype.setItem = () => { throw new DOMException("full", "QuotaExceededError"); }; 0');
  await solve();
  await shows('#work-bar', 'keep this page open');
  assert.equal(await page.ask(kMayLeave), false);
  await serve();
  await page.until(kMayLeave);
  assert.equal(await points(), '3 of 3');
});

test('a command waits for the prediction, and a wrong one earns its point with --credit any', async () => {
  await serve('--credit', 'any');
  const { seat } = await come(lesson.door, 'Student A');
  await openQuestion(seat);
  const step = await page.text('#where');
  await page.type('get "" --prefix');
  await shows('body', 'waits for your prediction');
  await picture('waits');
  await page.click('#step');
  assert.equal(await page.text('#where'), step);

  await answerAndGoToTask('7');
  await solve();
  await page.click('#continue');
  await page.click('#continue');
  await shows('#sheet', '2 of 2 points, and 1 more awaiting grading');
  await picture('points');
  assert.match(await page.text('#sheet'), /nothing to submit/);
  await page.until(async () => (await stored(seat)).includes('run 10s'));
  assert.equal(await points(), '3 of 3');
});

test('the same browser continues as its student, and the teacher sees an outage end', async () => {
  await serve();
  await page.driver.go(lesson.door);
  await page.until('Boolean(document.querySelector("input[name=name]"))');
  await page.ask('document.querySelector("input[name=name]").value = "Student <A>"; void setTimeout(() => document.forms[0].submit())');
  await page.until(async () => (await (await fetch(`${lesson.teacher}news`)).json()).students[0]?.here);
  const seat = await page.ask('location.href');
  await page.driver.replaceTab();
  await page.driver.go(lesson.door);
  await shows('.known', 'Continue as Student <A>');
  await picture('join');
  assert.equal(await page.ask('document.querySelector(".known a").href'), seat);

  await page.driver.go(lesson.teacher);
  await shows('#count', '1 student');
  await end(lesson, 'SIGKILL');
  await shows('#said', 'not responding');
  await serve();
  await page.until('document.querySelector("#said").textContent === ""');
});

test("a completed task's tick and explanation are in view, also above the output", async () => {
  await page.go(`${pathToFileURL(resolve(site, 'orrery.html'))}#lab=watcher-groups`);
  await page.clickUntil('document.querySelector(".choices button")', '#continue');
  await page.click('.choices button');
  await page.clickUntil('document.querySelector("#goal .conditions")', '#continue');
  for (const line of ['watch k --rev=2', 'run 1s', 'watch k --rev=3', 'run 1s']) await page.type(line);
  await shows('#goal', 'Task complete');
  await picture('explanation');
  for (const [selector, words] of [['#goal li', 'green and blue'], ['#guide-body p', 'history is the queue']]) {
    assert.ok(await page.ask(`(() => { const one = ${await page.find(selector, words)}; const { left, top, bottom } = one.getBoundingClientRect();
      return [top + 3, bottom - 3].every((y) => one.contains(document.elementFromPoint(left + 30, y))); })()`), words);
  }
});
