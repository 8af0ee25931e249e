#!/usr/bin/env node
// Plays random histories of tabs, computers, outages, reloads, old records, new links, freed seats, broadcasts and full storage
// against the web app's store, its core and a class server. No history may lose a student's points or code, or give them another's.
// The student's page, Results, the exports and `orrery grade` must give the same points, and never fewer than before.
//   use: random_histories.mjs SITE ORRERY [COUNT [FIRST SEED]]
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { startCore } from '../page/core.mjs';
import { come, end, startClass } from './class_server.mjs';
import { Computer, Tab } from './model_browser.mjs';

const [site, program, count = 30, firstSeed = 1] = process.argv.slice(2);
const kLab = 'keys';
const kParts = [...'abc'];
const kEvents = 24;
const folder = mkdtempSync(join(tmpdir(), 'orrery-histories-'));
const ask = await startCore(site);
const post = async (address, body = '') => (await fetch(address, { method: 'POST', body })).json();

// Visits a part in a lab that was opened from `record`. Returns the new record, and whether the lab took the answer.
function visit(record, part, answer, solves) {
  let { lab } = ask('lab', { do: 'open', lab: kLab, record, part });
  while (!lab.question && !lab.task) ({ lab } = ask('lab', { do: 'on' }));
  const isAsked = Boolean(lab.question) && !('answered' in lab.question);
  if (isAsked) ({ lab } = ask('lab', { do: 'answer', words: answer }));
  while (solves && !lab.task) ({ lab } = ask('lab', { do: 'on' }));
  if (solves) ask('execute', { line: `put ${kParts[part]} 1` });
  const { text } = ask('lab', { do: 'record' }).lab;
  ask('lab', { do: 'leave' });
  return { text, isAsked };
}

const solve = (record, part) => visit(record, part, '0', true).text;

// The terminal records a hint before the question, so a first answer need not be in the first attempt.
function withIdleAttempt(record, part) {
  const idle = `# Lab: ${kLab}\n# Part ${part + 1}\n# Worlds:\nhint\n`;
  return ask('combine', { records: [record, idle], lab: kLab }).text;
}

const knownPoints = new Map();

function pointsOf(record) {
  const unnamed = record.replaceAll(/"[^"]*@[^"]*"/g, '');
  if (!knownPoints.has(unnamed)) {
    ask('lab', { do: 'open', lab: kLab, record });
    knownPoints.set(unnamed, ask('lab', { do: 'grade' }).lab.points);
    ask('lab', { do: 'leave' });
  }
  return knownPoints.get(unnamed);
}

const orders = (all) => (all.length < 2 ? [all] : all.flatMap((one, i) => orders(all.toSpliced(i, 1)).map((rest) => [one, ...rest])));
const resultsOf = async (lesson) => (await fetch(`${lesson.teacher}results?lab=${kLab}`)).json();

class History {
  // `lesson`: the class, or null.
  constructor(seed, lesson) {
    Object.assign(this, { seed, lesson, state: seed * 7919, name: `Student ${seed}`, link: '', tabs: [], log: [], isOut: false,
      solved: new Set(), answered: new Set(), states: [], earned: new Map(), results: 0, edits: [], savedRecords: [], downloads: [], computers: [new Computer(), new Computer()] });
  }

  below(limit) {
    this.state = this.state * 48271 % 2147483647;
    return Math.floor(this.state / 7) % limit;
  }

  pick(all) {
    return all[this.below(all.length)];
  }

  get points() {
    return [...this.solved].reduce((sum, part) => sum + 2 ** (part + 1) - 1, this.answered.size);
  }

  get id() {
    return `s${this.seed}@example.org`;
  }

  // Half of the answers are wrong. One earns its point unless the tab has seen an earlier one.
  async work(tab, solves) {
    const [part, answer] = [this.below(kParts.length), this.pick(['0', '5'])];
    const knowsAnswer = Object.entries(JSON.parse(tab.opened)).some(([key, lines]) => key.startsWith(`${kLab} ${part + 1} lines`) && lines.includes('answer'));
    const { text, isAsked } = visit(tab.opened, part, answer, solves);
    assert.equal(isAsked, !knowsAnswer, 'a question is asked only once');
    if (isAsked && answer === '0') this.answered.add(part);
    if (solves) this.solved.add(part);
    this.states.push(tab.opened = text);
    await tab.records.add(kLab, text);
  }

  async openTab(computer) {
    const tab = await Tab.open(computer, this.link, ask);
    // The record from which the tab's lab runs, however old it becomes.
    tab.opened = await tab.records.text(kLab);
    tab.program = new tab.scripts.WorkingCopy(tab.work, 'program', 'python');
    this.tabs.push(tab);
    return tab;
  }

