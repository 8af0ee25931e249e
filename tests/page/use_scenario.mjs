#!/usr/bin/env node
// Edits a scenario and uses its map of outcomes in Chromium, and prints how long the user waits.
//   use: use_scenario.mjs CHROMIUM SITE [FOLDER]      FOLDER receives screenshots
import assert from 'node:assert/strict';
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Browser } from './browser.mjs';

const [program, site, screenshots] = process.argv.slice(2);
const page = await Browser.open(program, pathToFileURL(resolve(site, 'orrery.html')).href);

const namesIn = (panel) => page.ask(`[...document.querySelectorAll('#panel-${panel} .things button')].map((one) => one.title).join('\\n')`);
const click = (panel, words) => page.click(`#panel-${panel} .things button`, words);
const shows = (panel, pattern) => page.until(async () => pattern.test(await namesIn(panel)));
const paste = (text) => page.ask(`{ const clipboardData = new DataTransfer(); clipboardData.setData('text', ${JSON.stringify(text)});
  document.activeElement.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true })); }`);

async function screenshot(name) {
  if (screenshots) writeFileSync(join(screenshots, `scenario-${name}.png`), await page.driver.shot());
}

async function timed(what, act) {
  const began = performance.now();
  await act();
  console.log(`${what}: ${Math.round(performance.now() - began)} ms`);
}

// Timed inside the page, from a button's click to the frame that shows the changed scenario.
const timeOfClick = (panel, words) => page.ask(`(async () => {
  const things = (name) => [...document.querySelectorAll('#panel-' + name + ' .things button')];
  const shown = () => things('scenario').map((one) => one.title).join();
  const [before, began] = [shown(), performance.now()];
  things('${panel}').find((one) => one.title.includes('${words}')).click();
  do await new Promise(requestAnimationFrame); while (shown() === before);
  return Math.round(performance.now() - began);
})()`);

async function editLines() {
  await page.explore();
  await shows('scenario', /web-1 Running/);
  await screenshot('explore');
  for (const line of ['cluster 3', 'settle', 'put a 1']) await page.type(line);
  await click('scenario', '2. settle');
  await page.click('#line');
  await paste('$ sleep 3\n$ etcdctl gte a');
  await shows('scenario', /gte/);
  await page.ask(`document.activeElement.value = 'get a'`);
  await page.press('Enter');
  await shows('scenario', /5\. get a: a = 1/);
  await click('scenario', '3. put a 1');
  await click('scenario', 'Edit this line');
  await page.until(`document.querySelector('#form[open] [name=value]')?.value === '1'`);
  await page.ask(`Object.assign(document.querySelector('#form [name=value]'), { value: '2' }).oninput()`);
  await page.click('#form button', 'Change');
  await shows('scenario', /a = 2; was: a = 1/);
  await click('scenario', 'Edit this line');
  await page.click('#form[open] button', 'Edit as text');
  await page.until(`document.activeElement.value === 'put a 2'`);
  await page.press('Enter');
}

async function typeInTheLastRow() {
  const typed = () => page.ask('document.activeElement.value');
  const outputIsOpen = () => page.ask('!document.getElementById("said-box").hidden');
  assert.ok(await page.ask(`Boolean(document.querySelector('#panel-scenario').closest('.stack').getBoundingClientRect().bottom
    >= document.getElementById('line').getBoundingClientRect().bottom)`), 'the prompt is inside Scenario');
  for (const line of ['cluster 3', 'settle', 'put a 1', 'txn if value("a") = "1" then put a 2 else get a']) await page.type(line);
  assert.ok(!await outputIsOpen());
  await click('scenario', '3. put a 1');
  await shows('scenario', /4\. txn .*: later, /);
  await page.click('#line');
  await page.driver.insert('crash n2');
  await page.until('document.querySelector("#offers:not([hidden])")?.textContent.includes("restart it after")');
  await screenshot('suggestions');
  await page.press('Tab');
  assert.equal(await typed(), 'crash n2 for 2s');
  await page.press('Enter');
  await shows('scenario', /5\. crash n2 for 2s/);
  assert.equal(await typed(), '');
  await page.press('Ctrl+ArrowUp');
  await page.press('Ctrl+Shift+ArrowUp');
  await shows('scenario', /4\. crash n2 for 2s/);
  await page.press('Ctrl+z');
  await shows('scenario', /5\. crash n2 for 2s/);
  await page.click('#edit-menu');
  await page.click('#menu button', 'Redo');
  await shows('scenario', /4\. crash n2 for 2s/);
  await page.type('show members');
  assert.ok(await outputIsOpen());
  await page.click('#hide-said');
}

