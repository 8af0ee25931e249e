// The parts of a live figure (figure.js): a pane for each view, the code, the controls of its definition, and the time slider.
/// <reference path="./globals.d.ts" />
/* global Board, make, ViewControls */
/* exported FigureCode, FigureControls, FigurePane, FigureTime */
'use strict';

const kMemberRef = 1; // Ref::Kind::Member

/**
 * @typedef {object} FigureControl
 * @property {number} index
 * @property {'button' | 'step' | 'slider' | 'switch'} kind
 * @property {string} label
 * @property {boolean} offered
 * @property {boolean} current
 * @property {string[]} values
 * @property {number} value
 * @property {string} word
 */
/** @typedef {{stops: number, stop: number, from: number, millis: number, marks: {stop: number, label: string, fault: boolean}[]}} FigureTimeline */

class FigurePane {
  /**
   * @param {LiveFigure} figure
   * @param {number} pane
   */
  constructor(figure, pane) {
    this.figure = figure;
    /** @type {Item[]} */
    this.items = [];
    this.pathLength = 0;
    this.title = make('b');
    this.subtitle = make('span');
    const place = make('div', { className: 'board', tabIndex: 0, role: 'group' });
    this.heading = make('p', {}, this.title, this.subtitle);
    this.element = make('div', { className: 'pane' }, this.heading, place);
    // A drawing that is wider than a phone scrolls sideways, because its smallest labels cannot shrink.
    this.board = new Board(place, (item) => figure.act({ do: 'click', pane, item: this.items.indexOf(item) }), 100);
    this.controls = new ViewControls(this.board, (action) => figure.act({ do: 'view', pane, action }));
  }

  /**
   * @param {string} title
   * @param {Picture} picture
   * @param {number[]} clickable
   * @param {boolean} paints
   */
  show(title, picture, clickable, paints) {
    if (!this.figure.painter) return;
    this.items = picture.items;
    this.title.textContent = title;
    this.subtitle.textContent = picture.subtitle;
    this.heading.hidden = !title;
    this.element.style.width = `${Math.min(picture.size[0], this.figure.width)}px`;
    this.board.place.setAttribute('aria-label', `${title || 'Drawing'}. Arrow Down goes through its items.`);
    this.board.show(this.figure.painter, picture, this.figure.width, null, paints);
    this.followPath();
    // In a text, the wheel must go on scrolling the page.
    this.controls.show({ ...picture, gestures: { ...picture.gestures, up: '', down: '' } });
    for (const button of this.board.buttons.values()) {
      const { ref } = button.item;
      button.classList.toggle('acts', ref?.[0] === kMemberRef && clickable.includes(ref[1]));
    }
  }

  /** When a numbered path changes in a drawing that scrolls, brings as many of its last numbers into view as fit. */
  followPath() {
    const numbers = this.items.filter(({ name }) => /^\d+: /.test(name));
    if (numbers.length === this.pathLength) return;
    this.pathLength = numbers.length;
    const { place } = this.board;
    let [left, right] = [Infinity, -Infinity];
    for (const { at: [x, , width] } of numbers.sort((a, b) => parseInt(b.name, 10) - parseInt(a.name, 10))) {
      if (Math.max(right, x + width) - Math.min(left, x) > place.clientWidth) break;
      [left, right] = [Math.min(left, x), Math.max(right, x + width)];
    }
    place.scrollLeft = left < right ? (left + right - place.clientWidth) / 2 : 0;
  }

  /** @param {Picture} picture */
  paint(picture) {
    this.figure.painter?.show(this.board.canvas, picture);
  }
}

/**
 * @typedef {object} FigureCodeRow
 * @property {'heading' | 'code' | 'fold' | 'hint'} kind
 * @property {'plain' | 'lit' | 'struck' | 'faulty' | 'fixed'} look
 * @property {string} text
 * @property {[text: string, color: number][]} parts
 * @property {string} note
 * @property {string} gutter
 * @property {boolean} ran
 * @property {SourceLine | null} source
 */

/** A step's listings, as text that can be found and copied. The core has broken them into rows. */
class FigureCode {
  /** @param {LiveFigure} figure */
  constructor(figure) {
    this.figure = figure;
    this.element = make('div', { className: 'listing', role: 'group', 'aria-label': 'Code' });
  }

