// Connects the page to the browser's history. Going to the start page, a lab or a cluster adds an entry; whatever happens
// there updates that entry. address.js has the format of the URL.
/// <reference path="./globals.d.ts" />
/* global Address, at, Kept, make, openSheet, Sharing */
/* exported Router */
'use strict';

const kAddressDelayMillis = 300;
// The address holds a copy of the run, and each new copy replays it.
const kLongestAddressedRun = 20_000; // steps
// Input waits while a copy is made, so a copy waits for a pause this many times as long as the last one took.
const kPausePerCopy = 10;
const kLongestAddressPauseMillis = 3000;
// The lines of a saved run that only say where the cursor is and how it got there.
const kCursorLines = /^((orrery|position|view (exact|since|waiting)) .*)?\n/gm;
const kLongestLinkedQuery = 80; // characters

class Router {
  /** @param {PageApi} page */
  constructor(page) {
    this.page = page;
    this.timer = 0;
    // Incremented whenever the current history entry changes, so that a slow update cannot land on the wrong one.
    this.entry = 0;
    this.isRestoring = false;
    /** @type {Map<number, TextOrigin | undefined>} By the run's ID. */
    this.origins = new Map();
    /** @type {Promise<void>} */
    this.restored = Promise.resolve();
    /** The last copy, what it was made of, and how long that took. */
    this.copy = { source: '', text: '', millis: 0 };
    this.isCopyDue = false;
  }

  /** Without this, the router only opens what the address says. */
  followHistory() {
    for (const name of ['stand', 'layout', 'drafted']) this.page.run.addEventListener(name, () => this.updateSoon());
    addEventListener('popstate', () => this.restore());
    addEventListener('beforeunload', () => this.cancelUpdate());
    // The user may have gone to the address bar.
    addEventListener('blur', () => this.isCopyDue && this.update());
    return this;
  }

  /** The page whose figure or example the current run continues. */
  get origin() {
    return this.origins.get(this.page.documents.current.id);
  }

  /** Chromium drops an entry's state if the entry is replaced during a reload, and the old address then opens as a link. */
  cancelUpdate() {
    clearTimeout(this.timer);
    this.isCopyDue = false;
    if (!this.isRestoring) this.entry += 1;
  }

  /** Called when the page goes to another place. */
  push() {
    if (this.isRestoring) return;
    this.entry += 1;
    history.pushState(null, '', location.href.split('#')[0]);
  }

  /**
   * Puts the map of labs, the gallery or a story into the address. A pasted log stays out of the browser's history.
   * @param {'labs' | 'bugs' | 'story'} place
   */
  showPlace(place, query = '') {
    const isShort = query !== '' && query.length <= kLongestLinkedQuery;
    if (at('run').hidden) history.replaceState(null, '', `#${place}${isShort ? `=${encodeURIComponent(query)}` : ''}`);
  }

