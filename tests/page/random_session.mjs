#!/usr/bin/env node
// Types at full speed during long commands, travels in time, switches branches and moves between a lab's parts, at random.
// No command may be lost or reordered, and every panel must read as in a fresh page that opens the saved run.
//   use: random_session.mjs CHROMIUM SITE [SEED...]      With ORRERY_PICTURES=FOLDER it saves a screenshot.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Browser } from './browser.mjs';
import { addProbe } from './probe.mjs';
import { serve } from './server.mjs';

const [program, site, ...seeds] = process.argv.slice(2);
const kRounds = 3;
const { address, close } = await serve(site);
const page = await Browser.open(program, `${address}index.html`);
const fresh = await Browser.open(program, `${address}index.html`);
const totals = { typed: 0, queued: 0, compared: 0 };

let state = 1;
const below = (limit) => (state = state * 48271 % 2147483647) % limit;
const pick = (all) => all[below(all.length)];
const texts = (selector) => page.ask(`[...document.querySelectorAll('${selector}')].map((one) => one.textContent.trim())`);
const sendKeys = async (keys) => { for (const key of keys) await page.driver.key(key); };
const typeLines = (lines) => sendKeys(lines.flatMap((line) => [...line, 'Enter']));

async function restart(browser) {
  await browser.ask('if (window.app) for (const draft of app.documents.drafts.all) app.work.delete(draft); localStorage.clear(); delete document.body.dataset.ready');
  await browser.go(`${address}index.html?${state}`);
  await addProbe(browser);
  await browser.click('#ways button', 'New cluster');
}

async function cancelWaitingInput() {
  await restart(page);
  await typeLines(['run 100000s', 'put a 1', 'put b <i>', 'put c 3']);
  await page.driver.key('F10');
  await page.until('!at("busy").hidden');
  assert.deepEqual(await texts('#queue-list code'), ['put a 1', 'put b <i>', 'put c 3', 'Step']);
  await page.ask('at("queue-list").querySelectorAll("button")[1].click()');
  assert.deepEqual(await texts('#queue-list code'), ['put a 1', 'put c 3', 'Step']);
  if (process.env.ORRERY_PICTURES) writeFileSync(join(process.env.ORRERY_PICTURES, 'queue.png'), await page.driver.shot());
  await page.press('Escape');
  assert.deepEqual(await texts('#said .command'), ['> run 100000s']);
  assert.equal((await texts('#said .note')).filter((line) => line.startsWith('Canceled before it ran')).length, 4);
}

// Tab, a form and Why? are all answered in the middle of a command.
async function keepHalfTypedCommand() {
  await restart(page);
  await typeLines(['run 100000s']);
  await page.ask('at("why").click(); document.querySelector("[data-form=crash]").click()');
  await sendKeys([...'partit', 'Tab']);
  await page.until('!at("busy").hidden');
  await page.press('Escape');
  await typeLines(['n2']);
  await page.until('at("form").open');
  await page.settle();
  assert.equal((await texts('#said .command')).at(-1), '> partition n2');
}

function randomCommand(branches) {
  const member = `n${1 + below(3)}`;
  return pick([`put k${below(4)} v${below(99)}`, `put k${below(4)} w${below(99)} &`, `watch k${below(4)}`, `del k${below(4)}`, 'lease grant 60',
    `crash ${member}`, `restart ${member}`, `partition ${member}`, 'heal', `back ${1 + below(300)}`, `jump ${200 + below(300)}`,
    `switch ${pick(branches).name}`, `step ${1 + below(30)}`]);
}

async function typeBurst() {
  const { branches } = await page.ask('app.run.core.ask("branches")');
  const lines = [`run ${20 + below(20)}s`, ...Array.from({ length: 8 }, () => randomCommand(branches))];
  await page.ask(`at('said').replaceChildren(); at('step').focus(); window.queued = 0;
    at('command').addEventListener('submit', window.countQueued ??= () => { queued += app.run.core.inputs.length > 1; })`);
  // The keys are sent without waiting for the browser to acknowledge each.
  await Promise.all(lines.flatMap((line) => [...line, 'Enter']).map((key) => page.driver.key(key)));
  await page.ask('idle()');
  assert.deepEqual(await texts('#said .command'), lines.map((line) => `> ${line}`));
  totals.typed += lines.length;
  totals.queued += await page.ask('queued');
}

