// Keeps the student's record of each lab in the work store. A record is never replaced: the core combines it with what is there.
/// <reference path="./globals.d.ts" />
/* global Versions */
/* exported LabRecords */
'use strict';

class LabRecords {
  /**
   * @param {WorkStore} work
   * @param {CoreApi} core
   * @param {string} student The ID that a class has given them, or empty.
   */
  constructor(work, core, student) {
    this.work = work;
    this.core = core;
    this.student = student;
    this.writer = Versions.newId();
    /** @type {WeakMap<Version, boolean>} */
    this.isReadable = new WeakMap();
  }

  /**
   * A damaged version is left alone, so that it neither blocks the lab nor is lost.
   * @param {string} lab
   */
  async versionsOf(lab) {
    const all = this.work.current('record', lab);
    for (const one of all.filter((version) => !this.isReadable.has(version))) {
      this.isReadable.set(one, await this.core.ask('combine', { records: [one.value] }).then(() => true, () => false));
    }
    return all.filter((one) => this.isReadable.get(one));
  }

  /**
   * @param {string} lab
   * @param {Version[]} versions
   * @param {{own?: string, file?: string}} [more] Another record of this student's, or one from elsewhere.
   * @returns {Promise<{text: string, labs: string[], done?: boolean[], refused?: string}>}
   */
  combine(lab, versions, { own = '', file } = {}) {
    return this.core.ask('combine', { records: [...versions.map(({ value }) => value), own], file, lab, student: this.student });
  }

  /** @param {string} lab */
  async text(lab) {
    return (await this.combine(lab, await this.versionsOf(lab))).text;
  }

  /** The records of all labs that were begun, by name. */
  async all() {
    const labs = new Set(this.work.allOf('record').map(({ name }) => name));
    return Object.fromEntries(await Promise.all([...labs].map(async (lab) => [lab, await this.text(lab)])));
  }

  /**
   * Returns the lab's whole record, or an empty string if it has no attempt.
   * @param {string} lab
   * @param {string} added A JSON record.
   * @returns {Promise<string>}
   */
  async add(lab, added) {
    const parents = await this.versionsOf(lab);
    const { text: value, labs, done } = await this.combine(lab, parents, { own: added });
    if (!labs.length) return '';
    // Saving an equal record would make two tabs answer each other without end.
    if (parents.some((one) => one.value === value)) return value;
    // Another call has saved meanwhile, and this version does not have what that one added.
    if (this.work.current('record', lab).some((one) => !parents.includes(one) && this.isReadable.get(one) !== false)) return this.add(lab, value);
    const version = { ...Versions.successor({ kind: 'record', name: lab, writer: this.writer, value }, parents), done };
    this.isReadable.set(version, true);
    this.work.add(version);
    return value;
  }

  /**
   * Adds a file's attempts, unless they are another student's. Throws if the file is damaged.
   * @param {string} file
   * @returns {Promise<string>} The other student's ID, or an empty string.
   */
  async addFile(file) {
    /** @type {{text: string, student: string, labs: string[]}} */
    const { text, student, labs } = await this.core.ask('combine', { records: [], file });
    for (const lab of labs) {
      if ((await this.combine(lab, await this.versionsOf(lab), { file })).refused) return student;
    }
    for (const lab of labs) await this.add(lab, text);
    return '';
  }
}