async function useTheMap() {
  await timed('first bands', async () => {
    await page.ask(`document.getElementById('outcomes').click()`);
    await shows('outcomes', /no effect/);
  });
  await timed('the rest of the map', () => shows('outcomes', /Tried \d+ runs/));
  await dragAFault();
  await click('outcomes', 'takes effect');
  await shows('scenario', /takes effect; was: OK/);
  assert.match(await page.text('#told'), /takes effect/);
  await screenshot('map');
  await click('scenario', 'Keep');
  await click('scenario', 'Why this result of line 4?');
  await shows('why', /put/);
}

async function dragAFault() {
  await click('outcomes', 'no effect');
  await shows('scenario', /no effect; was: OK/);
  const moves = [];
  for (let move = 0; move < 6; ++move) {
    moves.push(await timeOfClick('outcomes', move % 2 === 0 ? 'one step later' : 'one step earlier'));
    await page.settle();
  }
  console.log(`moves of a fault: ${moves.join(', ')} ms`);
  await click('scenario', 'Discard');
}

async function saveAndReopen() {
  for (const line of ['cluster 3', 'as c2: put a 1', 'scenario edit 1 cluster 5']) await page.type(line);
  await page.press('Ctrl+s');
  const saved = () => readdirSync(page.folder).find((name) => name.endsWith('.orrery'));
  await page.until(saved);
  await page.type('cluster 1');
  await page.ask(`{ const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([${JSON.stringify(readFileSync(join(page.folder, saved()), 'utf8'))}], 'story.orrery'));
    document.dispatchEvent(new DragEvent('drop', { dataTransfer })); }`);
  await page.until(`document.title.includes('story')`);
  await page.click('#layouts button', 'Overview');
  await click('scenario', '2. as c2: put a 1');
}

// This run has more events than the timeline can tell apart.
async function clickTheTimeline() {
  for (let pair = 0; pair < 24; ++pair) {
    for (const line of ['partition n2 for 100ms', 'run 200ms']) await page.type(line);
  }
  const marks = () => page.ask(`[...document.querySelectorAll('#timeline .things button')]
    .filter((one) => one.title.includes('heal')).map((one) => one.offsetLeft).join()`);
  const [before, step] = [await marks(), await page.text('#where')];
  await page.click('#timeline .things button', 'partition');
  await page.until(async () => await page.text('#where') !== step);
  assert.equal(await marks(), before);
  await page.click('#layouts button', 'Overview');
  await page.until(async () => await marks() !== before);
}

// Returns to the run whose entry in the list has these words.
async function visitAnotherRun(words) {
  await page.click('#file-menu');
  await page.click('#menu button', 'Empty cluster');
  await page.until(() => page.ask(`!document.querySelector('#panel-outcomes')?.offsetParent && !document.querySelector('#panel-why')?.offsetParent`));
  await page.click('#name');
  await page.click('#menu button', words);
}

async function findTwoHolders() {
  for (const line of ['cluster 3', 'lock m', 'lock m']) await page.type(line);
  await page.click('#outcomes');
  await click('outcomes', 'Find an outcome');
  await click('outcomes', 'Two lock holders');
  await shows('scenario', /It works from/);
  await visitAnotherRun('pause');
  await shows('outcomes', /Keep/);
  await click('scenario', 'Why this result of line 3?');
  await shows('why', /saw no renewal of L1/);
  assert.match(await page.text('#told'), /lock1 and lock2/);
  await visitAnotherRun('pause');
  await shows('why', /saw no renewal of L1/);
  await screenshot('holders');
}

async function explainATranscript() {
  for (const line of ['cluster 3', 'settle']) await page.type(line);
  await page.click('#line');
  await paste('$ etcdctl put door open\nError: context deadline exceeded\n');
  await shows('scenario', /differs from the pasted output/);
  await page.until(`at('panel-scenario').getBoundingClientRect().bottom <= at('refused').getBoundingClientRect().top`);
  await page.settle();
  await click('scenario', 'Search for a fault');
  await shows('scenario', /It works from/);
  await page.until(`at('refused').textContent === ''`);
}

async function editALongScenario() {
  for (const line of ['cluster 3', 'settle']) await page.type(line);
  for (let pair = 0; pair < 9; ++pair) {
    for (const line of [`repeat 4 put k% ${pair}`, 'run 1500ms']) await page.type(line);
  }
  await click('scenario', '19. repeat');
  console.log(`an edit of 20 lines: ${await timeOfClick('scenario', 'Move this line up')} ms`);
}

try {
  await editLines();
  await useTheMap();
  await typeInTheLastRow();
  await editALongScenario();
  await saveAndReopen();
  await clickTheTimeline();
  await findTwoHolders();
  await explainATranscript();
} catch (error) {
  await screenshot('failure');
  throw error;
} finally {
  await page.close();
}