// Runs in the page. A command highlights all that it changed, and `jump` only the last step.
async function readEveryPanel(step, chosen, pinned) {
  const { app: { run, host }, idle, screenText } = globalThis;
  const { style } = document.getElementById('panels');
  await host.showLayout('debugger', '');
  await run.act('granularity', { size: 'event' });
  await run.execute(`jump ${step}`);
  run.pin(pinned);
  run.choose(chosen, false);
  // A panel under the pointer or with the focus shows its tools too.
  style.cssText = 'flex: none; width: 900px; height: 400px; pointer-events: none';
  // A lab has other tabs than its saved run, and another row of them would take height from the panel.
  document.head.insertAdjacentHTML('beforeend', '<style>.tabs { flex-wrap: nowrap !important; scrollbar-width: none !important; }</style>');
  host.isMaximized = true;
  const all = {};
  for (const { name } of host.optional) {
    await host.reveal(name);
    document.activeElement.blur();
    await idle();
    await host.refresh();
    Object.assign(all, screenText());
  }
  style.cssText = '';
  await host.showLayout('debugger', '');
  return all;
}

// A saved run keeps neither the offer to add the later lines, nor its lab, which hides the scenario and its map.
function withoutSessionState(shown, isLab) {
  const { 'panel-scenario': lines, ...rest } = shown;
  // In Scenario's last row, the button of the invariants has no room for its name.
  if (isLab) return { ...rest, invariants: '', headline: rest.headline.replace('What could go wrong?\n', '') };
  return { ...rest, 'panel-scenario': lines.replace(/Add the \d+ lines? that came later \| /, '') };
}

async function compareWithFreshPage(label, isLab = false) {
  const before = await page.ask('idle().then(screenText)');
  assert.deepEqual(await page.ask('app.run.act("stand").then(idle).then(screenText)'), before, `${label}: the screen was stale`);
  const place = JSON.stringify(await page.ask('[app.run.stand.step, app.run.chosen, app.run.pinned]'));
  const text = await page.ask('app.documents.textOf(app.documents.current.id)');
  await restart(fresh);
  assert(await fresh.ask(`app.loadText('saved.orrery', ${JSON.stringify(text)})`));
  const read = async (one) => withoutSessionState(await one.ask(`(${readEveryPanel})(...${place})`), isLab);
  const [used, expected] = await Promise.all([page, fresh].map(read));
  const different = Object.keys({ ...used, ...expected }).filter((id) => used[id] !== expected[id]);
  for (const id of different) console.log(`${label}, ${id}:\n  shown: ${used[id]}\n  fresh: ${expected[id]}`);
  if (different.length) process.exitCode = 1;
  totals.compared += Object.keys(used).length;
}

async function playSeed(seed) {
  state = seed * 7919;
  await restart(page);
  for (let round = 0; round < kRounds; ++round) {
    await typeBurst();
    await page.ask(`{ const items = [...app.host.panels.values()].flatMap((one) => one.isVisible && one.picture?.items || []).filter((one) => one.ref);
      app.run.choose(items[${below(1000)} % items.length]?.ref ?? null); }`);
  }
  await compareWithFreshPage(`seed ${seed}`);
  await page.ask(`app.beginLab({ name: '${pick(['first-watch', 'crash-and-cut'])}' })`);
  for (let round = 0; round < kRounds; ++round) {
    await page.click('#guide-parts button', `Part ${1 + below(4)}`);
    while (!await page.ask('app.guide.lab.task')) await page.ask('app.guide.answer("?").then(() => app.guide.goOn())');
    await typeBurst();
  }
  await compareWithFreshPage(`seed ${seed}, lab`, true);
}

try {
  await cancelWaitingInput();
  await keepHalfTypedCommand();
  for (const seed of seeds.length ? seeds : [1]) await playSeed(Number(seed));
  assert.deepEqual([...page.faults, ...fresh.faults], []);
} finally {
  await Promise.all([page.close(), fresh.close()]);
  close();
}
console.log(`${totals.typed} commands ran in order, ${totals.queued} of them after waiting; ${totals.compared} texts were compared with a fresh page.`);