  updateSoon() {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => (this.page.run.pending ? this.updateSoon() : this.update(true)), kAddressDelayMillis);
  }

  /**
   * Others may get the address, so its run is prepared for them. Empty if that fails, or is left for later.
   * @param {string} draft
   * @param {boolean} mayWait
   */
  async copyOf(draft, mayWait) {
    const { run, documents } = this.page;
    /** @type {(text: string) => string} */
    const sourceIn = (text) => `${run.stand.branch}\n${text.replace(kCursorLines, '')}`;
    if (sourceIn(draft) === this.copy.source) return this.copy.text;
    if (run.stand.step > kLongestAddressedRun) return '';
    const pause = Math.min(kPausePerCopy * this.copy.millis, kLongestAddressPauseMillis);
    if (mayWait && pause > kAddressDelayMillis) {
      this.isCopyDue = true;
      clearTimeout(this.timer);
      this.timer = setTimeout(() => (run.pending ? this.updateSoon() : this.update()), pause);
      return '';
    }
    const began = performance.now();
    // No input comes between these two requests, so both describe the same run.
    /** @type {[string | null, {text: string} | null]} */
    const [original, shared] = await Promise.all([documents.textOf(documents.current.id), run.core.ask('share').catch(() => null)]);
    if (original === null) return '';
    if (shared?.text) this.copy = { source: sourceIn(original), text: shared.text, millis: performance.now() - began };
    return shared?.text ?? '';
  }

  /** @param {boolean} [mayWait] Whether the address may name the run's draft alone for a while. */
  async update(mayWait = false) {
    clearTimeout(this.timer);
    this.isCopyDue = false;
    if (this.isRestoring || at('run').hidden || this.page.visit.isActive) return;
    const { entry, page: { run, guide, host, documents } } = this;
    const { id, name } = documents.current;
    const view = host.layout?.name;
    const state = guide.lab ? { lab: guide.name, part: guide.lab.part + 1, view } : { step: run.stand.step, view, run: await documents.textOf(id) };
    // A fault that is only previewed stays out of the address.
    if (state.run === null) return;
    const fragment = await Address.encode({ ...state, run: state.run && await this.copyOf(state.run, mayWait) });
    // The key lets Back and reload return to the run itself, and not to a copy from the link. Its draft has the step, at which several
    // slides may stand.
    const kept = { key: documents.drafts.keyOfRun(id), name, origin: this.origins.get(id), mark: run.stand.marks.name };
    if (entry === this.entry) history.replaceState(kept, '', fragment);
  }

  /** Shows what the URL says. Quick presses of Back are handled one after the other. */
  restore() {
    const entry = ++this.entry;
    this.isRestoring = true;
    this.restored = this.restored.then(async () => {
      if (entry !== this.entry) return;
      try {
        await this.open(await Address.decode(location.hash));
      } catch (error) {
        await this.page.showStart();
        at('trouble').textContent = /** @type {Error} */ (error).message;
      }
      if (entry === this.entry) this.isRestoring = false;
    });
    return this.restored;
  }

  /** @param {PageState} state */
  async open(state) {
    const { page } = this;
    for (const dialog of document.querySelectorAll('dialog')) dialog.close();
    if (state.lab) return this.openLab(state);
    const { gallery } = page.start;
    if (state.bug) return gallery.play(await gallery.find(state.bug));
    if (state.story) return state.view ? gallery.debugStory(await gallery.find(state.story), state.view) : page.showStart('story', state.story);
    if (state.bugs !== undefined) return page.showStart('gallery', state.bugs);
    if (state.labs) return page.showStart('lab-map');
    if (!state.run && !state.kept) return page.showStart();
    // Until the linked line is reached, the panels would show an empty run.
    document.body.classList.toggle('seeks-line', Boolean(state.source));
    return this.openRun(state).finally(() => document.body.classList.remove('seeks-line'));
  }

  /** @param {PageState} state */
  async openLab({ lab: name, part, view }) {
    const { page } = this;
    /** @type {{labs: {name: string, number: number}[]}} */
    const { labs } = await page.run.core.ask('labs');
    const lab = labs.find((one) => one.name === name || one.number === Number(name));
    if (!lab) throw new Error(`There is no lab named ${name}. Choose All labs to see them.`);
    // In the student's own history, the place that the guide has kept is newer than the address.
    await page.enter(() => page.guide.open(lab, { part: part && !history.state ? part - 1 : undefined }), view ?? 'overview');
  }

  /** @param {PageState} state */
  async openRun({ run: linked, step, view, source, isFromText, setup = [] }) {
    const { page, page: { run, documents } } = this;
    await page.leaveVisit();
    await page.guide.leave();
    /** @type {TextOrigin | undefined} */
    const origin = isFromText ? Kept.get('origin') : history.state?.origin;
    const begin = async () => {
      // An address of an earlier release has no key.
      if (await documents.reopen(history.state?.key ?? (linked ? '' : documents.drafts.newestKey))) return true;
      if (!linked) throw new Error('That run was too large for a link, and this browser does not have it. Ask the sender for the run as a file.');
      const name = history.state?.name ?? origin?.title ?? 'Shared run';
      if (!await page.loadText('link.orrery', linked, { name })) throw new Error(run.stand.refused);
      if (step !== undefined && step !== run.stand.step && step <= run.stand.steps) await run.execute(`jump ${step}`);
      for (const line of setup) await run.execute(line);
      return true;
    };
    await page.enter(begin, view ?? 'overview');
    const mark = history.state?.mark;
    if (mark && page.marks.isPresenting && mark !== run.stand.marks.name) await page.marks.apply(`marks go ${mark}`);
    if (origin) {
      this.origins.set(documents.current.id, origin);
      await page.headline.show();
    }
    if (!source || at('run').hidden) return;
    await run.core.ask('source_action', { panel: 'source', action: `open ${source}` });
    await page.host.refresh();
  }

  /** A link has the run on the screen, even with a fault that is only previewed. */
  async showLink() {
    const { run, guide, host } = this.page;
    await this.update();
    if (guide.lab) return openSheet('Share a link', ...Router.linkRows(location.href, 'The link opens this part of the lab. It does not include your answers.'));
    /** @type {(answer: {text: string}) => Promise<Node[]>} */
    const deliver = async ({ text }) => {
      const fragment = await Address.encode({ step: run.stand.step, view: host.layout?.name, run: text });
      if (new URLSearchParams(fragment.slice(1)).has('kept')) throw new Error('This run is too large for a link. Use "Save the run" and send the file.');
      return Router.linkRows(new URL(fragment, location.href).href,
        'The link contains the current branch with its keys, values and marks, the current step, and the breakpoints and pinned values.');
    };
    return new Sharing(run, 'Share a link', 'share', {}).send(deliver);
  }

  /** @type {(address: string, holds: string) => Node[]} */
  static linkRows(address, holds) {
    const link = make('input', { id: 'link', readOnly: true, value: address, 'aria-label': 'Link' });
    const copy = make('button', { type: 'button', className: 'first' }, 'Copy');
    copy.onclick = async () => {
      link.select();
      // The clipboard is missing on plain HTTP, and the user may refuse it.
      const isCopied = await navigator.clipboard?.writeText(link.value).then(() => true, () => false);
      copy.textContent = isCopied ? 'Copied' : 'Press Ctrl+C';
    };
    return [make('p', {}, holds), make('div', { className: 'row' }, link, copy)];
  }
}
