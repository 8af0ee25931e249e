#!/usr/bin/env node
// Uses the Debugger layout in Chromium, on a desktop and on a phone: forms, breakpoints, links, reload and Back.
//   use: use_debugger.mjs CHROMIUM SITE [FOLDER]      SITE is a folder or a URL; FOLDER receives screenshots
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Browser } from './browser.mjs';

const [program, site, screenshots] = process.argv.slice(2);
const address = site.startsWith('http') ? site : pathToFileURL(resolve(site, 'orrery.html')).href;
const page = await Browser.open(program, address);
const visiblePanels = () => page.ask('[...document.querySelectorAll(".stack")].filter((one) => one.offsetParent).length');
const step = async () => parseInt(await page.text('#where'), 10);

async function screenshot(name) {
  if (screenshots) writeFileSync(join(screenshots, `${name}.png`), await page.driver.shot());
}

async function submit(command) {
  await page.until('document.getElementById("form").open');
  assert.match(await page.text('#form-commands'), command);
  await page.click('#form button.first');
  assert.equal(await page.text('#refused'), '');
}

async function useForms() {
  await page.explore();
  await page.click('#all-four');
  // Breakpoints and Pinned values are empty, and Next steps comes on request.
  await page.until('document.querySelectorAll("#panels .stack").length === 5');
  assert.equal(await visiblePanels(), 5);
  await page.type('workload --keys 20 --watchers 8');
  await page.type('break key hello');
  await page.type('pin n1.rev');
  await page.click('#request');
  await page.click('#menu button', 'Put');
  await page.until('document.getElementById("form").open');
  await page.ask('document.querySelector("#form [name=key]").select()');
  await page.driver.insert('hello');
  await page.settle();
  await submit(/^> put hello /);
  assert.match(await page.text('#panel-breakpoints .stopped'), /hello/);
  await screenshot('desktop');
}

async function stopAtBreakpoint() {
  const hit = await step();
  await page.type('settle');
  assert(await step() > hit);
  await page.click('#reverse');
  assert.equal(await step(), hit);
  await page.click('#back');
  await page.click('#resume');
  assert.equal(await step(), hit);
  await page.type('back 3');
  await page.click('#play');
  await page.until('document.getElementById("play").ariaLabel === "Play"');
  assert.equal(await step(), hit);
}

async function reloadAndGoBack() {
  const where = await page.text('#where');
  const isRestored = `document.getElementById('where')?.textContent === '${where}' &&
    document.getElementById('panel-pinned').textContent.includes('n1.rev')`;
  await page.until(`location.hash.includes('step=${await step()}&')`);
  // The address can name this step from an earlier stop at it. The draft is current once leaving needs no question.
  await page.until('dispatchEvent(new Event("beforeunload", { cancelable: true }))');
  await page.reload();
  await page.until(isRestored);
  assert.match(await page.text('#panel-breakpoints'), /key hello/);
  await page.ask('history.back()');
  await page.until('!document.getElementById("start").hidden');
  await page.ask('history.forward()');
  await page.until(`!document.getElementById('run').hidden && ${isRestored}`);
}

// Preparing the address's run replays it, which a move within the run must not cost.
async function moveWithoutCopying() {
  const untilAddressed = async () => page.until(`location.hash.includes('step=${await step()}&') && location.hash.includes('run=')`);
  await page.click('#back');
  await untilAddressed();
  await page.ask(`{ window.copies = 0; const { ask } = Core.prototype;
    Core.prototype.ask = function (name, ...more) { copies += name === 'share'; return ask.call(this, name, ...more); }; }`);
  await page.click('#back');
  await untilAddressed();
  assert.equal(await page.ask('copies'), 0);
}

async function keepAddressWhileLeaving() {
  await page.settle();
  await page.ask(`window.updateSoon = Router.prototype.updateSoon;
    Router.prototype.updateSoon = function () { updateSoon.call(this); dispatchEvent(new Event('beforeunload')); }; 0`);
  await page.click('#back');
  await page.ask('new Promise((resume) => setTimeout(resume, 5 * kAddressDelayMillis))');
  assert.equal(await page.ask(`location.hash.includes('step=${await step()}&')`), false);
  await page.ask('Router.prototype.updateSoon = updateSoon; 0');
  await page.click('#back');
  await page.until(`location.hash.includes('step=${await step()}&')`);
}