  // The student takes the downloads that the page offers for work that it could not store.
  closeTab(tab) {
    this.downloads.push(...tab.work.unsafe);
    this.tabs.splice(this.tabs.indexOf(tab), 1);
    tab.close();
  }

  async changeLink(how, body) {
    const { link } = await post(`${this.lesson.teacher}${this.seat}/${how}`, body);
    this.link = new URL(`../../${link}`, this.lesson.teacher).href;
  }

  // Does every part on the student's computer, as someone else.
  async workAs(link, computer) {
    const other = await Tab.open(computer, link, ask);
    let record = await other.records.text(kLab);
    if (!record.includes('put c')) for (const part of kParts.keys()) record = await other.records.add(kLab, solve(record, part));
    const copy = new other.scripts.WorkingCopy(other.work, 'program', 'python');
    copy.save({ 'node.py': `someone else ${this.seed} ${this.log.length}` });
    other.close();
    return [other, record];
  }

  events = {
    solve: (tab) => this.work(tab, true),
    answer: (tab) => this.work(tab, false),
    lookAround: (tab) => { tab.opened = withIdleAttempt(tab.opened, this.below(kParts.length)); },
    edit: (tab) => {
      this.edits.push(`<edit ${this.edits.length}>`);
      tab.program.save({ 'node.py': (tab.program.value?.['node.py'] ?? '') + this.edits.at(-1) });
    },
    hear: (tab) => {
      tab.deliver();
      if (tab.program.newer) tab.program.checkOut(tab.program.newer);
    },
    newTab: () => this.isOut || this.openTab(this.pick(this.computers)),
    reload: (tab) => this.isOut || (this.closeTab(tab), this.openTab(tab.computer)),
    close: (tab) => this.tabs.length > 1 && this.closeTab(tab),
    fill: ({ computer }) => { computer.isFull = !computer.isFull; },
    saveRecord: async (tab) => this.savedRecords.push(await tab.records.text(kLab)),
    openOldRecord: async (tab) => {
      if (this.savedRecords.length) assert.equal(await tab.records.addFile(this.pick(this.savedRecords)), '');
      tab.opened = await tab.records.text(kLab);
    },
  };

  classEvents = {
    sync: (tab) => tab.sync(this.isOut ? 'request' : this.pick(['', '', 'answer'])),
    syncAll: async () => { for (const tab of this.tabs) await this.classEvents.sync(tab); },
    results: async () => {
      const points = Number((await resultsOf(this.lesson)).find((row) => row[1] === this.name)[2]);
      assert(points >= this.results, `Results has gone from ${this.results} to ${points} points`);
      this.results = points;
    },
    outage: () => { this.isOut = !this.isOut; },
    newLink: () => this.changeLink('link', 'new'),
    freeSeat: async () => {
      await post(`${this.lesson.teacher}${this.seat}/free`);
      await this.changeLink('again');
    },
    classmate: async (tab) => {
      const [other, record] = await this.workAs(this.lesson.classmate, tab.computer);
      await other.sync(this.pick(['', 'request']));
      assert.notEqual(await tab.records.addFile(record), '', "a classmate's record is not added");
    },
    broadcast: async (tab) => {
      const [teacher, record] = await this.workAs(`${this.lesson.teacher}0/`, tab.computer);
      const lines = [{ ask: 'lab', do: 'open', lab: kLab, record }];
      await teacher.sync('', { chapter: `${this.seed}-${this.log.length}`, from: 0, lines, offered: { run: 'a run' }, shown: { lab: kLab, part: 1 } });
      await post(`${this.lesson.teacher}gather`);
      await this.classEvents.sync(tab);
    },
  };

  async play() {
    if (this.lesson) Object.assign(this, { link: (await come(this.lesson.door, this.name, this.id)).seat, seat: ++this.lesson.seats });
    const events = { ...this.events, ...this.lesson ? this.classEvents : {} };
    const names = [...Object.keys(events), 'solve', 'answer', 'answer', 'edit', 'edit', 'newTab'];
    await this.openTab(this.computers[0]);
    while (this.log.length < kEvents) {
      const [name, tab] = [this.pick(names), this.pick(this.tabs)];
      this.log.push(`${name} in tab ${this.tabs.indexOf(tab)}`);
      const before = tab.work.current('record', kLab).map(({ value }) => value).join();
      await events[name](tab);
      const after = tab.work.current('record', kLab).map(({ value }) => value).join();
      for (const key of kParts) assert(!before.includes(`put ${key}`) || after.includes(`put ${key}`), `the tab has lost the part with the key ${key}`);
      if (after === before) continue;
      const points = pointsOf(await tab.records.text(kLab));
      assert(points >= (this.earned.get(tab) ?? 0), `the tab has gone from ${this.earned.get(tab)} to ${points} points`);
      this.earned.set(tab, points);
    }
    await this.comeBack();
    const combined = orders(this.states.slice(-4)).map((order) => order.reduce((all, one) => ask('combine', { records: [all, one] }).text, ''));
    assert.equal(new Set(combined).size, 1, 'the order of arrival matters');
  }

