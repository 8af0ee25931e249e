// Treats each open run as a document with a name and an edited mark: lists, switches, saves and closes them.
// Every edited run has a draft (drafts.js) until the user saves or discards it. A lab's tasks are in its record instead.
/// <reference path="./globals.d.ts" />
/* global at, Drafts, Files, make, openSheet, sheetForm */
/* exported Documents */
'use strict';

const kLongestRunName = 100; // characters

class Documents {
  /**
   * @param {PageApi} page
   * @param {boolean} keepsDrafts False in a shared or embedded page, which is not the user's own place.
   */
  constructor(page, keepsDrafts) {
    this.page = page;
    this.run = page.run;
    this.drafts = new Drafts(page, keepsDrafts);
    this.run.addEventListener('stand', () => this.follow());
    at('name').onclick = () => this.showList(at('name'));
  }

  /** Called for each new core, whose runs are numbered from the start. */
  forget() {
    this.takeBack({ states: new Map() });
  }

  /** Returns what is known of the runs of a core that is set aside. */
  setAside() {
    return { states: this.drafts.states };
  }

  /** @param {ReturnType<Documents['setAside']>} aside */
  takeBack({ states }) {
    this.drafts.states = states;
  }

  /** @param {string} name The current run's, and the title of its exports. */
  rename(name) {
    return this.run.act('runs', { do: 'rename', name });
  }

  showRenameForm() {
    const name = make('input', { value: this.current.name, id: 'run-name', required: true, pattern: '.*\\S.*', maxLength: kLongestRunName });
    openSheet('Rename the run', sheetForm(() => this.rename(name.value.trim()), make('label', {}, 'Name', name)));
    name.select();
  }

  get open() {
    return this.run.stand?.runs ?? [];
  }

  get current() {
    return /** @type {OpenRun} */ (this.open.find((one) => one.current));
  }

  follow() {
    const { id, name, edited } = this.current;
    const [title, mark, count] = at('name').querySelectorAll('span, small');
    const [state, others] = [edited ? 'edited' : '', this.open.length > 1 ? ` (${this.open.length} open)` : ''];
    if (title.textContent !== name) title.textContent = name;
    if (mark.textContent !== state) mark.textContent = state;
    if (count.textContent !== others) count.textContent = others;
    const tab = `${name}${edited ? ' (edited)' : ''} – Orrery`;
    if (!at('run').hidden && this.page.router && document.title !== tab) document.title = tab;
    // The `save` command writes to the page's memory only.
    for (const path of this.run.stand.saved?.splice(0) ?? []) this.run.core.ask('file', { path }).then(({ text }) => Files.save(path, text));
    this.drafts.touch(id);
  }

  /**
   * @param {number} id
   * @returns {Promise<string | null>} Empty if the run is too large to keep, and null while it has a fault that is only previewed.
   */
  async textOf(id) {
    const answer = await this.run.core.ask('draft', { id }).catch(() => null);
    return answer?.preview ? null : answer?.text ?? '';
  }

  /**
   * Switches to a run, or opens its draft if this page does not have it open.
   * @param {string} key
   */
  async reopen(key) {
    const open = this.open.find(({ id }) => this.drafts.isRunOf(key, id));
    if (open) return this.change({ do: 'switch', id: open.id });
    const version = this.drafts.find(key);
    return version ? this.drafts.open(version) : false;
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
    const open = this.open.map(({ id, name, edited, current }, i) => ({ words: name, then: `${edited ? 'edited; ' : ''}${answer.summaries[i]}`,
      icon: current ? 'check' : '', act: () => this.page.goOn(this.drafts.keyOfRun(id)) }));
    const kept = this.drafts.closed.map((one) => ({ words: one.value.name, then: Drafts.describe(one),
      icon: 'clock', act: () => this.page.goOn(Drafts.keyOf(one)) }));
    this.page.menu.open('Runs', [...open, ...kept], anchor);
  }

  /** @param {string} name */
  static stem(name) {
    return name.replace(/\.(orrery|crank|html)$/, '').replace(/[^\p{L}\p{M}\p{N}_.-]+/gu, '-');
  }

  async save() {
    const name = `${Documents.stem(this.current.name)}.orrery`;
    const answer = await this.run.wait(this.run.core.ask('save', { name }));
    if (!answer?.text) return false;
    Files.save(name, answer.text);
    return this.run.act('stand');
  }

  /** @param {boolean} [violation] Ends the script by expecting the run's violations. */
  async saveScript(violation = false) {
    const answer = await this.run.wait(this.run.core.ask('script', { violation }));
    if (answer?.text) Files.save(`${violation ? 'violation' : Documents.stem(this.current.name)}.crank`, answer.text);
  }

  shrink() {
    return this.change({ do: 'shrink', id: this.current.id });
  }

  close() {
    const { id, name, edited } = this.current;
    const discard = async () => {
      const isLast = this.open.length === 1;
      if (!await this.change({ do: 'close', id })) return;
      this.drafts.discard(id);
      if (isLast) await this.page.showStart();
    };
    if (!edited) return discard();
    /** @type {(words: string, act: () => unknown) => HTMLElement} */
    const button = (words, act) => make('button', { type: 'button', onclick: () => /** @type {HTMLDialogElement} */ (at('sheet')).close() ?? act() }, words);
    return openSheet(`Save ${name}?`, make('p', {}, 'This run has changes that are not in a file.'), make('div', { className: 'row' },
      button('Save', async () => await this.save() && discard()), button('Discard', discard), button('Cancel', () => {})));
  }
}