async function usePhone() {
  await page.driver.resize(390, 844);
  await page.until('document.documentElement.classList.contains("narrow")');
  await page.click('#tab-raft-logs');
  assert.equal(await visiblePanels(), 1);
  assert.equal(await page.ask('document.documentElement.scrollWidth'), 390);
  await screenshot('phone');
  await page.type('print leader');
  assert(await page.ask(`(() => { const { left, bottom } = document.getElementById('said').getBoundingClientRect();
    return Boolean(document.elementFromPoint(left + 30, bottom - 15)?.closest('#said')); })()`), 'the output is visible');
}

// Earlier releases named a panel in `view`, and listed breakpoints and pinned values in `do`.
async function openOldLinks() {
  await page.driver.resize(1280, 800);
  const run = await page.ask(`(async () => { const core = Core.ofPage(); await core.ask('execute', { line: 'put old link' });
    return Address.pack((await core.ask('run')).text); })()`);
  for (const [view, layout, panel] of [['view=server-log&', 'debugger', 'server-log'], ['view=safety-rules&', 'source', 'safety-rules'],
    ['view=cluster-overview&', 'debugger', 'cluster'], ['', 'overview', 'cluster']]) {
    await page.ask(`location.hash = 'step=7&${view}do=pin+n2.term&run=${run}'`);
    await page.until(`location.hash.includes('step=7&view=${layout}&run=')`);
    assert(await page.ask(`document.getElementById('panel-${panel}').clientWidth > 0`), view);
    assert.equal(await step(), 7);
  }
  await page.click('#to-debugger');
  assert.match(await page.text('#panel-pinned'), /n2\.term/);
}

async function armACrash() {
  await page.type('crash n2 at walBeforeSync --arm');
  assert.match(await page.text('#armed'), /n2 will crash before the WAL fsync/);
  await page.click('#armed button', 'Send a put');
  assert.match(await page.text('#told'), /n2 crashes/);
  assert(await page.ask('at("armed").hidden'));
  await page.type('restart n2');
}

async function reopenAForm() {
  await page.click('#request');
  await page.click('#menu button', 'Put');
  await page.until('document.getElementById("form").open');
  assert.equal(await page.ask('document.querySelector("#form [name=key]").value'), 'hello');
  await page.click('#form button', 'Cancel');
}

async function markALongRun() {
  await page.ask(`window.titles = [];
    new MutationObserver(() => titles.push(at('invariants').title)).observe(at('invariants'), { attributeFilter: ['title'] })`);
  await page.type('step 40000');
  await page.until('titles.length > 0 && at("invariants").title === ""');
  const counts = new Set(await page.ask('titles.filter((one) => one.endsWith(" steps left"))'));
  // Scenario reads the same steps, a few thousand between two counts.
  assert.ok(counts.size > 5, `the progress showed ${counts.size} counts`);
  const end = await step();
  await page.click('#back');
  assert.ok(await step() < end);
}

async function refuseBadLinks() {
  for (const [fragment, sentence] of [['do=save+course.json', 'may only set breakpoints'], ['run=abc', 'damaged']]) {
    await page.ask(`location.hash = '${fragment}'`);
    await page.until(`document.getElementById('trouble').textContent.includes('${sentence}')`);
  }
}

try {
  // The narrowest window that shows all panels.
  await page.driver.resize(1280, 800);
  await useForms();
  await reopenAForm();
  await stopAtBreakpoint();
  await armACrash();
  await reloadAndGoBack();
  await keepAddressWhileLeaving();
  await moveWithoutCopying();
  await markALongRun();
  await usePhone();
  await openOldLinks();
  await refuseBadLinks();
  assert.deepEqual(page.faults, []);
} finally {
  await page.close();
}
console.log('The Debugger layout works on a desktop and a phone, and its state survives reload and Back.');