  // The student opens their page on each computer. Without a class, they carry the files to the first one.
  async comeBack() {
    for (const tab of [...this.tabs]) this.closeTab(tab);
    for (const computer of this.computers) computer.isFull = false;
    if (this.below(2)) this.computers.reverse();
    const away = await this.openTab(this.computers[1]);
    await away.sync();
    const home = await this.openTab(this.computers[0]);
    const files = [...this.downloads, ...this.lesson ? [] : away.work.versions.all];
    for (const { value } of files.filter(({ kind }) => kind === 'record')) assert.equal(await home.records.addFile(value), '');
    await home.sync();
    const last = await this.openTab(this.lesson ? new Computer() : this.computers[0]);
    this.record = await last.records.text(kLab);
    assert.equal(pointsOf(this.record), this.points, "the page's points");
    const code = [...last.work.allOf('program'), ...files.filter(({ kind }) => kind === 'program')].map(({ value }) => value['node.py']).join();
    for (const edit of this.edits) assert(code.includes(edit), `${edit} is lost`);
    assert.doesNotMatch(code, /someone else/);
    assert(this.points >= this.results);
    if (this.lesson) assert.deepEqual(home.work.unsent, []);
  }
}

function checkGrades(histories, submissions) {
  execFileSync(resolve(program), ['grade', kLab, '--class', submissions, '--csv', 'grades.csv'], { cwd: folder, maxBuffer: 1 << 30 });
  const table = readFileSync(join(folder, 'grades.csv'), 'utf8');
  for (const { name, points } of histories) {
    assert.equal(Number(table.match(new RegExp(`^"${name}(?:\\.json)?","[^"]*",(\\d+),`, 'm'))?.[1]), points, `orrery grade's points for ${name}`);
  }
}

async function playAll(seeds, lesson) {
  const histories = seeds.map((seed) => new History(seed, lesson));
  for (const one of histories) {
    await one.play().catch((error) => { throw new Error(`seed ${one.seed}: ${one.log.join(', ')}`, { cause: error }); });
    // Half of the records are written by the server, and the others by the export.
    if (lesson && one === histories[histories.length >> 1]) await fetch(`${lesson.teacher}results?lab=${kLab}`);
  }
  return histories;
}

async function withoutServer(seeds) {
  const histories = await playAll(seeds, null);
  mkdirSync(join(folder, 'handed'));
  for (const { name, record } of histories) writeFileSync(join(folder, 'handed', `${name}.json`), record);
  checkGrades(histories.filter(({ points }) => points), 'handed');
}

async function inClass(seeds, name) {
  const start = () => startClass(resolve(program), name, 0, { cwd: folder, flags: ['--site', resolve(site), '--students', '9000', name === 'graded' ? '--graded' : '--no-graded'] });
  let lesson = await start();
  try {
    Object.assign(lesson, { classmate: (await come(lesson.door, 'Classmate')).seat, seats: 1 });
    const histories = await playAll(seeds, lesson);
    await end(lesson, 'SIGKILL');
    checkGrades(histories, name);
    lesson = await start();
    const table = await resultsOf(lesson);
    for (const one of histories) assert.equal(Number(table.find((row) => row[1] === one.name)[2]), one.points, `the teacher's page for ${one.name}`);
    for (const [way, column] of [['moodle', 2], ['canvas', 5]]) {
      const { file } = await post(`${lesson.teacher}back/${way}?lab=${kLab}`);
      const rows = (await (await fetch(lesson.teacher + file)).text()).split('\r\n');
      for (const one of histories) assert.equal(Number(rows.find((row) => row.includes(`"${one.id}"`))?.split(',')[column]), one.points, `${way} for ${one.name}`);
    }
  } finally {
    await end(lesson, 'SIGTERM');
  }
}

try {
  cpSync(new URL('short_lab', import.meta.url), join(folder, `labs/91-${kLab}`), { recursive: true });
  const paths = ['lab.md', 'scenario.crank'].map((name) => `labs/91-${kLab}/${name}`);
  ask('keep', { files: Object.fromEntries(paths.map((path) => [path, readFileSync(join(folder, path), 'utf8')])) });
  const seeds = Array.from({ length: Number(count) }, (_, i) => Number(firstSeed) + i);
  const [alone, ungraded, graded] = [0, 1, 2].map((rest) => seeds.filter((seed) => seed % 3 === rest));
  if (alone.length) await withoutServer(alone);
  if (ungraded.length) await inClass(ungraded, 'ungraded');
  if (graded.length) await inClass(graded, 'graded');
  console.log(`${seeds.length} histories kept all points and all code: ${alone.length} without a server, ${ungraded.length} ungraded, ${graded.length} graded.`);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
