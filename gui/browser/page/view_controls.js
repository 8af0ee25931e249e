// Turns wheel, key and text input on a picture into view actions (scroll, zoom, filter). The picture itself says which
// gestures and text boxes it has, so this file knows no particular view.
/// <reference path="./globals.d.ts" />
/* global make */
/* exported ViewControls */
'use strict';

/** @type {Record<string, string>} */
const kGestureKeys = { '+': 'zoom-in', '=': 'zoom-in', '-': 'zoom-out', 0: 'zoom-reset', PageUp: 'page-up', PageDown: 'page-down' };
const kWheelPixelsPerGesture = 30;

class ViewControls {
  /**
   * @param {BoardApi} board
   * @param {(viewAction: string) => unknown} apply Applies an action and redraws.
   */
  constructor(board, apply) {
    this.board = board;
    this.apply = apply;
    /** @type {Record<string, string>} */
    this.gestures = {};
    /** @type {Map<string, HTMLInputElement>} */
    this.inputs = new Map();
    this.wheeled = 0;
    board.place.addEventListener('wheel', (event) => this.onWheel(event), { passive: false });
    board.place.addEventListener('keydown', (event) => this.onKey(event));
  }

  /**
   * Lays an input over each text box. An input stays transparent until it has the focus, because the picture draws the box.
   * @param {Picture} picture
   */
  show({ gestures = {}, fields = [] }) {
    this.gestures = gestures;
    for (const [verb, input] of this.inputs) input.hidden = fields.every((field) => field.verb !== verb);
    for (const { at: [left, top, width, height], verb, text, placeholder, sentence } of fields) {
      const input = this.inputs.get(verb) ?? this.addInput(verb, sentence);
      Object.assign(input.style, { left: `${left}px`, top: `${top}px`, width: `${width}px`, height: `${height}px` });
      input.placeholder = placeholder;
      input.setAttribute('aria-label', placeholder || verb);
      if (document.activeElement !== input) input.value = text;
    }
  }

  /**
   * @param {string} verb
   * @param {boolean} takesSentence Whether the text is prose, which is applied on Enter and not after every edit.
   */
  addInput(verb, takesSentence) {
    const input = make('input', { className: 'view-field', autocomplete: 'off', spellcheck: false, 'data-verb': verb });
    const apply = () => this.apply(`${verb} ${input.value}`);
    input.classList.toggle('sentence', takesSentence);
    if (takesSentence) input.onkeydown = ({ key }) => { if (key === 'Enter') apply(); };
    else input.oninput = apply;
    this.board.sheet.append(input);
    this.inputs.set(verb, input);
    return input;
  }

  /** @param {WheelEvent} event */
  onWheel(event) {
    const isSideways = event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY);
    const delta = Math.abs(event.deltaX) > Math.abs(event.deltaY) ? event.deltaX : event.deltaY;
    let names = isSideways ? ['left', 'right'] : ['up', 'down'];
    if (event.ctrlKey) names = ['zoom-in', 'zoom-out'];
    const action = this.gestures[names[delta > 0 ? 1 : 0]];
    // At the end of the view the wheel scrolls the page.
    if (!action) return;
    event.preventDefault();
    this.wheeled += event.deltaMode === WheelEvent.DOM_DELTA_PIXEL ? Math.abs(delta) : kWheelPixelsPerGesture;
    if (this.wheeled < kWheelPixelsPerGesture) return;
    this.wheeled = 0;
    this.apply(action);
  }

  /** @param {KeyboardEvent} event */
  onKey(event) {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const input = [...this.inputs.values()].find((one) => !one.hidden);
    const action = this.gestures[kGestureKeys[event.key]];
    if (event.target instanceof HTMLInputElement) {
      if (event.key !== 'Escape' && event.key !== 'Enter') return;
      this.board.place.focus();
    } else if (event.key === '/' && input) {
      input.focus();
    } else if (action) {
      this.apply(action);
    } else {
      return;
    }
    event.preventDefault();
  }
}
