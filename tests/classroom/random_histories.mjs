#!/usr/bin/env node
// Plays random histories of tabs, computers, outages, reloads, old records, new links, freed seats, broadcasts and full storage
// against the web app's store, its core and a class server. No history may lose a student's points or code, or give them another's.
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

// Returns the record after this part was done in a lab that was opened from `record`.
function solve(record, part) {
  let { lab } = ask('lab', { do: 'open', lab: kLab, record, part });
  while (!lab.task) ({ lab } = ask('lab', lab.question && !('answered' in lab.question) ? { do: 'answer', words: '0' } : { do: 'on' }));
  ask('execute', { line: `put ${kParts[part]} 1` });
  const { text } = ask('lab', { do: 'record' }).lab;
  ask('lab', { do: 'leave' });
  return text;
}

function pointsOf(record) {
  ask('lab', { do: 'open', lab: kLab, record });
  const { points } = ask('lab', { do: 'grade' }).lab;
  ask('lab', { do: 'leave' });
  return points;
}

class History {
  // `lesson`: the class, or null.
  constructor(seed, lesson) {
    Object.assign(this, { seed, lesson, state: seed * 7919, name: `Student ${seed}`, link: '', tabs: [], log: [], isOut: false,
      solved: new Set(), edits: [], savedRecords: [], downloads: [], computers: [new Computer(), new Computer()] });
  }

  below(limit) {
    this.state = this.state * 48271 % 2147483647;
    return Math.floor(this.state / 7) % limit;
  }

  pick(all) {
    return all[this.below(all.length)];
  }

  get points() {
    return [...this.solved].reduce((sum, part) => sum + 2 ** (part + 1), 0);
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
    solve: async (tab, part = this.below(kParts.length)) => {
      tab.opened = solve(tab.opened, part);
      await tab.records.add(kLab, tab.opened);
      this.solved.add(part);
    },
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
    if (this.lesson) Object.assign(this, { link: (await come(this.lesson.door, this.name)).seat, seat: ++this.lesson.seats });
    const events = { ...this.events, ...this.lesson ? this.classEvents : {} };
    const names = [...Object.keys(events), 'solve', 'edit', 'edit', 'newTab'];
    await this.openTab(this.computers[0]);
    while (this.log.length < kEvents) {
      const [name, tab] = [this.pick(names), this.pick(this.tabs)];
      this.log.push(`${name} in tab ${this.tabs.indexOf(tab)}`);
      const before = tab.work.current('record', kLab).map(({ value }) => value).join();
      await events[name](tab);
      const after = tab.work.current('record', kLab).map(({ value }) => value).join();
      for (const key of kParts) assert(!before.includes(`put ${key}`) || after.includes(`put ${key}`), `the tab has lost the part with the key ${key}`);
    }
    await this.comeBack();
  }

  // The student opens their page on each computer. Without a class, they carry the files to the first one.
  async comeBack() {
    for (const tab of [...this.tabs]) this.closeTab(tab);
    for (const computer of this.computers) computer.isFull = false;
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
    const table = await (await fetch(`${lesson.teacher}results?lab=${kLab}`)).json();
    for (const one of histories) assert.equal(Number(table.find((row) => row[1] === one.name)[2]), one.points, `the teacher's page for ${one.name}`);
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
