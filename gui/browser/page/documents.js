// Treats each open run as a document with a name and an edited mark: lists, switches, saves and closes them.
// The browser keeps a draft of every edited run until the user saves or discards it. A lab's tasks are in its record instead.
/// <reference path="./globals.d.ts" />
/* global at, Files, Kept, make, openSheet */
/* exported Documents */
'use strict';

const kDraftDelayMillis = 300;
const kLongestDraft = 1_000_000; // characters

/** @typedef {{name: string, text: string, time: number}} Draft */

class Documents {
  /**
   * @param {PageApi} page
   * @param {boolean} keepsDrafts False in a shared or embedded page, which is not the user's own place.
   */
  constructor(page, keepsDrafts) {
    this.page = page;
    this.run = page.run;
    this.keepsDrafts = keepsDrafts;
    this.timer = 0;
    this.visit = '';
    /** @type {Map<number, {key: string, name: string, given: string}>} The runs that the page has named. */
    this.named = new Map();
    /** @type {Map<number, symbol>} The runs whose drafts are out of date, each with its latest change. */
    this.stale = new Map();
    this.forget();
    this.run.addEventListener('stand', () => this.follow());
    at('name').onclick = () => this.showList(at('name'));
    addEventListener('beforeunload', (event) => {
      if (parent === window && !this.page.visit.isActive && this.open.some(({ id, edited }) => edited && this.stale.has(id))) event.preventDefault();
    });
  }

  /** Called for each new core, whose runs are numbered from the start. */
  forget() {
    this.visit = `${Date.now().toString(36)}-${Math.random().toString(36).slice(2, 8)}`;
    this.named = new Map();
    this.stale = new Map();
  }

  /** Returns what is known of the runs of a core that is set aside. */
  setAside() {
    const { visit, named, stale } = this;
    return { visit, named, stale };
  }

  /** @param {object} aside */
  takeBack(aside) {
    Object.assign(this, aside);
  }

  /**
   * Names the current run until it is saved. The core knows only the temporary file that it was loaded from.
   * @param {string} name
   */
  rename(name, key = this.keyOf(this.current.id)) {
    const { id, name: given } = /** @type {OpenRun} */ (this.run.stand.runs.find((one) => one.current));
    this.named.set(id, { key, name, given });
    this.follow();
  }

  get open() {
    return (this.run.stand?.runs ?? []).map((one) => {
      const named = this.named.get(one.id);
      return named?.given === one.name ? { ...one, name: named.name } : one;
    });
  }

  get current() {
    return /** @type {OpenRun} */ (this.open.find((one) => one.current));
  }

  /** @param {number} id */
  keyOf(id) {
    return this.named.get(id)?.key ?? `${this.visit}-${id}`;
  }

  /** @returns {[key: string, draft: Draft][]} The newest first. Earlier releases kept one run, under "run". */
  static drafts() {
    const old = Kept.get('run') ? { run: { name: 'Your cluster', text: Kept.get('run'), time: 0 } } : {};
    return Object.entries({ ...old, ...Kept.get('drafts', {}) }).sort(([, a], [, b]) => b.time - a.time);
  }

  /**
   * @param {string} key
   * @param {Draft | null} draft Null removes it.
   */
  static store(key, draft) {
    if (!draft && Documents.drafts().every(([one]) => one !== key)) return true;
    const others = Object.entries(Kept.get('drafts', {})).filter(([one]) => one !== key);
    const isKept = Kept.set('drafts', Object.fromEntries(draft ? [...others, [key, draft]] : others));
    if (isKept && key === 'run') Kept.set('run', null);
    return isKept;
  }

  follow() {
    const { id, name, edited } = this.current;
    const [title, mark] = at('name').querySelectorAll('span, small');
    const state = `${edited ? 'edited' : ''}${this.open.length > 1 ? ` (${this.open.length} open)` : ''}`;
    if (title.textContent !== name) title.textContent = name;
    if (mark.textContent !== state) mark.textContent = state;
    if (!at('run').hidden && this.page.router) document.title = `${name}${edited ? ' (edited)' : ''} – Orrery`;
    // The `save` command writes to the page's memory only.
    for (const path of this.run.stand.saved?.splice(0) ?? []) this.run.core.ask('file', { path }).then(({ text }) => Files.save(path, text));
    this.stale.set(id, Symbol('change'));
    this.keepSoon();
  }

