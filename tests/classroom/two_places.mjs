#!/usr/bin/env node
// Checks in real browsers that two tabs, a second computer, a broadcast and full storage cost a student nothing.
//   use: two_places.mjs BROWSER SITE ORRERY [FOLDER FOR PICTURES]      BROWSER is Chromium or Firefox
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { after, afterEach, before, beforeEach, test } from 'node:test';
import { Browser } from '../page/browser.mjs';
import { serve } from '../page/server.mjs';
import { storedOf } from '../page/stored_work.mjs';
import { come, end, startClass, workAt } from './class_server.mjs';

const [browser, site, program, pictures] = process.argv.slice(2);
const kEditor = 'document.querySelector(".CodeMirror").CodeMirror';
const kLabFiles = Object.fromEntries(['lab.md', 'scenario.crank'].map((name) => [name, readFileSync(new URL(`short_lab/${name}`, import.meta.url), 'utf8')]));
let folder, server, lesson, page, second;

const openBrowser = () => Browser.open(browser, 'about:blank', 'mouse', { isReady: false });
const picture = async (name) => pictures && writeFileSync(join(pictures, `${name}.png`), await page.driver.shot());
const shows = (selector, words, where = page) => where.until(`Boolean(document.querySelector(${JSON.stringify(selector)})?.textContent.includes(${JSON.stringify(words)}))`);
const post = async (address, body = '') => (await fetch(address, { method: 'POST', body })).json();
const pointsOf = async (name, lab = 'keys') => (await (await fetch(`${lesson.teacher}results?lab=${lab}`)).json()).find((row) => row[1] === name)[2];
const arrives = (seat, words) => page.until(async () => (await workAt(seat, 'record')).join().includes(words));

before(async () => { server = await serve(site); });
after(() => server.close());

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'orrery-places-'));
  cpSync(new URL('short_lab', import.meta.url), join(folder, 'labs/91-keys'), { recursive: true });
  page = await openBrowser();
});

afterEach(async () => {
  const faults = [...page.faults, ...second?.faults ?? []];
  await Promise.all([page.close(), second?.close(), lesson && end(lesson, 'SIGTERM')]);
  [lesson, second] = [];
  rmSync(folder, { recursive: true, force: true });
  assert.deepEqual(faults, []);
});

async function serveClass(...flags) {
  lesson = await startClass(resolve(program), 'class', 0, { cwd: folder, flags: ['--site', resolve(site), ...flags] });
}

// Opens the address in a new tab. Returns the functions that go to the previous tab and to the new one.
async function openTab(address) {
  const toFirst = await page.driver.markTab();
  await page.driver.openTab();
  await page.go(address);
  return [toFirst, await page.driver.markTab()];
}

function drop(name, text) {
  return page.ask(`(() => { const event = new Event('drop');
    event.dataTransfer = { files: [new File([${JSON.stringify(text)}], ${JSON.stringify(name)})] };
    return document.dispatchEvent(event); })()`);
}

async function openOwnLab() {
  await page.go(`${server.address}index.html`);
  await drop('keys.crank', `# Lab: keys\n${kLabFiles['scenario.crank']}`);
  await shows('#guide-body', 'The store is empty');
}

async function openClassLab(seat, where = page) {
  await where.go(seat);
  await where.click('#own-labs .lab', 'Three keys');
}

async function solve(part, where = page) {
  await where.click('#guide-parts button', `Part ${part}`);
  while (!await where.ask('Boolean(document.querySelector("#goal .conditions"))')) {
    if (await where.ask('Boolean(document.querySelector(".choices input:enabled"))')) {
      await where.click('.choices input');
      await where.driver.insert('0');
      await where.press('Enter');
    } else await where.click('#continue');
  }
  await where.type(`put ${'abc'[part - 1]} 1`);
  await shows('#goal', 'Task complete', where);
}

