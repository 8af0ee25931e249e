// Keeps one owner's work in the browser: lab records, programs, drafts of runs, and notes of where the owner was.
// Each version is an entry of its own in localStorage, which is written once and never changed. So tabs need no lock.
// Events: "saved" (this tab has added a version), "arrived" (someone else has), and "status" (`unsafe` may have changed).
/// <reference path="./globals.d.ts" />
/* global Versions */
/* exported WorkStore */
'use strict';

// The one writer of all notes. Its count is the time, so the latest note replaces every other.
const kNoteWriter = 'latest';

class WorkStore extends EventTarget {
  versions = new Versions();
  /** @type {Map<string, Version>} What this tab knows to be in localStorage, by its key there. */
  stored = new Map();
  /** @type {WeakSet<Version>} What the class server has. */
  confirmed = new WeakSet();
  /** @type {KeptJournal | null} */
  journal = null;
  /** True while a class server is answering, which makes the browser's storage unnecessary. */
  isUploading = false;
  /** Why the class server does not have all the work. Empty if it has, or soon will. */
  uploadTrouble = '';

  /** @param {string} owner A student's ID in a class, or else "local". */
  constructor(owner) {
    super();
    this.prefix = `orrery-work ${owner} `;
  }

  /** @param {KeptJournal} journal Has what a killed browser had not written yet. */
  async open(journal) {
    addEventListener('storage', (event) => this.hear(event));
    // A page that comes back from the browser's cache has missed those events.
    addEventListener('pageshow', ({ persisted }) => persisted && this.refresh());
    const changes = await journal.read();
    this.journal = journal;
    for (const { name, value } of changes.filter((one) => one.name.startsWith(this.prefix))) this.write(name, /** @type {Version} */ (value));
    this.refresh();
  }

  /** @param {{key: string | null, newValue: string | null}} change Of localStorage, by another tab. */
  hear({ key, newValue }) {
    if (key === null) this.stored.clear();
    else if (!key.startsWith(this.prefix)) return;
    else if (newValue) this.read(key, newValue);
    this.settle();
  }

  refresh() {
    /** @type {string[]} */
    let keys = [];
    try {
      keys = Object.keys(localStorage);
    } catch {
      // The user has blocked storage, which `unsafe` reports as soon as there is work.
    }
    for (const key of keys.filter((one) => one.startsWith(this.prefix))) this.read(key, localStorage.getItem(key) ?? '');
    this.settle();
  }

  /**
   * An entry that is damaged stays where it is.
   * @param {string} key
   * @param {string} text
   */
  read(key, text) {
    /** @type {Version} */
    let version;
    try {
      version = JSON.parse(text);
      if (key !== this.prefix + Versions.keyOf(version)) return;
    } catch {
      return;
    }
    this.stored.set(key, version);
    if (this.versions.add(version)) this.announce('arrived', version);
  }

  /**
   * @param {string} key
   * @param {Version} version
   */
  write(key, version) {
    try {
      localStorage.setItem(key, JSON.stringify(version));
    } catch {
      return; // `unsafe` reports it
    }
    this.stored.set(key, version);
    this.journal?.add({ name: key, value: version, serial: 0 });
  }

  /** Stores what is not safe yet, and removes an entry only once something safe has replaced it. */
  settle() {
    for (const one of this.versions.all.filter((version) => !this.isSafe(version))) this.write(this.prefix + Versions.keyOf(one), one);
    for (const [key, version] of this.stored) {
      const heir = /** @type {Version} */ (this.versions.heirOf(version) ?? version);
      const isReplaced = Versions.idOf(heir) !== Versions.idOf(version) && this.isSafe(heir);
      // Students may share a computer, so only unsent work stays on it.
      if (!isReplaced && !this.confirmed.has(heir)) continue;
      localStorage.removeItem(key);
      this.journal?.remove(key);
      this.stored.delete(key);
    }
    this.announce('status');
  }

  /**
   * @param {string} event
   * @param {Version} [detail]
   */
  announce(event, detail) {
    this.dispatchEvent(new CustomEvent(event, { detail }));
  }

  /** @param {Version} version */
  isSafe(version) {
    return this.confirmed.has(version) || this.stored.has(this.prefix + Versions.keyOf(version));
  }

  /** @param {Version} version Notes and earlier versions of code are only conveniences. */
  static isWork({ kind, value }) {
    return kind !== 'note' && kind !== 'earlier' && value !== null;
  }

  /** The work that closing this tab would lose. */
  get unsafe() {
    return this.versions.all.filter((one) => WorkStore.isWork(one) && !this.isSafe(one));
  }

  get unsent() {
    return this.versions.all.filter((one) => !this.confirmed.has(one));
  }

  /**
   * The newest first. There are several if tabs or computers have changed the same thing independently.
   * @param {Version['kind']} kind
   * @param {string} name
   */
  current(kind, name) {
    return this.versions.of(kind, name).filter(({ value }) => value !== null);
  }

  /** @param {Version['kind']} kind */
  allOf(kind) {
    return this.versions.all.filter((one) => one.kind === kind && one.value !== null).sort((a, b) => b.time - a.time);
  }

  /** @param {Version} version */
  add(version) {
    if (!this.versions.add(version)) return;
    this.settle();
    this.announce('saved', version);
  }

  /** @param {Version[]} versions They come from the class server, or it has just taken them. */
  confirm(versions) {
    for (const version of versions) {
      const isNew = this.versions.add(version);
      const heir = /** @type {Version} */ (this.versions.heirOf(version));
      if (Versions.idOf(heir) === Versions.idOf(version)) this.confirmed.add(heir);
      if (isNew) this.announce('arrived', version);
    }
    this.settle();
  }

  /** @param {Version} version */
  delete(version) {
    this.add(Versions.successor({ kind: version.kind, name: version.name, writer: Versions.newId(), value: null }, [version]));
  }

  /**
   * A note is a convenience, such as the part of a lab at which the user was.
   * @param {string} name
   */
  noted(name) {
    return this.current('note', name)[0]?.value;
  }

  /**
   * @param {string} name
   * @param {unknown} value
   */
  note(name, value) {
    if (JSON.stringify(value) === JSON.stringify(this.noted(name) ?? null)) return;
    const time = Math.max(Date.now(), (this.versions.of('note', name)[0]?.clock[kNoteWriter] ?? 0) + 1);
    this.add({ kind: 'note', name, writer: kNoteWriter, clock: { [kNoteWriter]: time }, time, value });
  }
}
