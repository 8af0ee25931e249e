// Shows long work, and the input that waits behind it. client.js keeps that input in order.
/// <reference path="./globals.d.ts" />
/* global at, Icons, make */
/* exported InputQueue */
'use strict';

const kBusyDelayMillis = 300;
const kMaxQueueRows = 50;

/** @type {Record<string, string>} By request. */
const kInputLabels = { step: 'Step', back: 'Back', undo: 'Undo', tick: 'Play', drag: 'Move on the timeline', origin: 'Go to the origin',
  violation: 'Go to the violation', 'lab on': 'Continue the lab', 'lab part': 'Go to a part of the lab', 'lab answer': 'Answer the question',
  'lab again': 'Restart the part', 'lab hint': 'Show a hint', 'lab show': 'Show the solution' };

class InputQueue {
  /**
   * Returns an empty label for a request that the page makes for itself.
   * @param {string} request
   * @param {{line?: string, lines?: string[], do?: string}} parameters
   */
  static label(request, { line, lines, do: operation }) {
    return line ?? lines?.join('; ') ?? kInputLabels[operation ? `${request} ${operation}` : request] ?? '';
  }

  /** @param {PageApi} page */
  constructor(page) {
    this.page = page;
    this.core = page.run.core;
    this.timer = 0;
    this.shown = '';
    this.core.onQueue = () => this.show();
    page.run.addEventListener('busy', (event) => this.setBusy(/** @type {CustomEvent} */ (event).detail));
    at('stop').onclick = () => this.stop();
    at('cancel-queue').onclick = () => this.cancel(this.core.inputs);
  }

  /** @param {boolean} isBusy */
  setBusy(isBusy) {
    clearTimeout(this.timer);
    at('run').setAttribute('aria-busy', String(isBusy));
    // Setting `hidden` costs a frame, even if it is set already.
    at('busy').toggleAttribute('hidden', true);
    if (!isBusy) return;
    this.timer = setTimeout(() => {
      at('busy').hidden = false;
      this.show();
    }, kBusyDelayMillis);
  }

  /** What waits was meant to follow the whole command, so it is canceled too. */
  stop() {
    this.page.crank.pause();
    if (this.core.inputs.some(({ isRunning }) => !isRunning)) this.page.run.tell('output');
    this.cancel(this.core.inputs);
    this.core.stop();
  }

  /** @param {QueuedInput[]} inputs */
  cancel(inputs) {
    for (const { id, label } of inputs) {
      if (this.core.cancel(id)) this.page.console.print([{ kind: 'note', text: `Canceled before it ran: ${label}` }]);
    }
    if (document.activeElement === document.body || at('busy').contains(document.activeElement)) at('line').focus();
  }

  show() {
    if (at('busy').hidden) return;
    const { inputs } = this.core;
    // Replacing equal rows would drop the focus, or a click that has begun.
    if (JSON.stringify(inputs) === this.shown) return;
    this.shown = JSON.stringify(inputs);
    const waiting = inputs.filter(({ isRunning }) => !isRunning);
    at('running').textContent = inputs[0]?.isRunning ? `Running: ${inputs[0].label}` : 'Working…';
    at('queue').hidden = waiting.length === 0;
    at('queue-count').textContent = `${waiting.length} waiting${waiting.length > kMaxQueueRows ? `; the first ${kMaxQueueRows} are listed` : ''}`;
    at('queue-list').replaceChildren(...waiting.slice(0, kMaxQueueRows).map((one) => make('li', {}, make('code', {}, one.label),
      make('button', { type: 'button', className: 'link', 'aria-label': `Cancel ${one.label}`, onclick: () => this.cancel([one]) }, Icons.make('cross')))));
  }
}
