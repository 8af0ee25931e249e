#!/usr/bin/env node
// Checks that the classroom's editors do not lose a student's code.
//   use: save_code.mjs CHROMIUM ORRERY [FOLDER FOR PICTURES]
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { Browser } from '../page/browser.mjs';
import { come, end, startClass, workAt } from './class_server.mjs';

const [chromium, orrery, pictures] = process.argv.slice(2);
const kPort = 18861;
const kFunction = { lab: 'voting', title: 'Leader election', button: 'Write the function here' };
const kProgram = { lab: 'it-answers', title: 'The node protocol', button: 'Write the program here' };
const kAllUploaded = '!Object.keys(localStorage).some((key) => key.startsWith("orrery-work"))';
const kRich = 'document.querySelector(".CodeMirror")?.CodeMirror';
const kCode = `${kRich}.getValue()`;
const kWarning = '[...document.querySelectorAll("#sheet [role=alert]")].map((one) => one.textContent).join("")';

class Student {
  constructor(exercise) {
    this.exercise = exercise;
    this.folder = mkdtempSync(join(tmpdir(), 'orrery-class-'));
  }

  // Starts a class for one test, and opens the exercise's editor in it.
  static async editing(context, exercise) {
    const student = new Student(exercise);
    await student.startServer();
    context.after(() => student.leave());
    student.seat = (await come(student.lesson.door, 'Student')).seat;
    student.page = await Browser.open(chromium, student.seat);
    await student.page.click('#ways button', 'All labs');
    await student.page.click('.lab', exercise.title);
    await student.openEditor();
    return student;
  }

  async startServer() {
    this.lesson = await startClass(orrery, this.folder, kPort);
  }

  async leave() {
    await this.page?.close();
    await end(this.lesson, 'SIGTERM');
    rmSync(this.folder, { recursive: true, force: true });
    assert.deepEqual(this.page?.faults, []);
  }

  async openEditor() {
    await this.page.click('.links button', 'text');
    await this.page.click('#sheet button', this.exercise.button);
    await this.page.until('Boolean(document.querySelector("#sheet .editor"))');
  }

  async type(text) {
    await this.page.ask(`${kRich}.focus()`);
    await this.page.driver.insert(text);
    await this.page.until(`${kCode}.includes(${JSON.stringify(text)})`);
  }

  // The file is in UTF-16, as Windows PowerShell writes it.
  upload(name, text) {
    return this.page.ask(`(() => { const chosen = new DataTransfer();
      const units = Uint16Array.from(${JSON.stringify(`\ufeff${text}`)}, (letter) => letter.charCodeAt(0));
      chosen.items.add(new File([units], ${JSON.stringify(name)}));
      Object.assign(document.querySelector('#sheet input[type=file]'), { files: chosen.files }).dispatchEvent(new Event('change')); })()`);
  }

  // Delays every save, as a slow network does, until the page's resumeSaves() is called.
  holdSaves() {
    return this.page.ask(`(() => { const { ask } = Class;
      const held = new Promise((resume) => { window.resumeSaves = resume; });
      Class.ask = async (name, ...more) => { if (name === 'sync') { window.isHeld = true; await held; } return ask(name, ...more); }; })()`);
  }

  // Returns what the server has once the browser has nothing left to upload.
  async saved() {
    await this.page.until(kAllUploaded);
    return workAt(this.seat, this.exercise === kProgram ? 'program' : 'function');
  }

  async look(name) {
    if (pictures) writeFileSync(join(pictures, `${name}.png`), await this.page.driver.shot());
  }
}

test('an edit during an upload is uploaded too', async (context) => {
  const student = await Student.editing(context, kFunction);
  await student.holdSaves();
  await student.type('firstEdit');
  await student.page.until('window.isHeld');
  await student.type('secondEdit');
  await student.page.ask('resumeSaves()');
  assert.match((await student.saved())[0].code, /secondEdit/);
});

for (const exercise of [kFunction, kProgram]) {
  test(`the editor of ${exercise.lab} reopens with the edits that are not saved yet`, async (context) => {
    const student = await Student.editing(context, exercise);
    await student.holdSaves();
    await student.type('latestEdit');
    await student.page.click('#sheet button', 'Close');
    await student.openEditor();
    assert.ok((await student.page.ask(kCode)).includes('latestEdit'));
  });
}

test('code written while the server is down is saved when it returns, even if the tab was closed', async (context) => {
  const student = await Student.editing(context, kFunction);
  await end(student.lesson, 'SIGKILL');
  await student.type('offlineEdit');
  await student.page.until(`${kWarning}.includes('not responding')`);
  await student.page.click('#sheet button', 'Check it');
  await student.page.until('/not checked. The classroom server is not responding/.test(at("sheet").textContent)');
  await student.look('server-down');
  await student.page.driver.replaceTab();
  await student.startServer();
  await student.page.go(student.seat);
  assert.match((await student.saved())[0].code, /offlineEdit/);
});

test('an upload just after an edit replaces the file on the server', async (context) => {
  const student = await Student.editing(context, kProgram);
  const large = 'print("größer als <b>")\n'.repeat(10_000);
  await student.type('replacedEdit');
  await student.page.ask('window.confirm = (question) => Boolean(window.asked = question); 0');
  await student.upload('node.py', large);
  await student.page.until(`${kCode}.startsWith('print')`);
  assert.ok((await student.saved())[0]['node.py'] === large);
  assert.equal(await student.page.ask('window.asked'), 'Replace node.py?');
});

test('a refused upload is explained and does not block later saves', async (context) => {
  const student = await Student.editing(context, kProgram);
  await student.type('earlierEdit');
  await student.upload('node (1).py', 'pass');
  await student.page.until(`${kWarning}.includes('not uploaded. node (1).py: a file name')`);
  await student.look('refused-upload');
  await student.upload('raft.zip', 'PK\0');
  await student.page.until(`${kWarning}.includes('raft.zip is not a text file')`);
  await student.type('laterEdit');
  const [files] = await student.saved();
  assert.match(files['node.py'], /earlierEdit/);
  assert.match(files['node.py'], /laterEdit/);
});

test('each language keeps its own program', async (context) => {
  const student = await Student.editing(context, kProgram);
  const choose = (language) => student.page.ask(`Object.assign(document.querySelector('#sheet select'), { value: '${language}' }).dispatchEvent(new Event('change'))`);
  await student.type('pythonEdit');
  await choose('javascript');
  await student.type('javascriptEdit');
  await choose('python');
  assert.ok((await student.page.ask(kCode)).includes('pythonEdit'));
  const [python, javascript] = await student.saved();
  assert.match(python['node.py'], /pythonEdit/);
  assert.deepEqual(Object.keys(javascript).sort(), ['node.js', 'start']);
});