  /**
   * @param {FigureCodeRow[]} rows
   * @param {Picture | undefined} picture
   */
  show(rows, picture) {
    const { element, figure } = this;
    if (!picture) return element.remove();
    const hadFocus = element.contains(document.activeElement);
    if (!element.isConnected) figure.paneArea.append(element);
    Object.assign(element.style, { width: `${picture.size[0]}px`, height: `${picture.size[1]}px` });
    element.replaceChildren(...rows.map((row, index) => {
      const line = make('div', {}, ...this.contentsOf(row, index));
      Object.assign(line.dataset, { kind: row.kind, look: row.look, gutter: row.gutter, ran: row.ran });
      return line;
    }));
    if (hadFocus) element.querySelector('button')?.focus();
  }

  /**
   * @param {FigureCodeRow} row
   * @param {number} item
   */
  contentsOf({ kind, look, text, parts, note, source }, item) {
    const { figure } = this;
    if (kind === 'hint') return [text];
    if (kind === 'fold') return [make('button', { type: 'button', onclick: () => figure.act({ do: 'click', pane: figure.panes.length, item }) }, text)];
    const href = source && figure.sourceUrl?.(source);
    if (kind === 'heading') return [make('b', {}, text), ' ', href ? make('a', { href }, note) : note];
    const tokens = parts.map(([part, color], index) => {
      const token = make('span', {}, index === 0 ? part.trimStart() : part);
      token.style.color = figure.painter?.inks[color] ?? '';
      return token;
    });
    const indent = ' '.repeat(text.length - text.trimStart().length);
    return [indent, make(look === 'struck' ? 's' : 'span', {}, ...tokens), note && make('i', {}, note)];
  }
}

class FigureControls {
  /**
   * @param {LiveFigure} figure
   * @param {() => Promise<unknown>} openInDebugger
   */
  constructor(figure, openInDebugger) {
    this.figure = figure;
    /** @type {FigureControl[]} */
    this.steps = [];
    // The step that was asked for last, from 0. It is ahead of the core's answers while keys are pressed quickly.
    this.step = -1;
    /** @type {Map<number, (control: FigureControl) => void>} */
    this.updaters = new Map();
    this.sliders = make('div', { className: 'sliders' });
    this.reset = make('button', { type: 'button', className: 'reset', onclick: () => this.takeStep(-1) }, 'Reset');
    const onclick = () => figure.enqueue(openInDebugger);
    this.buttons = make('div', { className: 'controls' }, this.reset, make('button', { type: 'button', className: 'link', onclick }, 'Open in the debugger'));
    this.buttons.onkeydown = (event) => this.stepByArrow(event);
  }

  /** @param {KeyboardEvent} event */
  stepByArrow(event) {
    const by = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (!by || event.altKey || event.ctrlKey || event.metaKey || !this.takeStep(this.step + by)) return;
    event.preventDefault();
    /** @type {NodeListOf<HTMLElement>} */
    const buttons = this.buttons.querySelectorAll('.step');
    (buttons[this.step] ?? this.reset).focus();
  }

  /** @param {FigureControl[]} controls */
  show(controls) {
    this.steps = controls.filter(({ kind }) => kind === 'step');
    for (const control of controls) {
      if (!this.updaters.has(control.index)) {
        const add = { slider: this.addSlider, switch: this.addSwitch, button: this.addButton, step: this.addButton }[control.kind];
        this.updaters.set(control.index, add.call(this, control));
      }
      this.updaters.get(control.index)?.(control);
    }
  }

  /**
   * Returns false if there is no such step. Step -1 is the opening.
   * @param {number} step
   */
  takeStep(step) {
    if (step < -1 || step >= this.steps.length) return false;
    this.step = step;
    if (step < 0) this.figure.enqueue(async () => this.figure.show(await this.figure.ask({ do: 'reset' })));
    else this.figure.act({ do: 'use', control: this.steps[step].index });
    return true;
  }

  /** @param {FigureControl} first */
  addButton({ index, kind }) {
    const step = this.steps.findIndex((one) => one.index === index);
    const label = make('span');
    const button = make('button', { type: 'button', className: kind }, step < 0 ? null : make('b', {}, String(step + 1)), label);
    button.onclick = () => {
      if (step >= 0) this.takeStep(step);
      else if (button.getAttribute('aria-disabled') !== 'true') this.figure.act({ do: 'use', control: index });
    };
    this.reset.before(button);
    return (/** @type {FigureControl} */ now) => {
      label.textContent = now.label;
      // A disabled button would drop the keyboard's focus.
      button.setAttribute('aria-disabled', String(!now.offered));
      if (step >= 0) button.setAttribute('aria-current', now.current ? 'step' : 'false');
    };
  }

