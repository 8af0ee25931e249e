// The panels that are lists of text and not pictures: breakpoints, pinned values, next steps, the server log, the
// invariants and the inspector.
/// <reference path="./globals.d.ts" />
/* global arrangeChildren, Icons, make, Panel */
/* exported addListPanels */
'use strict';

const kOpenDepth = 2; // of the inspector's tree
const kInvariantOrder = ['broken', 'mended', 'unknown', 'holds'];

/**
 * @typedef {object} ListRow
 * @property {string} text
 * @property {string} [value] Shown at the right.
 * @property {string} [className]
 * @property {string} [command] Runs when the row is clicked.
 * @property {string} [remove] Runs when the row's Remove button is clicked.
 */

/** @template Data */
class ListPanel extends Panel {
  /**
   * @param {{name: string, title: string, help?: string}} about
   * @param {(answer: PanelsAnswer) => Data | null | Promise<Data | null>} fetch
   * @param {(data: Data) => (Node | string)[]} build
   */
  constructor(about, fetch, build) {
    super(about);
    this.fetch = fetch;
    this.build = build;
    this.shown = '';
    this.followsBottom = false;
    this.body.classList.add('list');
  }

  /** @param {PanelsAnswer} answer */
  async refresh(answer) {
    const data = await this.fetch(answer);
    // Replacing equal rows would drop the focus and the scroll position.
    if (data === null || JSON.stringify(data) === this.shown) return;
    this.shown = JSON.stringify(data);
    this.isEmpty = ['breakpoints', 'pinned'].includes(this.name) && this.shown === '[]';
    const hadFocus = this.body.contains(document.activeElement);
    const content = this.build(data);
    if (content[0] !== this.body.firstChild) this.body.replaceChildren(...content);
    if (hadFocus) this.body.focus({ preventScroll: true });
    if (this.followsBottom) this.body.scrollTop = this.body.scrollHeight;
  }

  /**
   * @param {string} label
   * @param {(button: HTMLElement) => unknown} onClick
   */
  addPlusButton(label, onClick) {
    const button = make('button', { type: 'button', className: 'tool', title: label, 'aria-label': label }, Icons.make('plus'));
    button.onclick = () => onClick(button);
    this.tools.append(button);
  }
}

/**
 * @param {RunApi} run
 * @param {string} empty What the list says when it has no rows.
 * @param {number} tabIndex Of each row.
 * @returns {(rows: ListRow[]) => Node[]}
 */
function rowsOf(run, empty, tabIndex = 0) {
  /** @param {ListRow} row */
  const item = ({ text, value = '', className = '', command, remove }) => {
    const cells = [make('span', { className: 'text', title: text }, text), make('span', { className: 'value' }, value)];
    // A double click runs the command once.
    const onclick = (/** @type {MouseEvent} */ { detail }) => command && detail < 2 && run.execute(command);
    return make('li', { className }, ...command ? [make('button', { type: 'button', tabIndex, onclick }, ...cells)] : cells,
      remove ? make('button', { type: 'button', className: 'tool', title: 'Remove', 'aria-label': `Remove ${text}`, onclick: () => run.execute(remove) },
        Icons.make('cross')) : '');
  };
  const list = make('ul', {});
  /** @type {Map<string, HTMLElement>} A step changes few rows, and the browser lays out only new ones. */
  let items = new Map();
  return (rows) => {
    const old = items;
    items = new Map();
    for (const row of rows) {
      let key = JSON.stringify(row);
      while (items.has(key)) key += '+';
      items.set(key, old.get(key) ?? item(row));
    }
    arrangeChildren(list, [...items.values()]);
    return [rows.length ? list : make('p', {}, empty)];
  };
}

/**
 * @param {Field} field
 * @returns {HTMLElement}
 */
function inspectorField({ name, value, inside }, depth = 1) {
  const words = [make('small', {}, name), ' ', value];
  if (!inside.length) return make('p', { className: 'field' }, ...words);
  return make('details', { className: 'field', open: depth < kOpenDepth }, make('summary', {}, ...words),
    ...inside.map((one) => inspectorField(one, depth + 1)));
}

/**
 * @param {RunApi} run
 * @param {Invariant} invariant
 */