  keepSoon() {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => (this.run.pending ? this.keepSoon() : this.keep()), kDraftDelayMillis);
  }

  async keep() {
    if (!this.keepsDrafts) return;
    for (const { id, name, edited } of this.open.filter((one) => this.stale.has(one.id))) {
      if (this.page.visit.isActive) return;
      const change = this.stale.get(id);
      const text = edited ? await this.textOf(id) : '';
      const fits = text !== '' && text.length <= kLongestDraft;
      if (!edited) Documents.store(this.keyOf(id), null);
      else if (!fits || !Documents.store(this.keyOf(id), { name, text, time: Date.now() })) continue;
      // Leaving the page asks first until the draft is stored, and the run may have changed again by then.
      if (this.stale.get(id) === change) this.stale.delete(id);
    }
  }

  /**
   * @param {number} id
   * @returns {Promise<string>} Empty if the run is too large to keep.
   */
  async textOf(id) {
    return (await this.run.core.ask('draft', { id }).catch(() => null))?.text ?? '';
  }

  /**
   * Switches to a run, or opens its draft if this page does not have it open.
   * @param {string} key
   */
  async reopen(key) {
    const open = this.open.find(({ id }) => this.keyOf(id) === key);
    if (open) return this.change({ do: 'switch', id: open.id });
    const draft = new Map(Documents.drafts()).get(key);
    if (!draft || !await this.page.loadText(`${Documents.stem(draft.name)}.orrery`, draft.text, true)) return false;
    this.rename(draft.name, key);
    return true;
  }

  /** @param {{do: string, id: number}} request */
  change(request) {
    this.page.crank.pause();
    this.run.choose(null);
    return this.run.act('runs', request);
  }

  /** @param {HTMLElement} anchor */
  async showList(anchor) {
    const answer = await this.run.wait(this.run.core.ask('run_summaries'));
    if (!answer) return;
    const keys = this.open.map(({ id }) => this.keyOf(id));
    const open = this.open.map(({ name, edited, current }, i) => (
      { words: name, then: `${edited ? 'edited; ' : ''}${answer.summaries[i]}`, icon: current ? 'check' : '', act: () => this.page.goOn(keys[i]) }));
    const kept = Documents.drafts().filter(([key]) => this.keepsDrafts && !keys.includes(key)).map(([key, { name, time }]) => (
      { words: name, then: `not saved${time ? `, from ${new Date(time).toLocaleString()}` : ''}`, icon: 'clock', act: () => this.page.goOn(key) }));
    this.page.menu.open('Runs', [...open, ...kept], anchor);
  }

  /** @param {string} name */
  static stem(name) {
    return name.replace(/\.(orrery|crank|html)$/, '').replace(/[^\w.-]+/g, '-');
  }

  async save() {
    const name = `${Documents.stem(this.current.name)}.orrery`;
    const answer = await this.run.wait(this.run.core.ask('save', { name }));
    if (!answer?.text) return false;
    Files.save(name, answer.text);
    return this.run.act('stand');
  }

  /** @param {number} [violation] Saves only the steps up to this violation. */
  async saveScript(violation) {
    const answer = await this.run.wait(this.run.core.ask('script', { violation }));
    if (answer?.text) Files.save(`${violation === undefined ? Documents.stem(this.current.name) : 'violation'}.crank`, answer.text);
  }

  /** @param {number} violation */
  async shrink(violation) {
    const answer = await this.run.wait(this.run.core.ask('script', { violation, shrink: true }));
    if (answer?.text) await this.page.load(new File([answer.text], 'shrunk.crank'));
  }

  close() {
    const { id, name, edited } = this.current;
    const discard = async () => {
      const isLast = this.open.length === 1;
      if (!await this.change({ do: 'close', id })) return;
      if (this.keepsDrafts && !this.page.visit.isActive) Documents.store(this.keyOf(id), null);
      if (isLast) await this.page.showStart();
    };
    if (!edited) return discard();
    /** @type {(words: string, act: () => unknown) => HTMLElement} */
    const button = (words, act) => make('button', { type: 'button', onclick: () => /** @type {HTMLDialogElement} */ (at('sheet')).close() ?? act() }, words);
    return openSheet(`Save ${name}?`, make('p', {}, 'This run has changes that are not in a file.'), make('div', { className: 'row' },
      button('Save', async () => await this.save() && discard()), button('Discard', discard), button('Cancel', () => {})));
  }
}
