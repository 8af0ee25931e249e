#!/usr/bin/env node
// Walks a teacher's journey in a browser with a lab in Chinese, and opens the class folders of earlier releases.
//   use: teachers_journey.mjs CHROMIUM SITE ORRERY [FOLDER FOR PICTURES]
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { afterEach, beforeEach, test } from 'node:test';
import { setTimeout as wait } from 'node:timers/promises';
import { Browser } from '../page/browser.mjs';
import { come, end, startClass, workAt } from './class_server.mjs';

const [chromium, site, program, pictures] = process.argv.slice(2);
const kPort = 18862;
const own = (path) => new URL(path, import.meta.url);
let folder, lesson, page;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'orrery-teacher-'));
  cpSync(own('own_lab'), join(folder, 'labs/90-zuyue'), { recursive: true });
});

afterEach(async () => {
  const faults = page?.faults ?? [];
  await page?.close();
  if (lesson) await end(lesson, 'SIGTERM');
  rmSync(folder, { recursive: true, force: true });
  page = lesson = undefined;
  assert.deepEqual(faults, []);
});

const orrery = (words, input = '') => spawnSync(resolve(program), words.split(' '), { cwd: folder, input, encoding: 'utf8' }).stdout;
const serve = async (...flags) => (lesson = await startClass(resolve(program), 'class', kPort, { cwd: folder, flags }));
const picture = async (name) => pictures && writeFileSync(join(pictures, `${name}.png`), await page.driver.shot());
const shows = (selector, words) => page.until(`document.querySelector(${JSON.stringify(selector)})?.textContent.includes(${JSON.stringify(words)})`);

function write(path, text) {
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), text);
}

async function open(address) {
  page ??= await Browser.open(chromium, 'about:blank', 'mouse', { isReady: false });
  await page.driver.resize(1366, 768);
  await page.go(address);
  await page.settle();
}

async function untilTile(name, isSo) {
  for (let tries = 0; tries < 200; ++tries, await wait(200)) {
    const { students } = await (await fetch(`${lesson.teacher}news`)).json();
    if (isSo(students.find((one) => one.name === name))) return;
  }
  assert.fail(`the teacher never saw ${isSo} of ${name}`);
}

async function answerAndGoToTask(answer) {
  await page.clickUntil('document.querySelector(".choices input")', '#continue');
  await page.click('.choices input');
  await page.driver.insert(answer);
  await page.press('Enter');
  await page.clickUntil('document.querySelector("#goal .conditions")', '#continue');
}

async function begin(name, answer) {
  await open((await come(lesson.door, name)).seat);
  await picture('start');
  await page.click('#own-labs .lab', '租约');
  await answerAndGoToTask(answer);
}

async function solve() {
  await page.type('put　锁　乙');
  await page.type('run 10s');
  await shows('#goal', 'Task complete');
}

for (const flags of [[], ['--graded']]) {
  test(`a teacher serves her own lab ${flags}, sees who is stuck, and exports the grades`, async () => {
    assert.match(orrery('lab check zuyue'), /all passed/);
    await serve(...flags);
    await begin('学生甲', '１');
    await solve();
    await picture(`solved${flags}`);
    await untilTile('学生甲', (one) => one.done[0]);
    await begin('学生乙', '1');
    // A graded class has no solution to try, but it sees the restarts.
    for (let i = 0; i < 2 * flags.length; ++i) await page.click('#guide-help button', 'Restart');
    await page.type('run 10s');
    await page.click('#guide-help button', 'Hint');
    if (!flags.length) await shows('#goal', 'no longer works');
    await page.until(`(() => { const { left, top } = at('guide-body').querySelector('.hint').getBoundingClientRect();
      return Boolean(document.elementFromPoint(left + 20, top + 8)?.closest('p.hint')); })()`);
    await picture(`astray${flags}`);
    await untilTile('学生乙', (one) => one.help);
    await page.driver.go(lesson.teacher);
    await shows('body', '1 may need help');
    await picture(`teacher${flags}`);
    await page.click('#see-results');
    await shows('#results', '学生乙');
    await come(lesson.door, '学生丙');
    await shows('#results', '学生丙');
    const [, ...table] = await (await fetch(`${lesson.teacher}results?lab=zuyue`)).json();
    assert.deepEqual(table.slice(0, 2).map((row) => row.slice(1, 4).join()), ['学生甲,3,3', '学生乙,1,3']);
    write('roster.csv', '学号,姓名\n7001,学生甲\n7002,学生乙\n');
    orrery('grade zuyue --class class --roster roster.csv --moodle grades.csv');
    for (const row of [/^"7001","学生甲",3,3,/m, /^"7002","学生乙",1,3,/m]) assert.match(readFileSync(join(folder, 'grades.csv'), 'utf8'), row);
  });
}

