// Turns wheel, key, drag and text input on a picture into view actions (scroll, zoom, filter). The picture itself says
// which gestures and text boxes it has, so this file knows no particular view.
/// <reference path="./globals.d.ts" />
/* global make */
/* exported ViewControls */
'use strict';

/** @type {Record<string, string>} */
const kGestureKeys = { '+': 'zoom-in', '=': 'zoom-in', '-': 'zoom-out', 0: 'zoom-reset', PageUp: 'page-up', PageDown: 'page-down', Delete: 'delete' };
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
    /** @type {Item[]} */
    this.targets = [];
    /** The verb and text of the box that has asked for the focus. */
    this.focused = '';
    board.place.addEventListener('pointerdown', (event) => this.beginDrag(event));
    document.addEventListener('paste', (event) => this.onPaste(event));
  }

  /** @param {PointerEvent} down A finger scrolls the page instead, and its tap is a click. */
  beginDrag(down) {
    const drag = /** @type {{item?: Item}} */ (down.target).item?.drag;
    if (!drag || down.button !== 0 || down.pointerType === 'touch') return;
    const { place, canvas } = this.board;
    /** @type {(how: string, event: PointerEvent) => unknown} */
    const report = (how, { clientX, clientY }) => {
      const box = canvas.getBoundingClientRect();
      const scale = canvas.offsetWidth / box.width;
      const [x, y] = [(clientX - box.left) * scale, (clientY - box.top) * scale];
      const target = this.targets.find(({ at: [left, top, width, height] }) => x >= left && x < left + width && y >= top && y < top + height);
      return this.apply(`${drag} ${how}${target ? ` ${target.drop} ${Math.floor((1000 * (x - target.at[0])) / target.at[2])}` : ''}`);
    };
    // The capture also keeps the click from the item.
    place.setPointerCapture(down.pointerId);
    place.onpointermove = (event) => report('over', event);
    place.onpointerup = (event) => {
      place.onpointermove = place.onpointerup = null;
      report('to', event);
    };
    report('over', down);
  }

  /** @param {ClipboardEvent} event An input would drop the line breaks of several lines. */
  onPaste(event) {
    const text = event.clipboardData?.getData('text') ?? '';
    const { activeElement } = document;
    if (!this.gestures.paste || !this.board.place.contains(activeElement)) return;
    const isInput = activeElement instanceof HTMLInputElement;
    if (isInput && !text.trim().includes('\n')) return;
    event.preventDefault();
    this.board.place.focus();
    this.apply(`${isInput ? activeElement.dataset.verb : this.gestures.paste} ${text}`);
  }

  /**
   * Lays an input over each text box. An input stays transparent until it has the focus, because the picture draws the box.
   * @param {Picture} picture
   */
  show({ gestures = {}, fields = [], items = [] }) {
    this.gestures = gestures;
    this.targets = items.filter(({ drop }) => drop);
    for (const [verb, input] of this.inputs) input.hidden = fields.every((field) => field.verb !== verb);
    for (const { at: [left, top, width, height], verb, text, placeholder, sentence, draft_verb: draftVerb } of fields) {
      const input = this.inputs.get(verb) ?? this.addInput(verb, sentence, draftVerb);
      Object.assign(input.style, { left: `${left}px`, top: `${top}px`, width: `${width}px`, height: `${height}px` });
      input.placeholder = placeholder;
      input.setAttribute('aria-label', placeholder || verb);
      // A line that was typed but not entered is still there when the user comes back.
      if (input.dataset.text !== text) input.classList.remove('draft');
      input.dataset.text = text;
      if (document.activeElement !== input && !input.classList.contains('draft')) input.value = text;
    }
    const wanted = fields.find(({ focus }) => focus);
    const was = this.focused;
    this.focused = wanted ? `${wanted.verb} ${wanted.text}` : '';
    const input = wanted && this.focused !== was && document.activeElement?.id !== 'line' ? this.inputs.get(wanted.verb) : null;
    input?.focus();
    input?.select();
  }

  /**
   * @param {string} verb
   * @param {boolean} takesSentence Whether the text is prose, which is applied on Enter and not after every edit.
   * @param {string} [draftVerb] It takes the verb's place after every edit of such prose.
   */
  addInput(verb, takesSentence, draftVerb) {
    const input = make('input', { className: 'view-field', autocomplete: 'off', spellcheck: false, 'data-verb': verb });
    const apply = () => this.apply(`${verb} ${input.value}`);
    input.classList.toggle('sentence', takesSentence);
    const keepDraft = () => {
      input.classList.add('draft');
      if (draftVerb) this.apply(`${draftVerb} ${input.value}`);
    };
    input.oninput = takesSentence ? keepDraft : apply;
    input.onkeydown = ({ key }) => {
      if (key === 'Enter' || key === 'Escape') input.classList.remove('draft');
      if (key === 'Enter' && takesSentence) apply();
    };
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
