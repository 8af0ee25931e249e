// Marks and the lecture. The core keeps their state and draws the slide (gui/session/presenter.h). This class passes actions
// on, asks for titles and notes, and brings a mark's view back.
/// <reference path="./globals.d.ts" />
/* global at, make, MarkExports, openSheet, PicturePanel, sheetForm */
/* exported Marks */
'use strict';

class Marks {
  /** @param {PageApi} page */
  constructor(page) {
    const { run } = page;
    this.page = page;
    this.exports = new MarkExports(page);
    this.panels = [['slide', 'Slide'], ['mark-row', 'Marks']].map(([name, title]) => new PicturePanel({ name, title, help: '', of_one: false }, page));
    at('lecture').append(...this.panels.map(({ body }) => body));
    const resized = new ResizeObserver(() => this.draw());
    for (const { body } of this.panels) resized.observe(body);
    this.isInLecture = false;
    this.isTrying = false;
    this.showings = 0;
    this.timer = 0;
    run.addEventListener('stand', () => this.follow(run.stand.marks));
    run.addEventListener('chosen', () => this.draw());
    run.addEventListener('layout', () => this.followLayout());
  }

  get isPresenting() {
    return Boolean(this.page.run.stand?.marks.presenting);
  }

  draw() {
    return Promise.all(this.panels.filter(({ isVisible }) => isVisible).map((panel) => panel.draw()));
  }

  /** The prompt must be there before the key's letter arrives. */
  beginTyping() {
    document.body.classList.remove('on-slide');
    return this.apply('marks try');
  }

  async followLayout() {
    const isInLecture = this.page.host.layout?.name === 'lecture';
    if (isInLecture === this.isInLecture) return;
    this.isInLecture = isInLecture;
    await this.apply(isInLecture ? 'marks start' : 'marks stop');
  }

  /** @param {MarksState} state */
  async follow({ presenting, slide, tick, showings, view, chosen, actions }) {
    const { run, host } = this.page;
    const hadSlide = document.body.classList.contains('on-slide');
    at('lecture').toggleAttribute('hidden', !presenting);
    document.body.classList.toggle('on-slide', slide);
    if (slide && !hadSlide) this.panels[0].body.focus({ preventScroll: true });
    clearTimeout(this.timer);
    if (tick) this.timer = setTimeout(() => this.apply('marks tick'), tick);
    const isNew = showings > this.showings;
    const beginsToTry = presenting && !slide && !this.isTrying;
    Object.assign(this, { showings, isTrying: presenting && !slide });
    if (isNew) {
      run.pinned = 0;
      run.choose(chosen[0] ? chosen : null);
    }
    await this.draw();
    if (slide || (!isNew && !beginsToTry)) return;
    if (beginsToTry) await host.showLayout('lecture', view);
    await (host.previewed.includes(view) ? host.enlarge(view) : host.reveal(view));
    host.touched = view;
    const panel = host.panels.get(view);
    if (panel instanceof PicturePanel) await Promise.all(['reset', ...actions].map((action) => panel.draw(action)));
  }

  /**
   * @param {string} action One of gui/session/mark_keeper.h and presenter.h.
   * @param {object} [more]
   */
  async apply(action, more = {}) {
    const { run, toolbar, crank } = this.page;
    const [, verb, argument] = action.split(' ');
    if (verb === 'edit') return this.edit(argument);
    if (verb === 'export') return this.exports.save(argument);
    if (verb === 'menu') return this.showMenu('Export', { exports: true }, this.panels[1].body);
    if (verb === 'present' || verb === 'leave') return toolbar.switchTo(verb === 'present' ? 'lecture' : 'debugger');
    if (verb !== 'tick') crank.pause();
    await run.wait(run.core.ask('mark_action', { action, ...more }));
    return run.act('stand');
  }

  /** @param {object} question */
  async rows(question) {
    const { run } = this.page;
    /** @type {(choice: Choice) => MenuRow} */
    const row = (choice) => ({ ...choice, more: choice.more.map(row), act: () => (choice.command ? run.execute(choice.command) : this.apply(choice.look)) });
    /** @type {{rows: Choice[]} | null} */
    const answer = await run.wait(run.core.ask('mark_menu', question));
    return (answer?.rows ?? []).map(row);
  }

  /** @type {(title: string, question: object, anchor: HTMLElement) => Promise<void>} */
  async showMenu(title, question, anchor) {
    const rows = await this.rows(question);
    if (rows.length) this.page.menu.open(title, rows, anchor);
  }

  /** @param {string} name */
  async edit(name) {
    const { run } = this.page;
    /** @type {{title: string, note: string, warning: string} | null} */
    const mark = await run.wait(run.core.ask('mark', { name }));
    if (!mark) return;
    const title = make('input', { value: mark.title, id: 'mark-title' });
    const note = make('textarea', { value: mark.note, id: 'mark-note', rows: 6 });
    const rewrite = () => this.apply('marks rewrite', { name, title: title.value, note: note.value });
    openSheet(`Mark ${name}`, sheetForm(rewrite, make('label', {}, 'Title', title), make('label', {}, 'Note', note),
      mark.warning ? make('p', {}, `${mark.warning} OK removes this notice.`) : ''));
    title.select();
  }
}