  /** @param {FigureControl} first */
  addSwitch({ index, label }) {
    const input = make('input', { type: 'checkbox', role: 'switch', onchange: () => this.figure.act({ do: 'use', control: index }) });
    this.reset.after(make('label', { className: 'switch' }, input, label));
    return (/** @type {FigureControl} */ now) => {
      input.checked = now.current;
    };
  }

  /** @param {FigureControl} first */
  addSlider({ index, label, values }) {
    const input = make('input', { type: 'range', max: values.length - 1 });
    const shown = make('b', { 'aria-hidden': 'true' });
    shown.style.minWidth = `${Math.max(...values.map((one) => one.length))}ch`;
    const showValue = (word = values[input.valueAsNumber]) => {
      shown.textContent = word;
      input.setAttribute('aria-valuetext', shown.textContent);
    };
    let isAhead = false;
    input.oninput = async () => {
      const value = input.valueAsNumber;
      isAhead = true;
      showValue();
      await this.figure.adjust({ do: 'use', control: index, value });
      if (value === input.valueAsNumber) isAhead = false;
    };
    this.sliders.append(make('label', {}, label, input, shown));
    return (/** @type {FigureControl} */ now) => {
      if (isAhead) return;
      input.valueAsNumber = now.value;
      showValue(now.word);
    };
  }
}

class FigureTime {
  /** @param {LiveFigure} figure */
  constructor(figure) {
    this.figure = figure;
    this.isPlaying = false;
    this.isAhead = false; // the thumb has moved since the core's last answer
    this.shownMarks = '';
    this.button = make('button', { type: 'button', onclick: () => this.toggle() }, 'Play');
    this.input = make('input', { type: 'range', 'aria-label': 'Time', oninput: () => this.drag() });
    this.marks = make('div', { className: 'marks', 'aria-hidden': 'true' });
    this.clock = make('span', { className: 'clock' });
    this.element = make('div', { className: 'time', hidden: true }, this.button, make('div', { className: 'track' }, this.marks, this.input), this.clock);
  }

  toggle() {
    const { value, max } = this.input;
    return this.isPlaying ? this.figure.pause() : this.figure.play(value === max ? 0 : Number(value) + 1);
  }

  async drag() {
    const stop = this.input.valueAsNumber;
    this.isAhead = true;
    await this.figure.adjust({ do: 'seek', stop });
    if (stop === this.input.valueAsNumber) this.isAhead = false;
  }

  /** @param {boolean} isPlaying */
  showPlaying(isPlaying) {
    this.isPlaying = isPlaying;
    this.button.textContent = isPlaying ? 'Pause' : 'Play';
  }

  /**
   * @param {FigureTimeline | null} time
   * @param {string} caption
   */
  show(time, caption) {
    this.element.hidden = !time;
    if (!time) return;
    this.input.max = String(time.stops - 1);
    this.input.disabled = this.button.disabled = time.stops < 2;
    if (!this.isAhead) this.input.valueAsNumber = time.stop;
    this.clock.textContent = `${(time.millis / 1000).toFixed(3)} s`;
    this.input.setAttribute('aria-valuetext', `${this.clock.textContent}: ${caption}`);
    const marks = JSON.stringify([time.marks, time.stops, this.figure.width]);
    if (marks !== this.shownMarks) this.showMarks(time);
    this.shownMarks = marks;
  }

  /**
   * Labels as many marks as have room, faults first.
   * @param {FigureTimeline} time
   */
  showMarks({ marks, stops }) {
    const width = this.marks.clientWidth;
    const letter = 0.6 * parseFloat(getComputedStyle(this.marks).fontSize);
    /** @type {[left: number, right: number][]} */
    const taken = [];
    this.marks.replaceChildren();
    for (const { stop, label, fault } of [...marks].sort((a, b) => Number(b.fault) - Number(a.fault))) {
      const [x, size] = [width * stop / Math.max(stops - 1, 1), letter * (label.length + 1)];
      const left = x + size > width ? x - size : x;
      if (left < 0 || taken.some(([from, to]) => left < to && from < left + size)) continue;
      taken.push([left, left + size]);
      const mark = make('span', { className: `${fault ? 'fault' : ''} ${left < x ? 'leftward' : ''}` }, label);
      mark.style.left = `${x}px`;
      this.marks.append(mark);
    }
  }
}
