// Saves the code in an editor as the user types, follows newer work from other tabs and computers, and offers the choice between
// versions that were written independently.
/// <reference path="./globals.d.ts" />
/* global make, Notice, WorkingCopy, WorkWarning */
/* exported CodeVersions */
'use strict';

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
    this.hasFollowed = false;
    this.warning = new Notice(make('p', { id: 'code-warning', className: 'bad', role: 'alert' }));
    this.choice = new Notice(make('p', { id: 'code-versions', role: 'status' }));
    this.places = [this.warning.place, this.choice.place];
    work.addEventListener('arrived', () => this.follow());
    work.addEventListener('status', () => this.show());
  }

  /**
   * Returns the code, or undefined if there is none yet. Code that is open already stays at its version.
   * @param {Version['kind']} kind
   * @param {string} name
   */
  open(kind, name) {
    if (this.copy?.kind !== kind || this.copy.name !== name) this.copy = new WorkingCopy(this.work, kind, name);
    this.hasFollowed = false;
    this.show();
    return this.copy.value;
  }

  /** @param {unknown} code */
  save(code) {
    if (this.copy?.equals(code)) return;
    this.hasFollowed = false;
    this.copy?.save(code);
  }

  follow() {
    const newer = this.copy?.newer;
    if (!newer) return;
    this.switchTo(newer);
    this.hasFollowed = true;
  }

  /** @param {Version} version */
  switchTo(version) {
    this.copy?.checkOut(version);
    this.onSwitch();
    this.show();
  }

  show() {
    this.warning.say(...WorkWarning.about(this.work));
    const rivals = this.copy?.rivals ?? [];
    /** @type {(version: Version) => NoticeButton[]} */
    const offers = (version) => {
      const which = version.time ? `the version of ${new Date(version.time).toLocaleString()}` : 'the earlier version';
      return [[`Open ${which}`, () => this.switchTo(version)],
        ['Delete it', () => confirm(`Delete ${which}? The code in the editor stays.`) && this.work.delete(version)]];
    };
    if (rivals.length) this.choice.say('This code was also changed in another tab or on another computer. Each version is kept.', ...rivals.flatMap(offers));
    else this.choice.say(this.hasFollowed ? 'The editor now shows your newer code from another tab or computer.' : '');
  }
}
