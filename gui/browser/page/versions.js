// A set of versions of a user's work. Adding the same versions in any order, and any number of times, gives the same set.
// A version replaces only those that it was made from, so two that were made independently both stay.
// The class server applies the same rule (gui/classroom/versions.py).
/* exported Versions */
'use strict';

/**
 * @typedef {object} Version
 * @property {'record' | 'draft' | 'program' | 'function' | 'earlier' | 'lab' | 'note'} kind
 * @property {string} name Which one of that kind, such as the lab or the language.
 * @property {string} writer Each writer's versions are made from one another.
 * @property {Record<string, number>} clock For each writer, the last of its versions that went into this one.
 * @property {number} time
 * @property {any} value Null if the user has deleted the work.
 * @property {boolean[]} [done] Of a record: the lab's parts that are done in it, for the teacher's page.
 */

class Versions {
  /** @type {Map<string, Version[]>} */
  bySubject = new Map();

  static newId() {
    return Array.from(crypto.getRandomValues(new Uint32Array(2)), (one) => one.toString(36)).join('');
  }

  /** @param {Version} version */
  static idOf({ writer, clock }) {
    return `${writer}.${clock[writer]}`;
  }

  /** @param {Version} version */
  static keyOf(version) {
    return `${version.kind} ${Versions.idOf(version)} ${version.name}`;
  }

  /**
   * Whether the version is the one with this ID, or was made from it.
   * @param {Version} version
   * @param {string} id
   */
  static includes({ clock }, id) {
    const [writer, count] = id.split('.');
    return clock[writer] >= Number(count);
  }

  /**
   * @param {Pick<Version, 'kind' | 'name' | 'writer' | 'value'>} made
   * @param {Version[]} parents
   * @returns {Version}
   */
  static successor(made, parents) {
    /** @type {Record<string, number>} */
    const clock = {};
    for (const [writer, count] of parents.flatMap((one) => Object.entries(one.clock))) clock[writer] = Math.max(clock[writer] ?? 0, count);
    clock[made.writer] = (clock[made.writer] ?? 0) + 1;
    return { ...made, clock, time: Date.now() };
  }

  get all() {
    return [...this.bySubject.values()].flat();
  }

  /**
   * The newest first, deletions included.
   * @param {string} kind
   * @param {string} name
   */
  of(kind, name) {
    return this.bySubject.get(`${kind} ${name}`) ?? [];
  }

  /**
   * Returns the member of the set that is this version or was made from it.
   * @param {Version} version
   */
  heirOf(version) {
    return this.of(version.kind, version.name).find((one) => Versions.includes(one, Versions.idOf(version)));
  }

  /**
   * Returns false if the version adds nothing.
   * @param {Version} version
   */
  add(version) {
    if (this.heirOf(version)) return false;
    const others = this.of(version.kind, version.name).filter((one) => !Versions.includes(version, Versions.idOf(one)));
    const newestFirst = [version, ...others].sort((a, b) => b.time - a.time || (a.writer < b.writer ? -1 : 1));
    this.bySubject.set(`${version.kind} ${version.name}`, newestFirst);
    return true;
  }
}
