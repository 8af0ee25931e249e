// Keeps earlier versions of one piece of code in the work store: the last few, and the best of each lab.
/// <reference path="./globals.d.ts" />
/* global Versions */
/* exported CodeHistory */
'use strict';

const kEarlierVersions = 12;

class CodeHistory {
  /**
   * @param {WorkStore} work
   * @param {Version['kind']} kind
   * @param {string} name
   */
  constructor(work, kind, name) {
    this.work = work;
    this.prefix = `${kind} ${name} `;
  }

  /** The newest first. Each value has `code`, `note` and perhaps `points`. */
  get all() {
    return this.work.allOf('earlier').filter(({ name }) => name.startsWith(this.prefix));
  }

  /**
   * Replaces the oldest version if there is no room.
   * @param {unknown} code
   * @param {string} [note] Why it was kept.
   */
  keep(code, note = '') {
    if (this.all.some(({ value }) => JSON.stringify(value.code) === JSON.stringify(code))) return;
    const timeOf = (/** @type {string} */ slot) => this.work.current('earlier', this.prefix + slot)[0]?.time ?? -1;
    const [oldest] = Array.from({ length: kEarlierVersions }, (_, i) => String(i)).sort((a, b) => timeOf(a) - timeOf(b));
    this.put(oldest, { code, note });
  }

  /**
   * @param {unknown} code
   * @param {number} lab
   * @param {{points: number, of: number}} grade
   */
  keepIfBest(code, lab, { points, of }) {
    const slot = `best ${lab}`;
    if (this.work.current('earlier', this.prefix + slot).some(({ value }) => value.points >= points)) return;
    this.put(slot, { code, points, note: `${points} of ${of} points in lab ${lab}` });
  }

  /**
   * @param {string} slot
   * @param {object} value
   */
  put(slot, value) {
    const name = this.prefix + slot;
    const replaced = this.work.versions.of('earlier', name);
    this.work.add(Versions.successor({ kind: 'earlier', name, writer: Versions.newId(), value: structuredClone(value) }, replaced));
  }
}
