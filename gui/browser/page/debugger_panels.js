// The panels of the Debugger workspace: pictures drawn by the core, and lists of breakpoints, pinned values, next steps
// and server log lines.
/// <reference path="./globals.d.ts" />
/* global Board, Icons, make, ViewControls */
/* exported ListPanel, PicturePanel */
'use strict';

class DebuggerPanel {
  /**
   * @param {string} name
   * @param {string} title
   */
  constructor(name, title) {
    this.name = name;
    this.title = title;
    this.subtitle = make('span', { className: 'subtitle' });
    this.maximize = make('button', { type: 'button', className: 'maximize', title: 'Maximize', 'aria-label': `Maximize ${title}`,
      'aria-pressed': false, 'data-icon': 'window' });
    this.body = make('div', { className: 'body', tabIndex: 0, role: 'group', 'aria-label': title });
    this.element = make('section', { className: 'panel', id: `panel-${name}` },
      make('header', {}, make('h2', {}, title), this.subtitle, this.maximize), this.body);
    /** @type {HTMLSelectElement | null} */
    this.picker = null;
  }

  get isVisible() {
    return this.body.clientWidth > 0;
  }

  /** @param {(member: number) => void} onPick */
  addMemberPicker(onPick) {
    const picker = make('select', { 'aria-label': `Member shown in ${this.title}` });
    picker.onchange = () => onPick(Number(picker.value));
    this.maximize.before(picker);
    this.picker = picker;
  }

  /**
   * @param {number} count
   * @param {number} shown
   * @param {number} pinned
   */
  showMembers(count, shown, pinned) {
    if (!this.picker) return;
    if (this.picker.length !== count + 1) {
      this.picker.replaceChildren(...Array.from({ length: count + 1 }, (_, no) => make('option', { value: no }, `n${no}`)));
    }
    this.picker.options[0].textContent = shown === pinned ? 'auto' : `auto: n${shown}`;
    this.picker.value = String(shown === pinned ? pinned : 0);
  }

  /** @param {string} words */
  setSubtitle(words) {
    this.subtitle.textContent = words;
    this.subtitle.title = words;
  }
}

class PicturePanel extends DebuggerPanel {
  /**
   * @param {string} name The view's name in the core.
   * @param {string} title
   * @param {RunApi} run
   * @param {(ref: Ref, anchor: HTMLElement) => unknown} openMenu
   */
  constructor(name, title, run, openMenu) {
    super(name, title);
    this.run = run;
    this.openMenu = openMenu;
    /** @type {PainterApi | null} */
    this.painter = null;
    this.member = 1;
    this.requests = 0;
    this.body.classList.add('board');
    this.board = new Board(this.body, (item, button) => this.press(item, button));
    this.board.isOneTabStop = true;
    this.board.onMenu = (item, button) => this.showMenu(item, button);
    this.controls = new ViewControls(this.board, (action) => this.draw(action));
    this.board.canvas.onclick = () => run.choose(null);
  }

  async draw(viewAction = '') {
    const { painter, run } = this;
    if (!painter || !this.isVisible) return;
    const request = ++this.requests;
    const { clientWidth: width, clientHeight: height } = this.body;
    /** @type {Picture | null} */
    const picture = await run.wait(run.core.ask('picture', { view: this.name, width, height, percent: painter.percent,
      member: this.member, chosen: run.chosen, view_action: viewAction }));
    if (request !== this.requests || !picture?.shapes) return;
    this.board.show(painter, picture, width, run.chosen);
    this.controls.show(picture);
    this.setSubtitle(picture.subtitle);
  }

  /**
   * A click selects an item, which highlights it in all views. A second click opens its menu, so that the menu can be
   * reached by touch and keyboard too.
   * @param {Item} item
   * @param {HTMLElement} button
   */
  press(item, button) {
    if (item.command && (item.button || item.press)) return this.run.execute(item.command);
    if (item.view_action) this.draw(item.view_action);
    if (!item.ref) return null;
    const isSelected = JSON.stringify(item.ref) === JSON.stringify(this.run.chosen);
    return isSelected && !item.view_action ? this.openMenu(item.ref, button) : this.run.choose(item.ref);
  }

  /**
   * @param {Item} item
   * @param {HTMLElement} button
   */
  showMenu({ ref }, button) {
    if (!ref) return;
    this.run.choose(ref);
    this.openMenu(ref, button);
  }
}

/**
 * @typedef {object} ListRow
 * @property {string} text
 * @property {string} [value] Shown at the right.
 * @property {string} [className]
 * @property {string} [command] Runs when the row is clicked.
 * @property {string} [remove] Runs when the row's Remove button is clicked.
 */

class ListPanel extends DebuggerPanel {
  /**
   * @param {string} name
   * @param {string} title
   * @param {RunApi} run
   * @param {string} empty What the panel says when it has no rows.
   */
  constructor(name, title, run, empty) {
    super(name, title);
    this.run = run;
    this.empty = empty;
    this.shown = '';
  }

  /**
   * @param {string} label
   * @param {(button: HTMLElement) => unknown} onClick
   */
  addPlusButton(label, onClick) {
    const button = make('button', { type: 'button', className: 'add', title: label, 'aria-label': label, 'data-icon': 'plus' });
    button.onclick = () => onClick(button);
    this.maximize.before(button);
  }

  /**
   * @param {ListRow[]} rows
   * @returns {boolean} Whether they differ from the rows shown before.
   */
  show(rows) {
    // Replacing equal rows would drop the focus and the scroll position.
    const wanted = JSON.stringify(rows);
    if (wanted === this.shown) return false;
    this.shown = wanted;
    const hadFocus = this.body.contains(document.activeElement);
    this.body.replaceChildren(rows.length ? make('ul', {}, ...rows.map((row) => this.row(row))) : make('p', {}, this.empty));
    if (hadFocus) this.body.focus({ preventScroll: true });
    return true;
  }

  /** @param {ListRow} row */
  row({ text, value = '', className = '', command, remove }) {
    const cells = [make('span', { className: 'text', title: text }, text), make('span', { className: 'value' }, value)];
    const item = make('li', { className });
    item.append(...command ? [make('button', { type: 'button', tabIndex: this.name === 'server-log' ? -1 : 0,
      onclick: () => this.run.execute(command) }, ...cells)] : cells);
    if (remove) {
      item.append(make('button', { type: 'button', className: 'remove', title: 'Remove', 'aria-label': `Remove ${text}`,
        onclick: () => this.run.execute(remove) }, Icons.make('cross')));
    }
    return item;
  }
}
