// The gallery of etcd's bugs and common questions, with its search box, and a bug's story. The core does the searching.
/// <reference path="./globals.d.ts" />
/* global at, LiveFigure, make, Words */
/* exported BugGallery */
'use strict';

/** @typedef {{kind: 'bug' | 'report' | 'question', name: string, title: string, label: string, summary: string, note: string, script: string,
 *   story: string, background: string}} BugHit */

class BugGallery {
  /** @param {PageApi} page */
  constructor(page) {
    this.page = page;
    this.box = /** @type {HTMLInputElement} */ (at('bug-query'));
    this.box.oninput = () => this.search(this.box.value);
    at('bug-search').onsubmit = (event) => {
      event.preventDefault();
      at('bug-list').querySelector('button')?.click();
    };
  }

  /** @param {string} query */
  async search(query) {
    if (this.box.value !== query) this.box.value = query;
    const asked = this.box.value;
    /** @type {{heading: string, hits: BugHit[], examples: string[]}} */
    const { heading, hits, examples } = await this.page.run.core.ask('bugs', { query: asked });
    if (asked !== this.box.value) return;
    if (!at('bug-examples').hasChildNodes()) {
      at('bug-examples').append(...examples.map((one) => make('button', { type: 'button', onclick: () => this.search(one) }, one)));
    }
    at('bug-heading').textContent = heading;
    at('bug-list').replaceChildren(...hits.map((hit) => this.card(hit)));
    this.page.router?.showPlace('bugs', asked);
  }

  /** @param {BugHit} hit */
  card(hit) {
    // Only the site has the text pages. orrery.html and a classroom have the app alone.
    const read = hit.kind === 'question' && at('texts') ? make('a', { href: `questions.html#${hit.name}`, 'aria-label': `Read about it: ${hit.title}` }, 'Read about it') : '';
    return make('li', {}, make('button', { type: 'button', onclick: () => this.open(hit) },
      make('b', {}, hit.title), make('small', {}, hit.label), make('span', {}, hit.summary.replaceAll('`', '')), hit.note ? make('strong', {}, hit.note) : ''), read);
  }

  /**
   * The bug with this issue number or name.
   * @param {string} name
   */
  async find(name) {
    /** @type {{heading: string, hits: BugHit[]}} */
    const { heading, hits } = await this.page.run.core.ask('bugs', { query: name });
    if (hits.length === 0) throw new Error(heading);
    return hits.find((hit) => hit.name === name) ?? hits[0];
  }

  /** @param {BugHit} hit */
  open(hit) {
    return hit.story ? this.openStory(hit.name) : this.play(hit);
  }

  /**
   * On the site, a bug has one page, to which the book and the museum link too. The app alone shows the story itself.
   * @param {string} name
   */
  async openStory(name) {
    const { page } = this;
    if (!at('texts')) return page.showStart('story', name);
    await page.router?.update();
    await page.documents.drafts.keep();
    return location.assign(`bugs/${name}.html`);
  }

  /** @param {string} name */
  async showStory(name) {
    const { page, page: { run: { core } } } = this;
    const article = /** @type {HTMLElement} */ (at('story').querySelector('article'));
    article.replaceChildren();
    const hit = await this.find(name);
    if (!hit.story) return this.play(hit);
    // A #story address leaves the history, or Back would lead to the bug's page again.
    if (at('texts')) return location.replace(`bugs/${hit.name}.html`);
    const { text } = await core.ask('file', { path: hit.story });
    const figure = make('figure', { className: 'live' }, make('div', { className: 'panes' }), make('p', { className: 'caption', role: 'status' }), make('div', { className: 'controls' }));
    figure.dataset.figure = JSON.stringify({ path: hit.story, text, files: {} });
    const title = make('h1', { tabIndex: -1 }, hit.title);
    article.replaceChildren(title, make('small', {}, hit.label), make('p', {}, hit.summary), figure, ...Words.page(hit.background));
    title.focus();
    page.router?.showPlace('story', hit.name);
    return new LiveFigure(figure, core, () => this.debugStory(hit)).ready;
  }

  /**
   * Opens the story's run with the bug, at its harm.
   * @param {BugHit} hit
   */
  debugStory({ story, title }, layout = 'overview') {
    return this.page.enter(() => this.page.run.act('runs', { do: 'story', path: story, name: title }), layout);
  }

  /** @param {BugHit} hit */
  play({ kind, title, script }) {
    const { page, page: { run } } = this;
    return page.enter(async () => {
      const isOpen = await run.act('runs', { do: kind === 'question' ? 'open' : 'bug', path: script, name: title });
      // The script's own output would take the room that Why? needs.
      if (isOpen && kind !== 'question') at('hide-said').click();
      return isOpen && (kind !== 'question' || run.execute('jump here'));
    }, 'overview');
  }
}
