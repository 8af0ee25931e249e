// Keeps a draft of each edited run in the work store, and follows what other tabs and computers do to the current one.
// A draft's key is its name and the ID of a version, because two tabs may have made different runs from it.
/// <reference path="./globals.d.ts" />
/* global at, Documents, Notice, Versions, WorkingCopy */
/* exported Drafts */
'use strict';

const kDraftDelayMillis = 300;
const kLongestQuotedLine = 60; // characters

/**
 * @typedef {object} DraftState
 * @property {WorkingCopy} copy
 * @property {symbol | null} change The latest one, if the draft is out of date.
 * @property {Set<string>} told The troubles that the user has heard of.
 */

class Drafts {
  /**
   * @param {PageApi} page
   * @param {boolean} isWanted
   */
  constructor(page, isWanted) {
    this.page = page;
    this.work = page.work;
    this.isWanted = isWanted;
    this.timer = 0;
    this.keeping = Promise.resolve();
    /** @type {Map<number, DraftState>} By the run's ID. */
    this.states = new Map();
    this.notice = Notice.abovePage('draft-bar');
    this.work.addEventListener('arrived', () => this.keepSoon());
    document.addEventListener('visibilitychange', () => this.keep());
    addEventListener('beforeunload', (event) => {
      const { own } = page.visit;
      const states = own?.documents.states ?? this.states;
      // A visit may have begun before the user opened any run.
      const runs = own ? own.stand?.runs ?? [] : page.documents.open;
      if (parent === window && runs.some(({ id, edited }) => edited && states.get(id)?.change)) event.preventDefault();
    });
  }

  /** @param {Version} version */
  static keyOf(version) {
    return `${version.name} ${Versions.idOf(version)}`;
  }

  /**
   * Looking around in a run changes its text, but is no work.
   * @param {string} one
   * @param {string} [other]
   */
  static haveSameWork(one, other = '') {
    /** @type {(text: string) => string} */
    const workIn = (text) => text.replace(/^((orrery|release|position|view) .*)?\n/gm, '');
    return workIn(one) === workIn(other);
  }

  /** @param {Version} version Its marks and its last line tell it from another version of the same run. */
  static describe({ time, value: { text } }) {
    const marks = text.match(/^mark /gm)?.length;
    const last = [...text.matchAll(/^line \S+ (?!mark\b)(.*)/gm)].at(-1)?.[1];
    return [`not saved${time ? `, from ${new Date(time).toLocaleString()}` : ''}`, marks && `${marks} mark${marks === 1 ? '' : 's'}`,
      last && `last: ${last.length > kLongestQuotedLine ? `${last.slice(0, kLongestQuotedLine)}…` : last}`].filter(Boolean).join('; ');
  }

  /** The newest first. */
  get all() {
    return this.isWanted ? this.work.allOf('draft') : [];
  }

  get newestKey() {
    return this.all.map(Drafts.keyOf).at(0) ?? '';
  }

  /** The drafts that no open run stands for. */
  get closed() {
    const copies = this.page.documents.open.map(({ id }) => this.stateOf(id).copy);
    return this.all.filter((one) => !copies.some((copy) => copy.name === one.name && !copy.rivals.includes(one)));
  }

  /** @param {number} id */
  stateOf(id) {
    if (!this.states.has(id)) this.attach(id, new WorkingCopy(this.work, 'draft', Versions.newId()));
    return /** @type {DraftState} */ (this.states.get(id));
  }

  /**
   * @param {number} id
   * @param {WorkingCopy} copy
   */
  attach(id, copy) {
    this.states.set(id, { copy, change: null, told: new Set() });
  }

  /** @param {number} id */
  keyOfRun(id) {
    const { name, base } = this.stateOf(id).copy;
    return base ? Drafts.keyOf(base) : name;
  }

  /**
   * @param {string} key
   * @param {number} id
   */
  isRunOf(key, id) {
    const [name, version] = key.split(' ');
    const { copy } = this.stateOf(id);
    return copy.name === name && (!version || !copy.base || Versions.includes(copy.newer ?? copy.base, version));
  }

  /** @param {string} key */
  find(key) {
    const [name, version = ''] = key.split(' ');
    const all = this.all.filter((one) => one.name === name);
    return all.find((one) => Versions.includes(one, version)) ?? all.at(0);
  }

  /** @param {Version} version */
  async open(version) {
    const { page, page: { documents } } = this;
    const { name, text } = version.value;
    if (!await page.loadText(`${Documents.stem(name)}.orrery`, text, { isDraft: true, name })) return false;
    this.attach(documents.current.id, new WorkingCopy(this.work, 'draft', version.name, version));
    return true;
  }