function invariantRow(run, { name, meaning, state, sentence, since, check }) {
  const icon = { holds: 'check', broken: 'warn', mended: 'restart', unknown: 'dots' }[state];
  const act = check ? () => run.execute(check) : since && (() => run.goToViolation(since));
  const words = [make('b', {}, name), ' ', sentence, since ? ` (step ${since})` : ''];
  return make(act ? 'button' : 'p', { className: `claim ${state}`, title: meaning, onclick: act || null }, Icons.make(icon), make('span', {}, ...words));
}

/**
 * @param {PageApi} page
 * @param {Record<string, string>} help By the name of the panel.
 */
function addListPanels({ run, host, menu, console }, help) {
  /** @type {<Data>(name: string, title: string, fetch: ListPanel<Data>['fetch'], build: ListPanel<Data>['build']) => ListPanel<Data>} */
  const add = (name, title, fetch, build) => host.add(new ListPanel({ name, title, help: help[name] }, fetch, build));
  /** @type {(words: string, line: string) => MenuRow} */
  const draft = (words, line) => ({ words, act: () => console.draft(line) });

  add('breakpoints', 'Breakpoints', ({ breakpoints }) => breakpoints.map(({ number, text, hits, stopped }) => (
    { text, value: String(hits), className: stopped ? 'stopped' : '', remove: `delete ${number}` })),
  rowsOf(run, 'None. Add one with +.')).addPlusButton('Add a breakpoint', (button) => menu.open('Break when', [
    draft('a key changes…', 'break key hello'), draft('a condition holds…', 'break victims > 0'),
    draft('a value changes…', `break change n${run.member}.term`), draft('a message is delivered…', 'break message MsgVote'),
    { words: 'an invariant is violated', act: () => run.execute('break violation') }], button));

  add('pinned', 'Pinned values', ({ pins }) => pins.map(({ number, expression, before, after }) => ({ text: expression, remove: `unpin ${number}`,
    command: `last-change ${expression}`,
    value: before === after ? after : `${before} → ${after}`, className: before === after ? '' : 'changed' })),
  rowsOf(run, 'None. Pin one with +.')).addPlusButton('Pin a value', () => console.draft(`pin n${run.member}.rev`));

  add('next-steps', 'Next steps', ({ next }) => next.map((one) => (
    { text: one.words, value: one.held ? 'held' : '', className: one.default ? 'default' : '', command: one.command })), rowsOf(run, 'No step is enabled.'));

  /** @type {Panel & {followsBottom: boolean}} */
  const log = add('server-log', 'Server log', async (panels) => {
    /** @type {{total: number, lines: {step: number, clock: string, member: number, level: string, text: string}[]} | null} */
    const answer = await run.wait(run.core.ask('server_log', { member: log.showMember(panels, run.pinned) }));
    if (!answer?.lines) return null;
    log.setSubtitle(answer.lines.length < answer.total ? `the last ${answer.lines.length} of ${answer.total} lines` : '');
    return answer.lines.map(({ step, clock, member, level, text }) => (
      { text: `${clock} ${panels.has_program ? `n${member}` : level} ${text}`, value: `step ${step}`, className: level.toLowerCase(), command: `jump ${step}` }));
  }, rowsOf(run, 'This member has logged nothing yet.', -1));
  log.followsBottom = true;
  log.addMemberPicker(run);

  add('checks', 'Invariants', async () => (await run.wait(run.core.ask('claims')))?.claims ?? null,
    (/** @type {Invariant[]} */ all) => kInvariantOrder.flatMap((state) => all.filter((one) => one.state === state)).map((one) => invariantRow(run, one)));

  add('inspector', 'Inspector', () => (run.chosen ? run.wait(run.core.ask('thing', { ref: run.chosen })) : {}),
    (/** @type {Partial<Field> & {bytes?: string}} */ { name, value, inside, bytes }) => (inside
      ? [make('p', {}, make('b', {}, name ?? ''), ' ', value ?? ''), ...inside.map((one) => inspectorField(one)), bytes ? make('pre', {}, bytes) : '']
      : [make('p', {}, 'Select a member, message, entry or key to see its fields.')]));
}