async function pointsShown(selector = '#sheet-title') {
  await page.click('#guide .links button', 'Your points');
  await shows('#sheet[open] #sheet-title', 'points');
  const text = await page.text(selector);
  await page.click('#sheet button', 'Close');
  return text;
}

const codePointsShown = () => pointsShown('#sheet section:last-of-type');

// The scripts of release 0.4.5 (commit 0d5179c25) wrote this file in node. Its records and runs are those that 0.4.5 wrote into
// tests/tools/course/records/before-one-meaning and tests/golden/release-0.4.5.
function storeAsEarlierRelease() {
  const stored = readFileSync(new URL('stored/browser-0.4.5.json', import.meta.url), 'utf8');
  return page.ask(`void localStorage.setItem('orrery', ${JSON.stringify(stored)})`);
}

function writeEarlierClass() {
  mkdirSync(join(folder, 'class/seats/01'), { recursive: true });
  writeFileSync(join(folder, 'class/class.json'), JSON.stringify({ door: 'd', teacher: { seat: 0, key: 't' }, students: [{ seat: 1, key: 's', name: 'Student' }] }));
}

async function openEditor() {
  await page.click('#program-offer button', 'Write your program');
  await page.until('Boolean(document.querySelector("#sheet[open] .CodeMirror"))');
}

const edit = (text) => page.ask(`${kEditor}.replaceRange(${JSON.stringify(text)}, { line: 0, ch: 0 })`);
const code = () => page.ask(`${kEditor}.getValue()`);
// As a tab that the browser has frozen, which hears of the other tabs' changes only when it thaws.
// `eval` reaches the page's classes in Firefox too.
const inPage = (script) => page.ask(`void window.eval(${JSON.stringify(script)})`);
const freeze = () => inPage(`{
  const [{ hear }, missed] = [WorkStore.prototype, []];
  WorkStore.prototype.hear = function (event) { missed.push(() => hear.call(this, event)); };
  window.thaw = () => { WorkStore.prototype.hear = hear; missed.forEach((deliver) => deliver()); };
}`);
const thaw = () => inPage('thaw()');

