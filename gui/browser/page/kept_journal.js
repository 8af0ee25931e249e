// Chromium delays writing localStorage, the longer the more often it changes, and loses those changes if it is killed.
// IndexedDB is written at once but cannot be read synchronously, so it only holds the newest change of each value.
/* exported KeptJournal */
'use strict';

/** @typedef {{name: string, value: unknown, serial: number}} KeptChange */

class KeptJournal {
  /** @type {IDBDatabase | null} Null if the browser stores nothing. */
  database = null;

  /** @param {string} name The database's. */
  constructor(name) {
    this.name = name;
  }

  /**
   * @template T
   * @param {IDBRequest<T>} request
   * @returns {Promise<T>}
   */
  static resultOf(request) {
    return new Promise((resolve, reject) => {
      request.onsuccess = () => resolve(request.result);
      request.onerror = () => reject(request.error);
    });
  }

  /** @returns {Promise<KeptChange[]>} */
  async read() {
    try {
      const opening = indexedDB.open(this.name);
      opening.onupgradeneeded = () => opening.result.createObjectStore('changes', { keyPath: 'name' });
      this.database = await KeptJournal.resultOf(opening);
      return await KeptJournal.resultOf(this.database.transaction('changes').objectStore('changes').getAll());
    } catch {
      return [];
    }
  }

  /** @param {KeptChange} change */
  add(change) {
    this.write((changes) => changes.put(change));
  }

  /** @param {string} name */
  remove(name) {
    this.write((changes) => changes.delete(name));
  }

  /** @param {(changes: IDBObjectStore) => unknown} act */
  write(act) {
    try {
      if (this.database) act(this.database.transaction('changes', 'readwrite').objectStore('changes'));
    } catch {
      this.database = null; // the user has cleared the site's data
    }
  }
}
