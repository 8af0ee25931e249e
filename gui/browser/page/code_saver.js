// Saves the code in a classroom editor to the server, and holds each edit until the server has it.
/// <reference path="./globals.d.ts" />
/* global make */
/* exported CodeSaver */
'use strict';

const kCodeSaveDelayMillis = 2000;

class CodeSaver {
  /** @param {(code: object) => Promise<unknown>} send Rejects with `isRefused` if the server answered with an error. */
  constructor(send) {
    this.send = send;
    /** @type {Map<string, object>} The code that the server lacks, by exercise. */
    this.unsaved = new Map();
    this.timer = 0;
    this.sending = Promise.resolve('');
    this.warning = make('p', { className: 'bad', role: 'alert' });
    addEventListener('beforeunload', (event) => {
      if (!this.unsaved.size) return;
      event.preventDefault();
      this.flush();
    });
  }

  /**
   * @param {string} exercise
   * @param {object} code
   */
  save(exercise, code) {
    this.unsaved.set(exercise, structuredClone(code));
    this.flushSoon();
  }

  flushSoon() {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.flush(), kCodeSaveDelayMillis);
  }

  /**
   * Sends one request at a time, so that an older version cannot overtake a newer one.
   * @returns {Promise<string>} The server's reason if it refused the code, or an empty string.
   */
  flush() {
    clearTimeout(this.timer);
    this.sending = this.sending.then(() => this.sendUnsaved());
    return this.sending;
  }

  async sendUnsaved() {
    let refusal = '';
    let failure = '';
    for (const [exercise, code] of this.unsaved) {
      try {
        await this.send(code);
        if (this.unsaved.get(exercise) === code) this.unsaved.delete(exercise);
      } catch (error) {
        const { isRefused, message } = /** @type {Error & {isRefused?: boolean}} */ (error);
        if (isRefused) refusal = message;
        failure = refusal || 'The classroom server is not responding. Keep this page open until it is back.';
      }
    }
    this.warn(failure && `Your code is not saved. ${failure}`);
    // A refusal can be temporary too: a proxy answers for a server that is restarting.
    if (failure) this.flushSoon();
    return refusal;
  }

  /** @param {string} text */
  warn(text) {
    // A screen reader announces every assignment.
    if (this.warning.textContent !== text) this.warning.textContent = text;
  }
}
