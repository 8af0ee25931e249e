#!/usr/bin/env node
// A class of five in real browsers: one does a part of a lab, one writes a function, one copies, one loses the link, one is
// brought to the teacher's state; then the server is killed, and all is as it was.
//   use: five_students.mjs CHROMIUM ORRERY [FOLDER FOR PICTURES]
//   ORRERY_WITHOUT_CLANG=1: the server cannot compile for browsers, so it must grade a function without offering a replay.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Browser } from '../page/browser.mjs';
import { come, end, startClass, workAt } from './class_server.mjs';

const [chromium, orrery, pictures] = process.argv.slice(2);
const kPort = 18860;
const labs = resolve(fileURLToPath(import.meta.url), '../../../labs');
const folder = mkdtempSync(join(tmpdir(), 'orrery-class-'));
if (pictures) mkdirSync(pictures, { recursive: true });

async function look(page, name) {
  if (!pictures) return;
  const { data } = await page.driver.send('Page.captureScreenshot');
  writeFileSync(join(pictures, `${name}.png`), Buffer.from(data, 'base64'));
}

const post = async (address, body = '') => (await fetch(address, { method: 'POST', body })).json();
const tiles = async (teacher) => (await (await fetch(`${teacher}news`)).json()).students;

async function until(what, holds) {
  for (const last = Date.now() + 120_000; !await holds();) {
    assert.ok(Date.now() < last, `it never came to that: ${what}`);
    await new Promise((done) => { setTimeout(done, 300); });
  }
  console.log(`ok: ${what}`);
}

async function doPartOne(page) {
  await page.click('#ways button', 'first lab');
  await page.clickUntil('Boolean(document.querySelector(".choices"))', '#continue');
  await page.click('.choices button', 'revision 2');
  await page.clickUntil('Boolean(document.querySelector(".task"))', '#continue');
  for (const line of ['put hello world1', 'settle']) await page.type(line);
  await page.until('Boolean(document.querySelector(".task.done"))');
}

async function writeFunction(page, code) {
  await page.click('#ways button', 'All labs');
  await page.click('.lab', 'Leader election');
  await page.click('.links button', 'text');
  await page.click('#sheet button', 'Write the function here');
  await page.until('Boolean(document.querySelector("#sheet .editor"))');
  await page.ask(`document.querySelector('.CodeMirror').CodeMirror.setValue(${JSON.stringify(code)})`);
  await page.click('#sheet button', 'Check it');
  await page.until('/points|pre/.test(document.querySelector("#sheet [role=status]").innerHTML)');
  return page.text('#sheet [role=status]');
}

const told = (page) => page.text('#told');

async function replayLostPoint(coder) {
  const see = '[...document.querySelectorAll("#sheet button")].find((one) => /^Replay the failure/.test(one.textContent))';
  const [, steps] = (await coder.ask(`${see}.textContent`)).match(/(\d+) step/);
  await coder.click('#sheet button', 'Replay the failure');
  await coder.until('/This cluster runs your function/.test(document.querySelector("#visit-bar")?.textContent)');
  await coder.settle();
  await look(coder, '5-before-it-fails');
  const said = [];
  for (let i = 0; i < Number(steps); ++i) {
    await coder.click('#step');
    said.push(await told(coder));
  }
  await look(coder, '6-failed');
  console.log(said.join('\n'));
  assert.match(said.at(-1), /votes? for|voted/);
  await coder.click('#visit-bar button', 'Back to your code');
  await coder.until('Boolean(document.querySelector("#sheet .editor"))');
  console.log('ok: a lost point plays to its end with the function in the cluster');
}

let lesson = await startClass(orrery, folder, kPort);
const { door, teacher } = lesson;
const open = [];
const visit = async (address) => {
  const page = await Browser.open(chromium, address);
  open.push(page);
  return page;
};

