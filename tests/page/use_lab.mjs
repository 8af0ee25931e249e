#!/usr/bin/env node
// Completes lab 9 at 1280x800 by mouse alone or by keyboard alone. Its goal must be on screen after every action, and a
// reload must return to the same step.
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

/** @param {string} command One that the goal quotes. */
async function clickCommand(command) {
  await click('#goal button', command);
  await click('#send');
}

/** @param {string} [choice] */
async function readUntilTask(choice) {
  if (choice) {
    await page.clickUntil(has('.choices'), '#continue');
    await page.click('.choices button', choice);
  }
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
  const state = () => Promise.all(['#where', '#goal', '#guide-body h2', '#continue'].map((one) => page.text(one)));
  const before = await state();
  await page.until('location.hash.includes("lab=")');
  await page.reload();
  assert.deepEqual(await state(), before);
}

const byMouse = {
  async startWatches() {
    for (const isPast of [false, false, true, true]) {
      await click('#request');
      await page.click('#menu button', 'Watch');
      await page.until('document.getElementById("form").open');
      // The upper half of the spin button counts up.
      const spin = await page.ask(`(() => { const { right, top, height } = document.querySelector('#form [name=revision]').getBoundingClientRect();
        return { x: right - 18, y: top + height / 2 - 4 }; })()`);
      for (let i = 0; isPast && i < 4 && await page.ask('document.querySelector("#form [name=revision]").value < 2'); ++i) await page.driver.point(spin, 'mouse');
      await page.click('#form [name=background]');
      assert.match(await page.text('#form-commands'), isPast ? /^> watch k .*--rev=2.* &$/ : /^> watch k .*&$/);
      await click('#form button.first');
    }
    for (let i = 0; i < 40 && !await page.ask(has('#goal.done')); ++i) await click('#step');
  },
  async fillBuffers() {
    await clickCommand('pause slow');
    for (let i = 0; i < 6 && !await page.ask(has('#goal.done')); ++i) await clickCommand('repeat 50');
  },
  async drain() {
    await clickCommand('resume slow');
    await clickCommand('until slow.pool');
  },
  async compact() {
    await click('#actions button', 'Compact');
    await click('#form button.first');
    await clickCommand('resume slow');
    await clickCommand('quietly run 2s');
  },
};

const byKeys = {
  async startWatches() {
    for (const line of ['watch k &', 'watch k --rev=5 &', 'watch k --rev=2 &', 'watch k --rev=4 &']) await type(line);
    for (let i = 0; i < 40 && !await page.ask(has('#goal.done')); ++i) await page.press('F10');
  },
  async fillBuffers() {
    for (const line of ['pause slow', 'repeat 200 put k %']) await type(line);
  },
  async drain() {
    for (const line of ['resume slow', 'until slow.pool != victim']) await type(line);
  },
  async compact() {
    for (const line of ['compact 190', 'resume slow', 'quietly run 2s']) await type(line);
  },
};

try {
  const student = hand === 'mouse' ? byMouse : byKeys;
  await page.driver.resize(1280, 800);
  await page.click('.lab', 'groups of watchers');
  await readUntilTask('or with start revision 5');
  await student.startWatches();
  await finishPart('part1');
  await page.click('#continue');
  await expectSameAfterReload();
  await readUntilTask('kept with the watcher');
  await student.fillBuffers();
  await click('#back');
  await expectSameAfterReload();
  await click('#step');
  await click('#why');
  assert(await page.ask(has('#goal-strip')), 'Why? covers the guide');
  await screenshot('why');
  await click('#to-guide');
  await finishPart('part2');
  await readUntilTask('unsynced, because');
  await student.drain();
  await finishPart('part3');
  await readUntilTask();
  await student.compact();
  await finishPart('part4');
  await page.click('#continue', 'See your points');
  const points = await page.text('#sheet h2');
  assert.match(points, /^([1-9]\d*) of \1 points/, await page.text('#sheet'));
  assert.deepEqual(page.faults, []);
  console.log(`By ${hand} alone, lab 9 earns ${points}, with its goal always on screen.`);
} finally {
  await page.close();
}
