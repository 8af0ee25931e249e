#!/usr/bin/env node
// Completes lab 9 at 1280x800 by mouse alone or by keyboard alone. Its goal must be on screen after every action, and a
// reload must return to the same step and must not allow a second prediction.
//   use: use_lab.mjs CHROMIUM SITE (mouse | keys) [FOLDER]      FOLDER receives screenshots
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Browser } from './browser.mjs';

const [program, site, hand, screenshots] = process.argv.slice(2);
const page = await Browser.open(program, pathToFileURL(resolve(site, 'orrery.html')).href, hand);
/** @type {(selector: string) => string} */
const has = (selector) => `Boolean(document.querySelector('${selector}')?.offsetParent)`;

/** @param {string} name */
async function screenshot(name) {
  if (screenshots) writeFileSync(join(screenshots, `lab9-${hand}-${name}.png`), await page.driver.shot());
}

async function expectGoal() {
  assert(await page.ask(`[...document.querySelectorAll('#goal, #goal-strip > div')].some((one) => {
    const { left, top, bottom } = one.getBoundingClientRect();
    // A dialog's backdrop is translucent, so only the dialog itself can hide the goal.
    const dialog = document.querySelector('dialog[open]')?.getBoundingClientRect();
    const isUncovered = dialog ? dialog.right <= left : one.contains(document.elementFromPoint(left + 12, top + 8));
    return one.textContent.startsWith('Goal') && one.scrollHeight <= one.clientHeight + 1 && bottom <= innerHeight && isUncovered;
  })`), `the whole goal is on screen after: ${page.doing}`);
}

/** @type {(selector: string, words?: string) => Promise<void>} */
async function click(selector, words) {
  await page.click(selector, words);
  await expectGoal();
}

/** @param {string} line Typed wherever the focus is. */
async function type(line) {
  for (const key of line) await page.driver.key(key);
  await page.press('Enter');
  assert.equal(await page.text('#refused'), '', line);
  await expectGoal();
}

/** @param {string} command One that the last hint quotes. */
async function clickCommand(command) {
  while ((await page.text('button.hint')).includes(' of ')) await click('button.hint');
  await click('p.hint button', command);
  await click('#send');
}

/** @param {string} line One that no hint quotes, because it is the student's own decision. */
async function typeDecision(line) {
  await click('#line');
  await type(line);
}

/** @param {string} choice */
async function predict(choice) {
  await page.clickUntil(has('.choices button[aria-pressed]:enabled'), '#continue');
  assert(await page.ask(`[...document.querySelectorAll('.choices button[aria-pressed]')].every((one) =>
    one.getBoundingClientRect().bottom <= document.querySelector('#guide-body').getBoundingClientRect().bottom)`), 'every choice is on screen');
  await page.click('.choices button', choice);
}

async function readUntilTask() {
  await page.clickUntil(has('#goal'), '#continue');
  await expectGoal();
}

/** @param {string} name */
async function finishPart(name) {
  await page.until(has('#goal.done'));
  await screenshot(name);
  await page.click('#continue');
}

async function expectSameAfterReload() {
  const state = () => Promise.all(['#where', '#goal', '#guide-body h2', '#continue', '.prediction'].map((one) => page.ask(`document.querySelector('${one}')?.textContent`)));
  const before = await state();
  await page.until('location.hash.includes("lab=")');
  await page.reload();
  assert.deepEqual(await state(), before);
}

async function expectNoSecondPrediction() {
  await expectSameAfterReload();
  assert(await page.ask(has('.choices .taken')), 'the first prediction is still shown');
  assert(!await page.ask(has('.choices button[aria-pressed]:enabled')), 'no choice can be clicked');
}

const byMouse = {
  async catchUp() {
    await click('#request');
    await page.click('#menu button', 'Watch');
    await page.until('document.getElementById("form").open');
    // The upper half of the spin button counts up.
    const spin = await page.ask(`(() => { const { right, top, height } = document.querySelector('#form [name=revision]').getBoundingClientRect();
      return { x: right - 18, y: top + height / 2 - 4 }; })()`);
    for (let i = 0; i < 5 && await page.ask('document.querySelector("#form [name=revision]").value < 3'); ++i) await page.driver.point(spin, 'mouse');
    await page.until('/^> watch k .*--rev=3/.test(document.querySelector("#form-commands").textContent)');
    await click('#form button.first');
    for (let i = 0; i < 40 && !await page.ask(has('#goal.done')); ++i) await click('#step');
  },
  async fillBuffers() {
    await typeDecision('pause slow');
    await clickCommand('repeat 200');
  },
  async cancelWatch() {
    await click('#actions button', 'Compact');
    await click('#form button.first');
    await clickCommand('resume slow');
    await click('#resume');
  },
  async compactSafely() {
    await typeDecision('compact 180');
    for (const command of ['resume stuck', 'resume frozen', 'run 2s']) await clickCommand(command);
  },
};

const byKeys = {
  async catchUp() {
    await type('watch k --rev=3');
    await page.until('document.querySelector("#goal").textContent.includes("on its way")');
    assert.match(await page.text('#guide-body .links'), /Skip this task/);
    await page.ask('at("continue").click(), at("continue").click()');
    await page.settle();
    assert.equal(await page.text('#continue'), 'Task not complete yet');
    for (let i = 0; i < 40 && !await page.ask(has('#goal.done')); ++i) await page.press('F10');
  },
  async fillBuffers() {
    for (const line of ['pause slow', 'repeat 200 put k %']) await type(line);
  },
  async cancelWatch() {
    for (const line of ['compact 190', 'resume slow', 'run 2s']) await type(line);
  },
  async compactSafely() {
    for (const line of ['compact 180', 'resume stuck', 'resume frozen', 'run 2s']) await type(line);
  },
};

try {
  const student = hand === 'mouse' ? byMouse : byKeys;
  await page.driver.resize(1280, 800);
  await page.click('#ways button', 'All labs');
  await page.click('.lab', 'Slow watchers');
  await predict('It makes it unsynced');
  await expectNoSecondPrediction();
  await readUntilTask();
  await student.catchUp();
  await finishPart('part1');
  await expectSameAfterReload();
  await predict('It stays synced');
  await readUntilTask();
  await student.fillBuffers();
  await click('#back');
  await expectSameAfterReload();
  await click('#step');
  await click('#why');
  assert(await page.ask(has('#goal-strip')), 'Why? covers the guide');
  await screenshot('why');
  await click('#to-guide');
  await finishPart('part2');
  await predict('To unsynced');
  await readUntilTask();
  await student.cancelWatch();
  await finishPart('part3');
  await readUntilTask();
  await student.compactSafely();
  await finishPart('part4');
  await page.click('#continue', 'See your points');
  const points = await page.text('#sheet h2');
  assert.match(points, /^12 of 12 points/, await page.text('#sheet'));
  assert.match(await page.text('#sheet'), /Your code/);
  assert.doesNotMatch(await page.text('#sheet'), /[*`]/);
  await screenshot('points');
  assert.deepEqual(page.faults, []);
  console.log(`By ${hand} alone, lab 9 earns ${points}, with its goal always on screen.`);
} finally {
  await page.close();
}
