// The Debugger workspace: Raft logs, revisions, watcher groups and the interval tree beside the cluster, breakpoints,
// pinned values and next steps, with the toolbar that acts on them. From 1280 px up all panels are visible; below that,
// and when one is maximized, tabs choose a single panel. debugger.css has the layout.
// The Source workspace is a second set of panels in the same frame, shown while the current panel is one of them.
/// <reference path="./globals.d.ts" />
/* global at, FormDialog, Icons, ListPanel, make, PicturePanel, SourcePanels */
/* exported Debugger */
'use strict';

/**
 * @typedef {object} PanelsAnswer
 * @property {{number: number, text: string, hits: number, stopped: boolean}[]} breakpoints
 * @property {{number: number, expression: string, before: string, after: string}[]} pins
 * @property {{words: string, command: string, held: boolean, default: boolean}[]} next
 * @property {number} members
 * @property {Record<string, number>} members_shown By the name of the panel.
 */

const kMemberRef = 1;
const kMoreForms = [['cluster', 'New cluster', 'people'], ['workload', 'Sample workload', 'store'], ['get', 'Get', 'search'],
  ['delete', 'Delete', 'cross'], ['auth', 'Auth', 'user'], ['restart', 'Restart', 'restart']];

class Debugger {
  /**
   * @param {RunApi} run
   * @param {{menu: MenuApi, stage: StageApi, console: ConsoleApi, crank: {pause(): void}}} page
   */
  constructor(run, page) {
    this.run = run;
    this.page = page;
    this.forms = new FormDialog(run, () => page.console.revealOutput());
    this.isShown = false;
    this.granularity = 'event';
    this.current = 'raft-logs';
    this.lastOfDebugger = this.current;
    this.isMaximized = false;
    this.member = 1;
    /** The member that all views show; with 0 they follow the steps. */
    this.pinned = 0;
    this.requests = 0;
    /** @type {Map<number, string>} The command that set each breakpoint, by its number. */
    this.breakCommands = new Map();
    /** @type {string[]} The commands that recreate the breakpoints and pinned values. */
    this.setup = [];
    this.lastBreakCommand = '';

    /** @type {(name: string, title: string) => PicturePanel} */
    const picture = (name, title) => new PicturePanel(name, title, run, (ref, anchor) => page.stage.openMenu(ref, anchor, true));
    this.pictures = [picture('cluster-overview', 'Cluster'), picture('raft-logs', 'Raft logs'), picture('revisions', 'Revisions'),
      picture('watchers', 'Watcher groups'), picture('interval-tree', 'Interval tree')];
    this.source = new SourcePanels(run);
    this.breakpoints = new ListPanel('breakpoints', 'Breakpoints', run, 'None. Continue and Play stop at breakpoints.');
    this.pins = new ListPanel('pinned', 'Pinned values', run, 'None. A pinned expression shows how each step changes it.');
    this.next = new ListPanel('next-steps', 'Next steps', run, 'No step is enabled.');
    this.log = new ListPanel('server-log', 'Server log', run, 'This member has logged nothing yet.');
    this.panels = [...this.pictures, this.breakpoints, this.pins, this.next, this.log, ...this.source.panels];
    this.buildPanels();
    this.connectToolbar();
    run.addEventListener('stand', () => this.onStand());
    run.addEventListener('chosen', () => {
      if (run.chosen?.[0] === kMemberRef) this.pinned = run.chosen[1];
      this.refresh();
    });
  }

  /** @param {PainterApi} painter */
  set painter(painter) {
    for (const panel of [...this.pictures, ...this.source.panels]) panel.painter = painter;
  }

  buildPanels() {
    for (const panel of [...this.pictures.slice(2), this.log]) {
      panel.addMemberPicker((member) => {
        this.pinned = member;
        this.run.choose(member ? [kMemberRef, member, '0', ''] : null);
      });
    }
    this.breakpoints.addPlusButton('Add a breakpoint', (button) => this.offerBreakpoints(button));
    this.pins.addPlusButton('Pin a value', () => this.page.console.draft(`pin n${this.member}.rev`));
    const resized = new ResizeObserver(() => this.refresh());
    for (const panel of this.panels) {
      panel.maximize.onclick = () => this.showPanel(panel.name, !this.isMaximized);
      at('panels').append(panel.element);
      at('tabs').append(make('button', { type: 'button', 'data-panel': panel.name,
        className: this.source.has(panel.name) ? 'of-source' : '',
        onclick: () => this.showPanel(panel.name, this.isMaximized) }, panel.title));
      resized.observe(panel.body);
    }
    this.showPanel(this.current, false);
  }

