// Keeps in the browser what the class server has not confirmed, so that the tab may close while the server is down.
/// <reference path="./globals.d.ts" />
/* global Kept */
/* exported UnsentWork */
'use strict';

/** @typedef {Record<string, {link: string, work: object}>} UnsentByTab */

class UnsentWork {
  /** @param {string} link The student's own address. Students who share a browser must not get each other's work. */
  constructor(link) {
    this.link = link;
    this.tab = `${Date.now().toString(36)}-${Math.random().toString(36).slice(2, 10)}`;
    /** False while there is unsent work that the browser could not store. */
    this.isSafe = true;
  }

  /** @returns {UnsentByTab} */
  static all() {
    return Kept.get('unsent', {});
  }

  /**
   * @param {string} tab
   * @param {UnsentByTab[string] | undefined} entry
   */
  static store(tab, entry) {
    const all = UnsentWork.all();
    return JSON.stringify(all[tab]) === JSON.stringify(entry) || Kept.set('unsent', { ...all, [tab]: entry });
  }

  /** @param {object | null} work Null once the server has everything. */
  keep(work) {
    this.isSafe = UnsentWork.store(this.tab, work ? { link: this.link, work } : undefined) || !work;
  }

  /**
   * Uploads what earlier tabs have left, oldest first. Work that the server does not take stays for the next visit.
   * @param {(work: object) => Promise<unknown>} send
   * @returns {Promise<string>} Why some of it was not taken, or an empty string.
   */
  async upload(send) {
    let failure = '';
    for (const [tab, { link, work }] of Object.entries(UnsentWork.all())) {
      if (link !== this.link) continue;
      await send(work).then(() => UnsentWork.store(tab, undefined), (error) => { failure = error.message; });
    }
    return failure;
  }
}