test('a tab follows the program that another one edits, and versions written independently both stay', async () => {
  const address = `${server.address}index.html#lab=it-answers`;
  await page.go(address);
  await openEditor();
  const [toFirst, toSecond] = await openTab(address);
  await openEditor();
  await edit('# second\n');
  await toFirst();
  await shows('#code-versions', 'newer code');
  await edit('# first\n');
  assert.match(await code(), /^# first\n# second\n/);

  await freeze();
  await toSecond();
  await page.until(async () => (await code()).startsWith('# first'));
  await edit('# ours\n');
  await toFirst();
  await edit('# theirs\n');
  assert.match(await code(), /^# theirs\n# first/);
  await thaw();
  await shows('#code-versions', 'Each version is kept');
  assert.match(await code(), /^# theirs\n# first/);
  await toSecond();
  await shows('#code-versions', 'Each version is kept');
  await picture('two-versions');
  assert.match(await code(), /^# ours\n# first/);
  await page.click('#code-versions button', 'Open the version');
  assert.match(await code(), /^# theirs\n# first/);
  await page.reload();
  await openEditor();
  await page.click('#code-versions button', 'Open the version');
  assert.match(await code(), /^# ours\n# first/);
});

const openEarlier = (words) => page.ask(`(() => { const menu = document.querySelector('#earlier-versions');
  menu.selectedIndex = [...menu.options].findIndex((one) => one.text.includes(${JSON.stringify(words)}));
  menu.dispatchEvent(new Event('change')); })()`);

test("two tabs that each set the other's version aside lose neither", async () => {
  const address = `${server.address}index.html#lab=it-answers`;
  await page.go(address);
  await openEditor();
  await freeze();
  const [toFirst, toSecond] = await openTab(address);
  await openEditor();
  await edit('# second\n');
  await toFirst();
  await edit('# first\n');
  await thaw();
  await shows('#code-versions', 'Each version is kept');
  await freeze();
  await toSecond();
  await page.click('#code-versions button', 'Move it');
  await toFirst();
  await page.click('#code-versions button', 'Move it');
  await page.reload();
  const starts = (await page.ask(storedOf('program'))).map(({ value }) => value['node.py'].split('\n')[0]);
  assert.deepEqual(starts.sort(), ['# first', '# second']);
});

test('a deleted program comes back, and so does the one file that is handed in', async () => {
  await page.go(`${server.address}index.html#lab=it-answers`);
  while (!await page.ask('Boolean(document.querySelector(".choices button:enabled"))')) await page.click('#continue');
  await page.click('.choices button');
  await openEditor();
  const starter = await code();
  await edit('# mine\n');
  await page.ask(`${kEditor}.setValue('x')`);
  await page.reload();
  await openEditor();
  await openEarlier('Starter code');
  assert.equal(await code(), starter);
  await openEarlier('before a deletion');
  assert.equal(await code(), `# mine\n${starter}`);
  await picture('earlier-versions');
  await page.click('#sheet header button');

  await page.click('#guide .links button', 'Your points');
  await shows('#hand-in', 'download it-answers.zip');
  assert.equal((await page.text('#sheet')).includes('has not promised to keep it'), !await page.ask('navigator.storage.persisted()'));
  await picture('hand-in');
  await page.click('#sheet button', 'Download submission');
  const zip = join(page.folder, 'it-answers.zip');
  await page.until(() => existsSync(zip) && readFileSync(zip).length > 0);
  const graded = JSON.parse(spawnSync(resolve(program), ['grade', '21', zip, '--json'], { encoding: 'utf8' }).stdout);
  assert.deepEqual([graded.of, graded.parts.at(-1).points], [8, 5]);

  second = await openBrowser();
  await second.go(`${server.address}index.html`);
  await second.ask(`(() => { const event = new Event('drop');
    event.dataTransfer = { files: [new File([Uint8Array.from(${JSON.stringify([...readFileSync(zip)])})], 'renamed.zip')] };
    return document.dispatchEvent(event); })()`);
  await second.click('#program-offer button', 'Write your program');
  await second.until(`document.querySelector(".CodeMirror") && ${kEditor}.getValue().startsWith('# mine')`);
  assert.match((await second.ask(storedOf('record')))[0].value, /answer/);
});

test("a reload returns to the tab's own attempt", async () => {
  await openOwnLab();
  await solve(1);
  const [toFirst] = await openTab(`${server.address}index.html#lab=keys`);
  await page.click('#guide-parts button', 'Part 1');
  await page.clickUntil('Boolean(document.querySelector("#goal .conditions"))', '#continue');
  await shows('#goal', 'already completed');
  await page.type('put other 1');
  await page.until(`${storedOf('record')}.some(({ value }) => value.includes('put other'))`);
  await toFirst();
  await page.reload();
  await shows('#goal', 'Task complete');
});

test('a line that is being typed survives a change in another tab', async () => {
  await page.go(`${server.address}index.html`);
  await page.explore();
  await page.type('put first 1');
  await page.until(`${storedOf('draft')}.length === 1`);
  await page.click('#panel-scenario .things button', 'put first');
  await page.click('#panel-scenario .things button', 'Insert a line below');
  await page.until('document.activeElement.matches(".view-field")');
  await page.driver.insert('put typed');
  const [toFirst] = await openTab(`${server.address}index.html`);
  await page.click('#reopen');
  await page.type('put second 2');
  await page.until(`${storedOf('draft')}.some(({ value }) => value.text.includes('put second'))`);
  await toFirst();
  await shows('#draft-bar', 'has newer work');
  assert.equal(await page.ask('document.querySelector(".view-field.draft:not([hidden])").value'), 'put typed');
  await page.click('#draft-bar button', 'Show it');
  await page.find('#panel-scenario .things button', 'put second');
});

test("a line's open form, and Undo of a deleted line, survive a change in another tab", async () => {
  const lines = () => page.ask('[...document.querySelectorAll("#panel-scenario .things button")].map((one) => one.title).join()');
  const changeElsewhere = async (line) => {
    await page.until('dispatchEvent(new Event("beforeunload", { cancelable: true }))');
    const [toFirst] = await openTab(`${server.address}index.html`);
    await page.click('#reopen');
    await page.type(line);
    await page.until(`${storedOf('draft')}.some(({ value }) => value.text.includes('${line}'))`);
    await toFirst();
    await shows('#draft-bar', 'has newer work');
  };
  await page.go(`${server.address}index.html`);
  await page.click('#ways button', 'New cluster');
  await page.type('put first 1');
  await page.click('#panel-scenario .things button', 'put first');
  await page.click('#panel-scenario .things button', 'Edit this line');
  await page.find('#form [name=value]', '');
  await changeElsewhere('put second 2');
  await page.ask(`Object.assign(document.querySelector('#form [name=value]'), { value: '7' }).oninput()`);
  await page.click('#form button', 'Change');
  await page.until(async () => /put first 7/.test(await lines()));

  await page.go(`${server.address}index.html?again`);
  await page.click('#ways button', 'New cluster');
  for (const line of ['put kept 1', 'put deleted 1']) await page.type(line);
  await page.click('#panel-scenario .things button', 'put deleted');
  await page.click('#panel-scenario .things button', 'Delete');
  await changeElsewhere('put third 3');
  await page.click('#panel-scenario .things button', 'Undo');
  assert.match(await lines(), /\d\. put deleted 1/);
});

test("a stale tab and an old file take nothing from a lab's record", async () => {
  await openOwnLab();
  await solve(1);
  await page.until(`${storedOf('record')}.some(({ value }) => value.includes('put a'))`);
  const [{ value: old }] = await page.ask(storedOf('record'));
  await freeze();
  const [toFirst] = await openTab(`${server.address}index.html#lab=keys`);
  await solve(2);
  await solve(3);
  await toFirst();
  await page.click('#back');
  await page.click('#step');
  await page.reload();
  assert.equal(await pointsShown(), '14 of 14 points');
  await drop('keys.json', old);
  await page.settle();
  assert.equal(await pointsShown(), '14 of 14 points');
});

test('looking at a run in one tab loses no line that another has added', async () => {
  await page.go(`${server.address}index.html`);
  await page.explore();
  await page.type('put first 1');
  await page.until(`${storedOf('draft')}.length === 1`);
  const [toFirst, toSecond] = await openTab(`${server.address}index.html`);
  await page.click('#reopen');
  await toFirst();
  await page.type('put second 2');
  await page.until(`${storedOf('draft')}.some(({ value }) => value.text.includes('put second'))`);
  await toSecond();
  await shows('#draft-bar', 'newer work');
  await picture('followed');
  await page.click('#back');
  await toFirst();
  await page.reload();
  const drafts = await page.ask(storedOf('draft'));
  assert.deepEqual(drafts.map(({ value }) => value.text.includes('put second')), [true]);
  assert.doesNotMatch(await page.text('#name'), /open/);
});

test('a fault that is only previewed is gone after a reload, and a kept one stays', async () => {
  const lines = () => page.ask('[...document.querySelectorAll("#panel-scenario .things button")].flatMap((one) => one.title.match(/^\\d+\\. [^:]*/) ?? [])');
  const mayLeave = 'dispatchEvent(new Event("beforeunload", { cancelable: true }))';
  const preview = async () => {
    await page.click('#outcomes');
    await page.click('#panel-outcomes .things button', 'no effect');
    await page.find('#panel-scenario .things button', 'Keep');
  };
  const reload = async () => {
    await page.until(mayLeave);
    await page.reload();
    await page.find('#panel-scenario .things button', 'put a 1');
  };
  await page.go(`${server.address}index.html`);
  await page.explore();
  for (const line of ['cluster 3', 'settle', 'put a 1']) await page.type(line);
  await page.until(mayLeave);
  const before = await lines();
  await preview();
  await reload();
  assert.deepEqual(await lines(), before);
  await preview();
  await page.click('#panel-scenario .things button', 'Keep');
  await page.until(mayLeave);
  // The fault comes before the put. A line that waits for it to end may follow.
  const kept = await lines();
  assert.equal(kept[before.length], `${before.length + 1}. put a 1`);
  await reload();
  assert.deepEqual(await lines(), kept);
});

test('a file keeps a name that is not in Latin letters', async () => {
  await page.go(`${server.address}index.html`);
  await page.explore();
  await page.type('put a 1');
  await page.until(`${storedOf('draft')}.length === 1`);
  await drop('мой прогон.orrery', (await page.ask(storedOf('draft')))[0].value.text);
  await shows('#name', 'мой прогон');
});

test('full storage is reported at once, with the work as a file', async () => {
  await openOwnLab();
  await page.ask(`(() => { for (let size = 1 << 22, n = 0; size >= 1; ) try { localStorage.setItem(n++, 'x'.repeat(size)); } catch { size >>= 1; } })()`);
  await solve(1);
  await shows('#work-bar', 'not saved');
  await picture('full');
  await page.click('#work-bar button', 'Download keys.json');
  const file = join(page.folder, 'keys.json');
  await page.until(() => existsSync(file) && readFileSync(file, 'utf8').includes('put a 1'));
  await page.ask('localStorage.removeItem(0)');
  await solve(2);
  await page.until('document.querySelector("#work-bar").hidden');
});

test('what release 0.4.5 kept in the browser opens with all its work and points', async () => {
  await page.go(`${server.address}index.html`);
  await storeAsEarlierRelease();
  for (let visit = 0; visit < 2; ++visit) {
    await page.go(`${server.address}index.html?${visit}`);
    await page.click('#reopen');
    await shows('#name', 'Example cluster');
    await page.find('#panel-scenario .things button', 'partition n1');
    assert.equal((await page.ask(storedOf('draft'))).length, 2);
  }
  await page.click('#name');
  await page.click('#menu button', 'Your cluster');
  await page.find('#panel-scenario .things button', 'crash n2');

  // These are the points that 0.4.5 gave (tests/tools/course/records/before-one-meaning/points.txt).
  for (const [lab, points] of [['first-watch', '10 of 13'], ['crash-and-cut', '14 of 16']]) {
    await page.go(`${server.address}index.html?${lab}#lab=${lab}`);
    await shows('#goal', 'Task complete');
    await page.until('/you are here/.test(document.querySelectorAll("#guide-parts button")[1].title)');
    assert.equal(await pointsShown(), `${points} points`);
  }
  await page.go(`${server.address}index.html?own#lab=keys`);
  await shows('#guide-body', 'The store is empty');
  await page.go(`${server.address}index.html?program#lab=it-answers`);
  assert.match(await codePointsShown(), /^Your code5 of 5.*earlier release/);
  await openEditor();
  assert.match(await code(), /^\/\/ an old edit/);
});

test("a class uploads what release 0.4.5 had kept in the student's browser during an outage", async () => {
  writeEarlierClass();
  await serveClass();
  const seat = new URL('../seat/s/', lesson.door).href;
  await page.go(seat);
  await storeAsEarlierRelease();
  await page.reload();
  await arrives(seat, 'put hello world1');
  await page.until(async () => (await workAt(seat, 'draft')).some(({ text }) => text?.includes('> partition n1')));
  assert.equal(await pointsOf('Student', 'first-watch'), '10');
  // The rest was done outside the class, perhaps by someone else.
  assert.doesNotMatch((await workAt(seat, 'record')).join(), /crash-and-cut/);
});

test("a program's points are shown as its own only until it changes", async () => {
  await page.go(`${server.address}index.html#lab=it-answers`);
  await openEditor();
  await page.ask(`void Object.assign(document.querySelector('#sheet select[aria-label=Language]'), { value: 'javascript' }).dispatchEvent(new Event('change'))`);
  await page.until(async () => (await code()).startsWith('//'));
  const grade = async (result) => {
    await page.click('#sheet button', 'Grade');
    await shows('#program-result', result);
    await page.click('#sheet header button');
    return codePointsShown();
  };
  assert.match(await grade('5 of 5'), /^Your code5 of 5.*as it is now/);
  await openEditor();
  await edit('let x = ;\n');
  assert.match(await grade('SyntaxError'), /^Your codenot graded.*has changed since it earned 5 of 5/);
  await openEditor();
  await page.ask(`${kEditor}.replaceRange('', { line: 0, ch: 0 }, { line: 1, ch: 0 })`);
  await page.click('#sheet header button');
  assert.match(await codePointsShown(), /^Your code5 of 5.*as it is now/);
});

for (const flag of ['--no-graded', '--graded']) {
  test(`a second computer, a new link and a freed seat keep every point (${flag})`, async () => {
    await serveClass(flag);
    const { seat } = await come(lesson.door, 'Student');
    await openClassLab(seat);
    second = await openBrowser();
    await second.go(seat);
    if (await second.ask('document.querySelector("#run").hidden')) await second.click('#own-labs .lab', 'Three keys');
    await solve(2, second);
    await arrives(seat, 'put b');
    await shows('#guide-body', 'The store is empty');
    await page.until('/done/.test(document.querySelectorAll("#guide-parts button")[1].title)');
    await solve(1);
    await arrives(seat, 'put a');
    assert.equal(await pointsOf('Student'), '6');

    await post(`${lesson.teacher}1/free`);
    await solve(3);
    await shows('#work-bar', 'This link no longer works');
    await picture('revoked');
    assert.equal(await pointsOf('Student'), '6');
    const again = new URL(`../../${(await post(`${lesson.teacher}1/again`)).link}`, lesson.teacher).href;
    await page.go(again);
    await arrives(again, 'put c');
    assert.equal(await pointsOf('Student'), '14');
  });

  test(`a broadcast changes no record (${flag})`, async () => {
    await serveClass(flag);
    const { seat } = await come(lesson.door, 'Student');
    await openClassLab(seat);
    await solve(1);
    second = await openBrowser();
    await openClassLab(`${lesson.teacher}0/`, second);
    await solve(3, second);
    await page.until(() => readFileSync(join(folder, 'class/seats/00/run.jsonl'), 'utf8').includes('put c'));

    await post(`${lesson.teacher}gather`);
    await shows('#visit-bar', "your teacher's run");
    await shows('#told', 'c = 1');
    await page.settle();
    await picture('broadcast');
    const sent = JSON.stringify(await (await fetch(`${seat}visit`)).json());
    assert.match(sent, /put c/);
    assert.doesNotMatch(sent, /answer|"record"/);
    await page.type('put b 1');
    assert.doesNotMatch(await page.ask('document.querySelector("#run").innerText'), /Your points/);
    await page.click('#visit-bar button', 'Back to mine');
    await page.until('/you are here/.test(document.querySelector("#guide-parts button")?.title)');
    await page.type('put a mine');
    await arrives(seat, 'put a mine');

    assert.doesNotMatch((await workAt(seat, 'record')).join(), /put [bc]/);
    assert.equal(await pointsOf('Student'), '2');
  });
}

test("an earlier release's class opens with the run that it had kept as commands", async () => {
  writeEarlierClass();
  const lines = [{ chapter: 'old', site: 'old' }, { ask: 'runs', do: 'new' }, 'put old run'];
  writeFileSync(join(folder, 'class/seats/01/run.jsonl'), lines.map((one) => `${JSON.stringify(one)}\n`).join(''));
  await serveClass();
  const seat = new URL('../seat/s/', lesson.door).href;
  await page.go(seat);
  await shows('#name', 'Your cluster');
  await page.until(async () => (await workAt(seat, 'draft')).some(({ text }) => text?.includes('> put old run')));
});