  /** @param {number} id What another tab has made from its draft stays. */
  discard(id) {
    const { base } = this.stateOf(id).copy;
    if (!base) return;
    this.work.delete(base);
    this.states.delete(id);
  }

  /** @param {number} id The run that may have changed. */
  touch(id) {
    this.stateOf(id).change = Symbol('change');
    this.keepSoon();
  }

  keepSoon() {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => (this.page.run.pending ? this.keepSoon() : this.keep()), kDraftDelayMillis);
  }

  /** Resolves when the drafts are up to date. */
  keep() {
    this.keeping = this.keeping.catch(() => {}).then(async () => {
      for (const { id } of this.isWanted ? this.page.documents.open : []) {
        if (!this.page.visit.isActive) await this.keepRun(id);
      }
    });
    return this.keeping;
  }

  /** @param {number} id */
  async keepRun(id) {
    const { documents } = this.page;
    const run = documents.open.find((one) => one.id === id);
    const state = this.stateOf(id);
    const { copy, change } = state;
    if (!run) return undefined;
    if (!run.edited) this.discard(id);
    else if (change || (run.current && copy.newer)) {
      const text = await documents.textOf(id);
      if (text === '') return this.tell(state, 'large', `${run.name} is too large for the browser to keep.`, ['Save it as a file', () => this.saveAsFile(id)]);
      if (text !== null) await this.store(run, copy, text);
    }
    // Leaving the page asks first until the draft is stored, and the run may have changed again by then.
    if (state.change === change) state.change = null;
    for (const { writer } of run.edited ? copy.rivals : []) {
      this.tell(state, writer, `${run.name} was also changed in another tab or on another computer. Each version is kept.`,
        ['Show the versions', () => documents.showList(at('name'))]);
    }
    return undefined;
  }

  /**
   * @param {OpenRun} run
   * @param {WorkingCopy} copy
   * @param {string} text
   */
  async store(run, copy, text) {
    const { newer } = copy;
    if (!newer || !Drafts.haveSameWork(text, copy.base?.value.text)) {
      const { base } = copy;
      copy.save({ name: run.name, text });
      if (copy.base !== base) this.page.run.tell('drafted');
    } else if (Drafts.haveSameWork(text, newer.value.text)) await this.adopt(run, copy, newer);
    else if (!run.current || at('run').hidden || document.hidden || this.page.run.pending) return;
    else if (!Drafts.isTyping && this.page.scenario.editedRun !== run.id) await this.follow(run, newer);
    else {
      this.tell(this.stateOf(run.id), 'newer', `${run.name} has newer work from another tab or computer.`,
        ['Show it', () => copy.newer && this.follow(run, copy.newer)]);
    }
  }

  /**
   * @param {OpenRun} run
   * @param {WorkingCopy} copy
   * @param {Version} newer It has the same work as the run, and perhaps a new name.
   */
  async adopt({ id, name }, copy, newer) {
    const { documents } = this.page;
    const isRenamed = name === copy.base?.value.name && name !== newer.value.name;
    copy.checkOut(newer);
    if (isRenamed && documents.current.id === id) await documents.rename(newer.value.name);
  }

  /** Opening another version would drop a line that is not entered yet, as it drops what Undo can take back. */
  static get isTyping() {
    return Boolean(document.querySelector('.view-field.draft:not([hidden]), #form[open]'));
  }

  /**
   * @param {OpenRun} run It has nothing that the newer version lacks.
   * @param {Version} newer
   */
  async follow({ id, name }, newer) {
    const { documents, marks, run } = this.page;
    const slide = marks.isPresenting && run.stand.marks.name;
    if (!await this.open(newer)) return;
    if (documents.current.id !== id) await documents.change({ do: 'close', id });
    // The other tab's cursor must not turn the slides.
    if (slide) await marks.apply(`marks go ${slide}`);
    this.notice.say(`${name} now shows your newer work from another tab or computer.`, ['Close', () => this.notice.say('')]);
  }

  /** @param {number} id */
  async saveAsFile(id) {
    const { documents } = this.page;
    if (await this.page.goOn(this.keyOfRun(id)) && await documents.save()) this.notice.say('');
  }

  /**
   * @param {DraftState} state
   * @param {string} trouble Each is told once.
   * @param {string} words
   * @param {NoticeButton} button
   */
  tell({ told }, trouble, words, button) {
    if (!told.has(trouble)) this.notice.say(words, button, ['Close', () => this.notice.say('')]);
    told.add(trouble);
  }
}