  connectToolbar() {
    for (const button of at('actions').querySelectorAll('button')) {
      const { form } = button.dataset;
      if (form) button.onclick = () => this.openForm(form);
    }
    const more = at('more-forms');
    more.onclick = () => this.page.menu.open('More actions', [
      ...kMoreForms.map(([id, words, icon]) => ({ words: `${words}…`, icon, act: () => this.openForm(id) })),
      { words: 'Heal all partitions', icon: 'hand', act: () => this.run.execute('heal') }], more);
    at('reverse').onclick = () => this.reverseContinue();
    at('resume').onclick = () => this.continue();
    at('to-story').onclick = () => this.show(false);
    at('to-debugger').onclick = () => this.showWorkspace(this.lastOfDebugger);
    at('to-source').onclick = () => this.showWorkspace('source');
    at('source-link').onclick = () => this.showWorkspace('source');
    const granularity = /** @type {HTMLSelectElement} */ (at('granularity'));
    granularity.onchange = () => this.setGranularity(granularity.value);
    at('show-log').onclick = () => at('show-log').setAttribute('aria-pressed', String(at('panels').classList.toggle('with-log')));
  }

  /** @param {string} id */
  openForm(id) {
    this.page.crank.pause();
    return this.forms.open(id);
  }

  // In a lab a bare `continue` means "next part", so the time limit is always given.
  continue() {
    this.page.crank.pause();
    return this.run.execute('continue within 10s');
  }

  reverseContinue() {
    this.page.crank.pause();
    return this.run.execute('reverse-continue');
  }

  /** @param {boolean} isShown False shows the Story view. */
  async show(isShown) {
    this.isShown = isShown;
    at('debugger').hidden = !isShown;
    document.body.classList.toggle('debugging', isShown);
    this.markWorkspace();
    this.run.tell('view');
    // Story has no control for the granularity.
    if (!isShown) await this.setGranularity('event');
  }

  /** @param {string} panel */
  showWorkspace(panel) {
    this.showPanel(panel, this.isMaximized && panel === this.current);
    return this.show(true);
  }

  markWorkspace() {
    const isSource = this.source.has(this.current);
    at('debugger').classList.toggle('source', isSource);
    at('to-story').setAttribute('aria-pressed', String(!this.isShown));
    at('to-debugger').setAttribute('aria-pressed', String(this.isShown && !isSource));
    at('to-source').setAttribute('aria-pressed', String(this.isShown && isSource));
  }

  /** @param {string} size */
  async setGranularity(size) {
    if (size === this.granularity) return;
    this.granularity = size;
    /** @type {HTMLSelectElement} */ (at('granularity')).value = size;
    await this.run.act('granularity', { size });
  }

  /**
   * @param {string} name The panel to show whenever there is room for only one.
   * @param {boolean} isMaximized
   * @returns {boolean} Whether there is such a panel.
   */
  showPanel(name, isMaximized = this.isMaximized) {
    if (this.panels.every((panel) => panel.name !== name)) return false;
    this.current = name;
    if (!this.source.has(name)) this.lastOfDebugger = name;
    this.markWorkspace();
    this.isMaximized = isMaximized;
    at('debugger').classList.toggle('maximized', isMaximized);
    for (const panel of this.panels) {
      panel.element.classList.toggle('current', panel.name === name);
      panel.maximize.setAttribute('aria-pressed', String(isMaximized));
    }
    for (const tab of at('tabs').querySelectorAll('button')) tab.setAttribute('aria-pressed', String(tab.dataset.panel === name));
    this.run.tell('view');
    return true;
  }

