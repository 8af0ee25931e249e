// One sentence above the page, with the buttons that belong to it.
/// <reference path="./globals.d.ts" />
/* global at, make */
/* exported Notice */
'use strict';

/** @typedef {[label: string, act: () => unknown]} NoticeButton */

class Notice {
  /** @param {HTMLElement} place */
  constructor(place) {
    this.place = place;
    this.shown = '';
    place.hidden = true;
  }

  /** @param {string} id */
  static abovePage(id) {
    const bar = make('div', { id, className: 'notice-bar', role: 'status' });
    at('bar').after(bar);
    return new Notice(bar);
  }

  /**
   * Empty words hide the notice.
   * @param {string} words
   * @param {...NoticeButton} buttons
   */
  say(words, ...buttons) {
    const shown = JSON.stringify([words, ...buttons.map(([label]) => label)]);
    // A screen reader announces every change.
    if (shown !== this.shown) this.place.replaceChildren(make('span', {}, words), ...buttons.map(([label]) => make('button', { type: 'button' }, label)));
    this.place.querySelectorAll('button').forEach((one, i) => { [, one.onclick] = buttons[i]; });
    this.place.hidden = !words;
    this.shown = shown;
  }
}
