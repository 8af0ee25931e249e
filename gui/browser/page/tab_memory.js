// What one tab remembers across a reload. The work store's notes are shared by all tabs, so they may say where another one was.
/* exported TabMemory */
'use strict';

class TabMemory {
  /** @param {string} prefix Tells the owners of work apart. */
  constructor(prefix) {
    this.key = `${prefix}tab`;
    /** @type {Record<string, unknown>} */
    this.now = {};
    /** @type {Record<string, any>} */
    this.before = {};
    const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
    try {
      if (navigation?.type === 'reload') this.before = JSON.parse(sessionStorage.getItem(this.key) ?? '{}');
    } catch {
      // The user has blocked storage.
    }
  }

  /**
   * Returns what was noted before the reload, once.
   * @param {string} name
   */
  take(name) {
    const value = this.before[name];
    delete this.before[name];
    return value;
  }

  /**
   * @param {string} name
   * @param {unknown} value
   */
  note(name, value) {
    this.now[name] = value;
    try {
      sessionStorage.setItem(this.key, JSON.stringify(this.now));
    } catch {
      // The shared notes remain.
    }
  }
}