try {
  // Anna, and Carla, who does the same after her.
  const anna = await come(door, 'Anna <b>');
  const page = await visit(anna.seat);
  await doPartOne(page);
  const before = await told(page);
  await look(page, '1-anna');
  await until('the teacher sees that part 1 is done', async () => (await tiles(teacher))[0].done[0] === true);
  const carla = await come(door, 'Carla');
  const copy = await visit(carla.seat);
  await doPartOne(copy);
  await until('and that of who copies', async () => (await tiles(teacher)).every(({ done }) => done[0]));

  // Who has lost the link can't take another's name, and gets the same link again.
  assert.equal((await come(door, 'anna <B>')).status, 409);
  const { link } = await post(`${teacher}1/link`, 'same');
  assert.equal(new URL(`../../${link}`, teacher).href, anna.seat);
  await page.go(anna.seat);
  await page.until('!document.querySelector("#run").hidden');
  await page.settle();
  assert.equal(await told(page), before);
  assert.ok(await page.ask('Boolean(document.querySelector(".task.done"))'));
  console.log('ok: a link leads back to the same step');

  // The server is killed while she works; she goes on.
  await end(lesson, 'SIGKILL');
  await page.type('put hello world2');
  await page.type('settle');
  const after = await told(page);
  lesson = await startClass(orrery, folder, kPort);
  assert.equal(lesson.teacher, teacher);
  const lines = () => readFileSync(join(folder, 'seats/01/run.jsonl'), 'utf8');
  await until('what was done without a server is there', () => lines().endsWith('"put hello world2"\n"settle"\n'));

  // The teacher looks, and disturbs nobody.
  const desk = await visit(`${teacher}1/`);
  await desk.until('!document.querySelector("#run").hidden');
  await desk.settle();
  assert.equal(await told(desk), after);
  await look(desk, '2-looking');
  await page.type('put hello world3');
  await desk.until(`document.querySelector('#told').textContent === ${JSON.stringify(await told(page))}`);
  console.log('ok: the teacher sees the next step, too');

  // Everybody is brought to the teacher's cluster, and goes back.
  await desk.go(`${teacher}0/`);
  assert.equal((await fetch(`${teacher}gather`, { method: 'POST' })).status, 503);
  await desk.explore();
  await desk.type('crash n1');
  await until('the class knows where the teacher is', async () => (await (await fetch(`${teacher}news`)).json()).own === 'a cluster');
  // The page uploads its lines after a short delay, and the students get what the server has.
  await until('and has the crash', async () => readFileSync(join(folder, 'seats/00/run.jsonl'), 'utf8').includes('crash n1'));
  await post(`${teacher}gather`);
  await page.until('/teacher\'s run/.test(document.querySelector("#visit-bar")?.textContent)');
  await page.until(`document.querySelector('#told').textContent === ${JSON.stringify(await told(desk))}`);
  await page.settle();
  await look(page, '3-gathered');
  await page.click('#visit-bar button', 'Back to mine');
  await page.until('Boolean(document.querySelector(".task"))');
  console.log('ok: everyone was at the teacher\'s state, and is back');

  // The server follows a switch to a run that was opened earlier.
  const crashed = await told(desk);
  await desk.click('#file-menu');
  await desk.click('#menu button', 'Empty cluster');
  await desk.click('#name');
  await desk.click('#menu button', 'edited');
  assert.equal(await told(desk), crashed);
  await desk.type('restart n1');
  const restarted = [await told(desk), await desk.text('#where')];
  await until('the class has the earlier run again', async () => readFileSync(join(folder, 'seats/00/run.jsonl'), 'utf8').includes('restart n1'));
  await until('and its draft', async () => (await workAt(`${teacher}0/`, 'draft')).some(({ text }) => text.includes('restart n1')));
  await desk.go(`${teacher}0/`);
  await desk.settle();
  assert.deepEqual([await told(desk), await desk.text('#where')], restarted);

  // Ben writes a function.
  const ben = await come(door, 'Ben');
  const coder = await visit(ben.seat);
  const forgets = readFileSync(join(labs, '03-voting/key/wrong/vote-forgets.cc'), 'utf8');
  assert.match(await writeFunction(coder, forgets), /^7 of 8 points.*at most one candidate per term/);
  await look(coder, '4-function');
  if (process.env.ORRERY_WITHOUT_CLANG) assert.doesNotMatch(await coder.text('#sheet [role=status]'), /Replay the failure/);
  else await replayLostPoint(coder);

  // What it was worth; and who is alike.
  const [head, ...rows] = await (await fetch(`${teacher}results`)).json();
  console.log(head, rows);
  assert.equal(rows[0][1], 'Anna <b>');
  assert.equal(rows[0][2], '2');
  const handed = join(folder, 'handed');
  mkdirSync(handed);
  for (const [seat, name] of [['01', 'anna'], ['02', 'carla']]) {
    writeFileSync(join(handed, `${name}.json`), readFileSync(join(folder, `seats/${seat}/.local/share/orrery/course.json`)));
  }
  console.log(execFileSync(orrery, ['grade', '1', '--class', handed], { encoding: 'utf8' }));
  for (const one of open) assert.deepEqual(one.faults, []);
} finally {
  const began = Date.now();
  await end(lesson, 'SIGTERM');
  console.log(`the class ended in ${((Date.now() - began) / 1000).toFixed(1)} s`);
  await Promise.all(open.map((one) => one.close()));
  rmSync(folder, { recursive: true, force: true });
}
