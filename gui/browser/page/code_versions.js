// Saves the code in an editor as the user types, follows newer work from other tabs and computers, and offers the choice between
// versions that were written independently, earlier versions and the starter code. No choice deletes anything.
/// <reference path="./globals.d.ts" />
/* global CodeHistory, make, Notice, WorkingCopy, WorkWarning */
/* exported CodeVersions */
'use strict';

const kSnapshotMillis = 5 * 60_000;
const kLargeDeletion = 80; // characters

class CodeVersions {
  /**
   * @param {WorkStore} work
   * @param {() => unknown} onSwitch Called when the editor must show another version.
   */
  constructor(work, onSwitch) {
    this.work = work;
    this.onSwitch = onSwitch;
    /** @type {WorkingCopy | null} */
    this.copy = null;
    /** @type {CodeHistory | null} */
    this.history = null;
    /** @type {unknown} */
    this.starter = null;
    this.snapshotAt = 0;
    this.hasFollowed = false;
    this.warning = new Notice(make('p', { id: 'code-warning', className: 'bad', role: 'alert' }));
    this.choice = new Notice(make('p', { id: 'code-versions', role: 'status' }));
    this.places = [this.warning.place, this.choice.place];
    this.menu = make('select', { id: 'earlier-versions', 'aria-label': 'Earlier versions' });
    work.addEventListener('arrived', () => this.follow());
    work.addEventListener('status', () => this.show());
  }

  /**
   * Returns the code, or else the starter code. Code that is open already stays at its version.
   * @param {Version['kind']} kind
   * @param {string} name
   * @param {unknown} starter
   */
  open(kind, name, starter) {
    if (this.copy?.kind !== kind || this.copy.name !== name) this.copy = new WorkingCopy(this.work, kind, name);
    Object.assign(this, { history: new CodeHistory(this.work, kind, name), starter, snapshotAt: 0, hasFollowed: false });
    this.show();
    return this.copy.value ?? structuredClone(starter);
  }

  /**
   * Keeps the code as it was before the first edit of a sitting, before a large deletion, and every few minutes.
   * @param {unknown} code
   */
  save(code) {
    const { copy } = this;
    if (!copy || copy.equals(code)) return;
    const before = copy.value;
    const isDeletion = before && JSON.stringify(before).length - JSON.stringify(code).length > kLargeDeletion;
    const isDue = Date.now() - this.snapshotAt > kSnapshotMillis;
    this.hasFollowed = false;
    if (isDue) this.snapshotAt = Date.now();
    // The code itself comes first, in case the storage has room for only one of them.
    copy.save(code);
    if (before && (isDeletion || isDue)) this.history?.keep(before, isDeletion ? 'before a deletion' : '');
  }

  /** @param {unknown} code It replaces the code in the editor, which becomes an earlier version. */
  restore(code) {
    const before = this.copy?.value;
    if (before) this.history?.keep(before, 'before another version was opened');
    this.copy?.save(code);
    this.onSwitch();
  }

  /** @param {Version} rival The code in the editor takes its place. */
  setAside(rival) {
    this.history?.keep(rival.value, 'from another tab or computer');
    this.copy?.supersede(rival);
  }

  follow() {
    const newer = this.copy?.newer;
    if (!newer) return;
    this.hasFollowed = true;
    this.switchTo(newer);
  }

  /** @param {Version} version */
  switchTo(version) {
    this.copy?.checkOut(version);
    this.snapshotAt = 0;
    this.onSwitch();
    this.show();
  }

  show() {
    this.warning.say(...WorkWarning.about(this.work));
    const rivals = this.copy?.rivals ?? [];
    /** @type {(version: Version) => NoticeButton[]} */
    const offers = (version) => {
      const which = version.time ? `the version of ${new Date(version.time).toLocaleString()}` : 'the earlier version';
      return [[`Open ${which}`, () => this.switchTo(version)], ['Move it to Earlier versions', () => this.setAside(version)]];
    };
    if (rivals.length) this.choice.say('This code was also changed in another tab or on another computer. Each version is kept.', ...rivals.flatMap(offers));
    else this.choice.say(this.hasFollowed ? 'The editor now shows your newer code from another tab or computer.' : '');
    this.showMenu();
  }

  showMenu() {
    const { menu } = this;
    const earlier = this.history?.all ?? [];
    const codes = [...earlier.map(({ value }) => value.code), this.starter];
    const labels = ['Earlier versions…', ...earlier.map(({ time, value }) => [new Date(time).toLocaleString(), value.note].filter(Boolean).join(', ')), 'Starter code'];
    // Replacing the options would close the open list.
    if (String(labels) !== String([...menu.options].map(({ text }) => text))) {
      menu.replaceChildren(...labels.map((label, i) => make('option', { selected: i === 0, disabled: i === 0 }, label)));
    }
    menu.onchange = () => {
      const code = codes[menu.selectedIndex - 1];
      menu.selectedIndex = 0;
      this.restore(code);
    };
  }
}