test('the web app opens a lab from its package, and still has it after a reload', async () => {
  orrery('lab starter zuyue handed.zip');
  await open(`file://${resolve(site)}/orrery.html`);
  await page.ask(`(() => { const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([new Uint8Array([${[...readFileSync(join(folder, 'handed.zip'))]}])], 'handed.zip'));
    document.dispatchEvent(new DragEvent('drop', { dataTransfer })); })()`);
  await shows('#guide-body', '留住一个键');
  await answerAndGoToTask('1');
  await solve();
  await page.until('location.hash.includes("zuyue")');
  await page.reload();
  await shows('#goal', 'Task complete');
  write('record.json', await page.ask('JSON.parse(Object.entries(localStorage).find(([key]) => / record .* zuyue$/.test(key))[1]).value'));
  assert.match(orrery('grade zuyue record.json'), /3 of 3 points/);
});

test('the web app reports a letter that no font has', async () => {
  await open(`file://${resolve(site)}/orrery.html`);
  assert.equal(await page.ask('missingFontNotice("café")'), '');
  // Hardly any font has the third plane of ideographs.
  assert.match(await page.ask('missingFontNotice("a \\u{31348}")'), /U\+31348/);
});

test('a shared script tells its own story, and hides an answer until it is asked for', async () => {
  orrery('share labs/90-zuyue/scenario.crank');
  await open(`file://${folder}/scenario.html`);
  assert.doesNotMatch(await page.text('#tale'), /还没有到期/);
  await page.click('#tale button', 'Show the answer');
  assert.match(await page.text('#tale'), /现在有几个键.*还没有到期/s);
  await picture('shared');
});

test('the console takes what an input method writes, as a pipe does', async () => {
  const rows = readFileSync(own('../end_to_end/typed_lines.tsv'), 'utf8').trim().split('\n').map((row) => row.split('\t'));
  const [first, last] = [['cluster 3', 'settle election'], 'endpoint hashkv -w json'];
  await open(`file://${resolve(site)}/orrery.html`);
  await page.explore();
  for (const line of [...first, ...rows.map(([typed]) => typed), last]) await page.type(line);
  await shows('#said', orrery('console', `${[...first, ...rows.map(([, meant]) => meant), last].join('\n')}\n`).trim().split('\n').at(-1));
});

for (const name of ['first-format', 'first-edition/partly', 'second-edition/right', 'before-rewording/partial', 'before-whole-state/right']) {
  test(`an old class with the record ${name} is opened, left idle, continued and saved`, async () => {
    const record = JSON.parse(readFileSync(own(`../tools/course/records/${name}.json`), 'utf8'));
    const labs = Object.keys(record).filter((key) => / \d lines$/.test(key)).map((key) => key.split(' ')[0]);
    const lab = labs.includes('first-watch') ? 'first-watch' : labs[0];
    const press = (what) => ({ ask: 'lab', do: what, words: '2' });
    const lines = [{ chapter: 'old' }, { ...press('open'), lab, record: '{}' }, ...'on on on answer on on'.split(' ').map(press), 'run 1ms'];
    const { seat } = await come((await serve()).door, 'Student');
    await end(lesson, 'SIGTERM');
    write('class/seats/01/.local/share/orrery/course.json', JSON.stringify(record));
    write('class/seats/01/run.jsonl', lines.map((one) => `${JSON.stringify(one)}\n`).join(''));
    const grade = () => orrery(`grade ${lab} --class class`).match(/^Student .*?(\d+ of \d+)/m)[1];
    const stored = async () => (await workAt(seat, 'record')).join();
    const before = grade();

    await serve();
    await open(seat);
    await untilTile('Student', (one) => one.here && one.lab);
    await wait(1000);
    assert.equal(grade(), before);

    while (!await page.ask('Boolean(document.querySelector("#goal .conditions"))')) {
      await page.click(await page.ask('Boolean(document.querySelector(".choices .link"))') ? '.choices .link' : '#continue');
    }
    await page.type('run 7ms');
    while (!(await stored()).includes('run 7ms')) await wait(200);
    assert.equal(grade(), before);
    await fetch(`${lesson.teacher}results?lab=${lab}`);
    const attempts = (one) => Object.entries(one).filter(([key]) => key.includes(' lines')).map(([, typed]) => typed);
    const now = attempts(JSON.parse(readFileSync(join(folder, 'class/seats/01/.local/share/orrery/course.json'), 'utf8')));
    assert.ok(now.length >= attempts(record).length && now.some((typed) => typed.includes('run 7ms')));
  });
}