  /** @param {HTMLElement} anchor */
  offerBreakpoints(anchor) {
    /** @type {(words: string, line: string) => object} */
    const draft = (words, line) => ({ words, act: () => this.page.console.draft(line) });
    this.page.menu.open('Break when', [draft('a key changes…', 'break key hello'), draft('a condition holds…', 'break victims > 0'),
      draft('a value changes…', `break change n${this.member}.term`), draft('a message is delivered…', 'break message MsgVote'),
      { words: 'an invariant is violated', act: () => this.run.execute('break violation') }], anchor);
  }

  onStand() {
    const set = this.run.stand.lines.filter(({ kind, text }) => kind === 'command' && text.startsWith('break ')).at(-1);
    this.refresh(this.run.stand.refused ? undefined : set?.text);
  }

  /** @param {string} [breakCommand] The command that has just set a breakpoint. */
  async refresh(breakCommand) {
    const { run } = this;
    if (at('run').hidden) return;
    const request = ++this.requests;
    /** @type {PanelsAnswer | null} */
    const answer = await run.wait(run.core.ask('panels', { chosen: run.chosen, pinned: this.pinned }));
    if (!answer?.breakpoints) return;
    const newest = answer.breakpoints.at(-1);
    if (breakCommand && newest) this.breakCommands.set(newest.number, breakCommand);
    if (request !== this.requests) return;
    this.setup = [...answer.breakpoints.flatMap(({ number }) => this.breakCommands.get(number) ?? []),
      ...answer.pins.map(({ expression }) => `pin ${expression}`)];
    if (!this.isShown) return;
    this.member = answer.members_shown['server-log'];
    for (const panel of this.panels) panel.showMembers(answer.members, answer.members_shown[panel.name], this.pinned);
    for (const panel of this.pictures) panel.member = answer.members_shown[panel.name];
    this.showLists(answer);
    await Promise.all([...[...this.pictures, ...this.source.panels].map((panel) => panel.draw()), this.source.showLink(),
      this.showLog(), this.showInvariants()]);
  }

  /** @param {PanelsAnswer} answer */
  showLists({ breakpoints, pins, next }) {
    this.breakpoints.show(breakpoints.map(({ number, text, hits, stopped }) => (
      { text, value: String(hits), className: stopped ? 'stopped' : '', remove: `delete ${number}` })));
    this.pins.show(pins.map(({ number, expression, before, after }) => ({ text: expression, remove: `unpin ${number}`,
      value: before === after ? after : `${before} → ${after}`, className: before === after ? '' : 'changed' })));
    this.next.show(next.map((one) => (
      { text: one.words, value: one.held ? 'held' : '', className: one.default ? 'default' : '', command: one.command })));
  }

  async showLog() {
    if (!this.log.isVisible) return;
    /** @type {{total: number, lines: {step: number, clock: string, level: string, text: string}[]} | null} */
    const answer = await this.run.wait(this.run.core.ask('server_log', { member: this.member }));
    if (!answer?.lines) return;
    const { lines, total } = answer;
    this.log.setSubtitle(lines.length < total ? `the last ${lines.length} of ${total} lines` : '');
    const hasChanged = this.log.show(lines.map(({ step, clock, level, text }) => (
      { text: `${clock} ${level} ${text}`, value: `step ${step}`, className: level.toLowerCase(), command: `jump ${step}` })));
    if (hasChanged) this.log.body.scrollTop = this.log.body.scrollHeight;
  }

  async showInvariants() {
    /** @type {{claims: {state: string}[]} | null} */
    const answer = await this.run.wait(this.run.core.ask('claims'));
    if (!answer?.claims) return;
    /** @type {(state: string) => number} */
    const count = (state) => answer.claims.filter((one) => one.state === state).length;
    const violated = count('broken') + count('mended');
    const unchecked = count('unknown') ? `, ${count('unknown')} not checked` : '';
    at('invariants').replaceChildren(Icons.make(violated ? 'warn' : 'check') ?? '',
      violated ? `Invariants: ${violated} violated` : `Invariants: ${count('holds')} hold${unchecked}`);
    at('invariants').classList.toggle('violated', violated > 0);
  }
}
