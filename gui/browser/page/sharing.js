// Asks the core for something that others will read, and tells the user what it has replaced or left out. A sheet does the
// telling, because a slide hides the prompt.
/// <reference path="./globals.d.ts" />
/* global make, openSheet */
/* exported Sharing */
'use strict';

/** @typedef {{notice: string, pseudonyms: boolean}} SharedAnswer */

class Sharing {
  /**
   * @param {RunApi} run
   * @param {string} title Of the sheet.
   * @param {string} request
   * @param {object} question
   */
  constructor(run, title, request, question) {
    this.run = run;
    this.title = title;
    this.request = request;
    this.question = question;
  }

  /**
   * @template T
   * @param {(answer: T) => Promise<Node[] | void>} deliver May return more for the sheet to show, or throw a sentence.
   */
  async send(deliver, hasRealData = false) {
    const offer = make('button', { type: 'button', onclick: () => this.send(deliver, true) }, 'Use the real data');
    const asked = this.run.core.ask(this.request, { ...this.question, real_data: hasRealData });
    try {
      if (!await this.run.wait(asked.catch(() => true))) return;
      /** @type {T & SharedAnswer} */
      const answer = await asked;
      const shown = [...await deliver(answer) ?? [], ...answer.notice ? [make('p', {}, answer.notice)] : [], ...answer.pseudonyms ? [offer] : []];
      if (shown.length) openSheet(this.title, ...shown);
      else if (hasRealData) openSheet(this.title, make('p', {}, 'It now has the real keys, values and names.'));
    } catch (error) {
      const { message } = /** @type {Error} */ (error);
      openSheet(this.title, make('p', {}, message), ...!hasRealData && message.includes('anonymized') ? [offer] : []);
    }
  }
}
