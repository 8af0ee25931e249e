// Offers a student the work that this browser has from outside the class. It has no owner, and the browser may be shared, so it
// moves into the seat only if the student claims it.
/// <reference path="./globals.d.ts" />
/* global at, EarlierWork, KeptJournal, make, Notice, openSheet, Versions, WorkStore */
/* exported UnownedWork */
'use strict';

class UnownedWork {
  /** @param {PageApi} page */
  constructor(page) {
    this.page = page;
    this.local = new WorkStore('local');
    this.notice = Notice.abovePage('unowned-bar');
  }

  async begin() {
    await this.local.open(new KeptJournal('orrery-work'));
    EarlierWork.load(this.local);
    this.show();
  }

  get offered() {
    const declined = this.page.work.noted('not mine') ?? [];
    return /** @type {Version['kind'][]} */ (['record', 'function', 'program', 'draft']).flatMap((kind) => this.local.allOf(kind))
      .filter((one) => !declined.includes(Versions.keyOf(one)));
  }

  show() {
    this.notice.say(this.offered.length ? 'This browser has work that was done outside the class. It counts only if you add it to your page.' : '',
      ['Show the work', () => this.list()]);
  }

  async list() {
    /** @type {{labs: {name: string, number: number, title: string}[]}} */
    const { labs } = await this.page.run.core.ask('labs');
    /** @type {(version: Version) => string} */
    const describe = ({ kind, name, value, time }) => {
      const lab = labs.find((one) => one.name === name);
      /** @type {Record<string, string>} */
      const what = { record: `Answers to ${lab ? `lab ${lab.number}, ${lab.title}` : name}`, function: value.file, program: `A Raft program in ${name}`, draft: `The run ${value.name}` };
      return `${what[kind]}, ${time ? `last changed ${new Date(time).toLocaleString()}` : 'of unknown date'}`;
    };
    /** @type {(version: Version) => HTMLElement} */
    const row = (version) => {
      const result = make('span', { role: 'status' });
      /** @type {(label: string, act: () => string | Promise<string>) => HTMLElement} */
      const button = (label, act) => make('button', { type: 'button', onclick: async () => {
        result.replaceChildren(await act());
        this.show();
      } }, label);
      result.append(button('It is mine: add it', () => this.claim(version)), ' ', button('Not mine', () => this.decline(version)));
      return make('section', {}, make('p', {}, describe(version)), result);
    };
    openSheet('Work from outside the class', make('p', {}, 'Somebody else may have used this browser. Add only what you have done yourself.'), ...this.offered.map(row));
  }

  /** @param {Version} version */
  async claim(version) {
    const { work, records, run, guide } = this.page;
    if (version.kind === 'record') {
      const other = await run.wait(records.addFile(version.value));
      if (other === null) return 'It was not added.';
      if (other) return `It was not added, because it is the work of ${other}.`;
      // An open lab takes in what arrives.
      work.announce('arrived', version);
    } else work.add(version);
    if (work.unsafe.length === 0) this.local.delete(version);
    else this.decline(version);
    if (!guide.lab && at('run').hidden) await this.page.showStart();
    return 'Added to your page.';
  }

  /** @param {Version} version It stays in the browser for its author. */
  decline(version) {
    const { work } = this.page;
    work.note('not mine', [...work.noted('not mine') ?? [], Versions.keyOf(version)]);
    return 'You will not be asked about it again.';
  }
}
