// Why?, What if? and side by side. The core keeps their state and draws them (gui/session/explainer.h). This class passes
// actions on, runs the tests of causes between repaints, and shows the panels that the core asks for.
/// <reference path="./globals.d.ts" />
/* global at, Console, make, openSheet, PicturePanel */
/* exported Why */
'use strict';

class Why {
  /**
   * @param {PageApi} page
   * @param {string} help
   */
  constructor(page, help) {
    const { run, host } = page;
    this.page = page;
    this.panel = host.add(new PicturePanel({ name: 'why', title: 'Why?', help, of_one: false }, page));
    this.panel.onClose = () => this.close();
    // The selection is what Why? is about, so a click beside a link must keep it.
    this.panel.board.canvas.onclick = null;
    this.isAdvancing = false;
    this.timer = 0;
    run.addEventListener('stand', () => this.follow(run.stand.why));
    run.addEventListener('chosen', () => this.apply('select'));
    // A run keeps its featured panels while it is opened, or left for another.
    run.addEventListener('layout', () => !page.isOpening && run.stand?.why.featured.length && this.apply('why uncompare'));
    at('why').onclick = () => this.toggle('why headline');
  }

  toggle(action = 'open') {
    return this.panel.isVisible ? this.close() : this.open(action);
  }

  /** By default it asks about the selection, or else about the headline. */
  async open(action = 'open') {
    await this.apply(action);
    await this.page.host.reveal('why');
    Console.offerFocus(this.panel.body);
  }

  async close() {
    const { why } = this.page.run.stand ?? {};
    if (!why?.open && !why?.featured.length) return;
    await this.apply('close');
    Console.offerFocus(at('why'));
  }

  /** @param {string} action A view action that starts with "why", or open, close or select. */
  async apply(action) {
    const { run } = this.page;
    /** @type {WhyState & {command: string, report: string} | null} */
    const answer = await run.wait(run.core.ask('why_action', { action, chosen: run.chosen }));
    if (!answer || (action === 'select' && !answer.open)) return;
    if (answer.report) await Why.copy(answer.report);
    if (answer.working) {
      // The first sentence must not wait for the other panels, nor for the tests.
      await this.page.host.explain(answer.open, answer.featured);
      if (this.panel.isVisible) await this.panel.draw();
    }
    // The headline and every panel may show something else now, and they all redraw for a new stand.
    await (answer.command ? run.execute(answer.command) : run.act('stand'));
    await this.page.host.covering;
  }

  /** @param {string} report */
  static async copy(report, title = 'Copy as a report') {
    // The clipboard is missing on plain HTTP, and the user may refuse it.
    if (await navigator.clipboard?.writeText(report).then(() => true, () => false)) return;
    const text = make('textarea', { id: 'report', readOnly: true, rows: 16, value: report, 'aria-label': 'Report' });
    openSheet(title, make('p', {}, 'This browser did not allow copying. Press Ctrl+C.'), text);
    text.select();
  }

  /** @param {WhyState} state */
  follow({ open, working, featured, tick_after: tickAfter }) {
    this.page.host.explain(open, featured);
    clearTimeout(this.timer);
    if (tickAfter) this.timer = setTimeout(() => this.apply('why tick'), tickAfter);
    if (working && !this.isAdvancing) this.advance();
  }

  /** Each slice is a request of its own, so that the user's requests are answered in between. */
  async advance() {
    const { run } = this.page;
    this.isAdvancing = true;
    const slice = () => run.wait(run.core.ask('why_action', { action: 'advance' }));
    /** @type {WhyState | null} */
    let state = await slice();
    for (; state?.working; state = await slice()) if (this.panel.isVisible) await this.panel.draw();
    this.isAdvancing = false;
    if (state) await run.act('stand');
  }
}
