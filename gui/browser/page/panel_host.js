// Places the panels between the headline and the timeline. The core describes each layout as a tree of rows, columns and
// stacks of tabs (gui/session/layouts.h). Where the tree does not fit, or a panel is maximized, its panels share one stack.
/// <reference path="./globals.d.ts" />
/* global at, Icons, make */
/* exported Panel, PanelHost */
'use strict';

// These share the lab guide's column, so that they never cover the picture that they talk about.
const kSidePanels = ['lab', 'narration', 'why'];
const kMostStacksBelow1280 = 3;
// Of the width of the other panels.
const kWhyShare = 0.42;
const kScenarioShare = 0.235;
/** @type {Placement} */
const kNoPlacement = { folded: [], guest: '', room: '', offer: '', offered_panel: '', framed: '' };

class Panel {
  /**
   * @param {{name: string, title: string, help?: string}} about
   * @param {HTMLElement} [content]
   */
  constructor({ name, title, help = '' }, content) {
    this.name = name;
    this.title = title;
    this.help = help;
    this.subtitle = make('span');
    this.tools = make('div', { className: 'tools' }, make('span', { className: 'subtitle' }, this.subtitle));
    this.body = make('div', { className: 'body', id: `panel-${name}`, tabIndex: content ? -1 : 0, role: 'group', 'aria-label': title }, content ?? '');
    /** @type {(() => unknown) | null} Replaces what the Close button does. */
    this.onClose = null;
    /** The run has nothing for this panel to show. */
    this.isEmpty = false;
  }

  get isVisible() {
    return this.body.clientWidth > 0;
  }

  /** @type {() => unknown} Called after every change, while the panel is visible. It needs no answer to wait for. */
  draw() {
    return null;
  }

  /** @type {(answer: PanelsAnswer) => unknown} Called after draw(), with what all panels share. */
  refresh() {
    return null;
  }

  /** @param {RunApi} run */
  addMemberPicker(run) {
    const picker = make('select', { 'aria-label': `Member shown in ${this.title}` });
    picker.onchange = () => run.pin(Number(picker.value));
    this.tools.prepend(picker);
  }

  /**
   * @param {PanelsAnswer} answer
   * @param {number} pinned
   * @returns {number} The member that this panel shows.
   */
  showMember({ members, members_shown: { [this.name]: shown = 1 } }, pinned) {
    const picker = this.tools.querySelector('select');
    if (!picker) return shown;
    if (picker.length !== members + 1) picker.replaceChildren(...Array.from({ length: members + 1 }, (_, no) => make('option', { value: no }, `n${no}`)));
    // Setting an equal text would make the browser lay out the page again.
    const label = shown === 0 ? 'all' : shown === pinned ? 'auto' : `n${shown} (auto)`;
    if (picker.options[0].textContent !== label) picker.options[0].textContent = label;
    const value = String(shown === pinned ? pinned : 0);
    if (picker.value !== value) picker.value = value;
    return shown;
  }

  /** @param {string} words */
  setSubtitle(words) {
    if (this.subtitle.title === words) return;
    this.subtitle.textContent = words;
    this.subtitle.title = words;
  }
}

class PanelHost {
  /** @param {RunApi} run */
  constructor(run) {
    this.run = run;
    /** @type {Map<string, Panel>} */
    this.panels = new Map();
    /** @type {Layout | null} */
    this.layout = null;
    /** The panel that a lab's part or an address asks for. */
    this.focus = '';
    /** @type {Set<string>} The panels that the user added to the layout. */
    this.added = new Set();
    /** @type {Set<string>} */
    this.side = new Set();
    /** @type {string[]} The panels that were brought to the front, the latest last. */
    this.raised = [];
    /** @type {string[]} The panels that replace the layout for a link of Why? or for side by side, from the top. */
    this.featured = [];
    /** The panels that the core leaves out (`folded`) or frames, and the view that it shows for the headline (gui/session/panel_placement.h). */
    this.placement = kNoPlacement;
    /** @type {Set<string>} The panels that were opened by hand, which stay even if they are empty, and do not give way. */
    this.opened = new Set();
    /** @type {Set<string>} The views that have had something to show in this run. They stay, so that stepping back resizes nothing. */
    this.filled = new Set();
    this.generation = -1;
    this.offer = make('button', { type: 'button', id: 'evidence', className: 'link', hidden: true });
    this.offer.onclick = () => (this.placement.offered_panel ? this.reveal(this.placement.offered_panel) : this.followHeadline());
    at('moment').before(this.offer);
    this.isMaximized = false;
    /** Whether the run shows its scenario. Why? takes that column. */
    this.hasScenario = false;
    this.rendered = '';
    this.requests = 0;
    this.resized = new ResizeObserver(() => this.refresh());
    for (const event of ['stand', 'chosen']) run.addEventListener(event, () => this.refresh());
    run.addEventListener('fit', () => this.render());
    addEventListener('resize', () => this.hasScenario && this.render());
    run.addEventListener('stand', () => this.followRun());
  }

  followRun() {
    if (this.generation === this.run.stand.generation) return;
    this.generation = this.run.stand.generation;
    this.filled.clear();
    if (!this.isMaximized) return;
    this.isMaximized = false;
    this.render();
  }

  /**
   * @template {Panel} Kind
   * @param {Kind} panel
   */
  add(panel) {
    this.panels.set(panel.name, panel);
    at('unplaced').append(panel.body);
    this.resized.observe(panel.body);
    return panel;
  }

  /** The panels that the user can add to any layout. */
  get optional() {
    return [...this.panels.values()].filter(({ name }) => !kSidePanels.includes(name) && name !== 'outcomes'
      && (name !== 'scenario' || this.run.stand?.scenario.offered));
  }

  /**
   * @param {string} name A layout, or a panel that one of them has. Names of earlier releases work too.
   * @param {string} [focus] Without it, Overview returns to the last focus, and other layouts are left as they are.
   */
  async showLayout(name, focus) {
    const layout = await this.ask(name, focus ?? (name === 'overview' ? this.focus : ''));
    if (!layout) return;
    this.layout = layout;
    this.focus = focus ?? this.focus;
    this.added.clear();
    this.opened = new Set([layout.focus]);
    this.placement = kNoPlacement;
    // Where the panels share one stack, Source and Storage open at the panel that they are named after.
    this.raised = [layout.name, layout.focus];
    this.isMaximized = false;
    this.render();
    this.run.tell('layout');
  }

  /** @type {(name: string, focus: string) => Promise<Layout | null>} */
  ask(name, focus) {
    return this.run.wait(this.run.core.ask('layout', { name, focus, panels: [...this.panels.keys()] }));
  }

  /**
   * Brings a panel to the front, and adds it to the layout if necessary.
   * @param {string} wanted
   */
  async reveal(wanted) {
    const name = this.panels.has(wanted) ? wanted : (await this.ask('debugger', wanted))?.focus;
    if (!name || !this.layout) return;
    if (['scenario', 'outcomes'].includes(name)) await this.openInCore(name);
    else if (kSidePanels.includes(name)) this.side.add(name);
    else if (!PanelHost.namesIn(this.arranged()).includes(name)) this.added.add(name);
    this.raised = [...this.raised.filter((one) => one !== name), name];
    this.opened.add(name);
    const { folded, guest, room } = this.placement;
    this.placement = { ...this.placement, folded: folded.filter((one) => one !== name), ...[guest, room].includes(name) ? { guest: '', room: '' } : {} };
    this.render();
  }

  /** @param {string} name The core decides whether Scenario and the map are open. */
  async openInCore(name) {
    this.opened.add(name);
    if (PanelHost.namesIn(this.arranged()).includes(name)) return;
    await this.run.wait(this.run.core.ask('scenario_action', { action: `${name} open` }));
    await this.run.act('stand');
  }

  async followHeadline() {
    await this.run.wait(this.run.core.ask('follow_headline'));
    this.run.pin(0);
    this.run.choose(null);
  }

  /**
   * @param {boolean} showsWhy
   * @param {string[]} featured
   */
  explain(showsWhy, featured) {
    const { scenario } = this.run.stand;
    const isFree = !showsWhy && !featured.length;
    const known = (isFree ? scenario.featured : featured).filter((name) => this.panels.has(name));
    const hadScenario = this.hasScenario;
    this.hasScenario = isFree && scenario.open;
    if (hadScenario === this.hasScenario && showsWhy === this.side.has('why') && String(known) === String(this.featured)) return;
    if (showsWhy) this.side.add('why');
    else this.side.delete('why');
    this.featured = known;
    this.placement = kNoPlacement;
    // Where the panels share one stack, the list of links stays in front, unless What if? has opened side by side.
    this.raised.push(showsWhy && String(known) !== 'compare' ? 'why' : known[0]);
    this.render();
  }

  /** @param {string} name */
  remove(name) {
    this.side.delete(name);
    this.added.delete(name);
    this.render();
  }

  /** @type {(node: LayoutNode) => LayoutNode[]} */
  static stacksIn = (node) => (node.kind === 'stack' ? [node] : node.parts.flatMap(PanelHost.stacksIn));

  /** @type {(node: LayoutNode) => string[]} */
  static namesIn = (node) => PanelHost.stacksIn(node).flatMap(({ panels }) => panels);

  /**
   * @param {LayoutNode} node
   * @returns {LayoutNode[]} The node without its absent panels and with the guest, unless nothing is left of it.
   */
  placed(node) {
    const { folded, guest, room } = this.placement;
    if (node.kind !== 'stack') {
      const parts = node.parts.flatMap((part) => this.placed(part));
      return parts.length ? [{ ...node, parts }] : [];
    }
    const panels = node.panels.length === 1 && folded.includes(node.panels[0]) ? [] : [...node.panels];
    if (guest && node.panels.includes(room)) panels.push(guest);
    return panels.length ? [{ ...node, panels }] : [];
  }

  /** @returns {LayoutNode} What is on screen. */
  tree() {
    const arranged = this.arranged();
    return this.placed(arranged)[0] ?? arranged;
  }

  /** @returns {LayoutNode} The layout with the user's additions, with tabs where it does not fit the window. */
  arranged() {
    const { root, host } = structuredClone(/** @type {Layout} */ (this.layout));
    /** @type {(panels: string[], share: number) => LayoutNode} */
    const stack = (panels, share) => ({ kind: 'stack', share, panels, parts: [] });
    const [own, side] = root.parts;
    // As arrange_featured() in gui/session/panel_placement.h.
    const inFirstRow = this.featured.length > 2 ? 2 : 1;
    const firstShare = this.featured[0] === 'outcomes' ? 4 : 3;
    /** @type {LayoutNode[]} */
    const featured = [this.featured.slice(0, inFirstRow), this.featured.slice(inFirstRow)].filter((names) => names.length)
      .map((names, i) => ({ kind: 'row', share: i === 0 ? firstShare : 2, panels: [], parts: names.map((name) => stack([name], 1)) }));
    /** @type {LayoutNode} */
    const main = featured.length ? { kind: 'column', share: own.share, panels: [], parts: featured } : own;
    if (this.featured.length > 1 && this.featured.at(-1) === 'source') {
      main.kind = 'row';
      main.parts = [stack(['source'], 5), { kind: 'column', share: 4, panels: [], parts: this.featured.slice(0, -1).map((name) => stack([name], 1)) }];
    }
    const stacks = PanelHost.stacksIn(main);
    (stacks.find(({ panels }) => panels.includes(host)) ?? stacks[0]).panels.push(...[...this.added].filter((name) => !this.featured.includes(name)));
    side.panels = kSidePanels.filter((name) => this.side.has(name));
    /** @type {(node: LayoutNode) => LayoutNode} */
    const folded = (node) => stack(PanelHost.namesIn(node), node.share);
    const { classList } = document.documentElement;
    // A lab's text talks about the picture, so a tall phone shows both.
    if (!this.isMaximized && !classList.contains('wide') && classList.contains('tall') && side.panels.includes('lab')) {
      return { ...root, kind: 'column', parts: [stack(PanelHost.namesIn(main), 2), stack(side.panels, 3)] };
    }
    const leastWidth = this.layout?.width_with_scenario || Infinity;
    const hasRoom = this.featured.length || this.opened.has('scenario') || innerWidth >= leastWidth;
    const lines = this.hasScenario && hasRoom ? [stack(['scenario'], main.share * kScenarioShare)] : [];
    if (this.isMaximized || !classList.contains('wide')) return folded({ ...root, parts: [main, side, ...lines] });
    const fits = classList.contains('roomy') || stacks.length + Math.sign(side.panels.length) <= kMostStacksBelow1280;
    const shown = fits ? main : folded(main);
    // Why? has a column at the left, unless the lab guide or a shared run's narration has one already.
    if (String(side.panels) === 'why') return { ...root, parts: [stack(['why'], main.share * kWhyShare), shown] };
    return { ...root, parts: [...lines, shown, ...side.panels.length ? [side] : []] };
  }

  render() {
    if (!this.layout) return;
    const tree = this.tree();
    // Moving a panel's elements drops the focus and the scroll position, so they move only if they must.
    if (JSON.stringify(tree) !== this.rendered) {
      this.rendered = JSON.stringify(tree);
      const focused = /** @type {HTMLElement} */ (document.activeElement);
      const hadFocus = at('panels').contains(focused);
      at('unplaced').append(...[...this.panels.values()].map(({ body }) => body));
      at('panels').replaceChildren(this.area(tree));
      if (hadFocus) (focused.isConnected ? focused : at('panels').querySelector('button'))?.focus({ preventScroll: true });
    }
    for (const stack of PanelHost.stacksIn(tree)) this.showFront(stack);
    const { offer } = this.placement;
    Object.assign(this.offer, { textContent: offer, hidden: !offer });
    this.run.tell('view');
  }

  /**
   * @param {LayoutNode} node
   * @returns {HTMLElement}
   */
  area(node) {
    const element = node.kind === 'stack' ? this.stack(node) : make('div', { className: `split-${node.kind}` }, ...node.parts.map((one) => this.area(one)));
    element.style.flexGrow = String(node.share);
    return element;
  }

  /** @param {LayoutNode} node */
  stack(node) {
    const panels = node.panels.flatMap((name) => this.panels.get(name) ?? []);
    /** @type {(label: string, icon: string, onclick: () => unknown) => HTMLElement} */
    const tool = (label, icon, onclick) => make('button', { type: 'button', className: `tool ${icon}`, title: label, 'aria-label': label, onclick }, Icons.make(icon));
    const tabs = panels.flatMap(({ name, title, help, onClose }) => [
      make('button', { type: 'button', id: `tab-${name}`, title: help, onclick: () => this.reveal(name) }, title),
      ...onClose || this.added.has(name) ? [tool(`Close ${title}`, 'cross', onClose ?? (() => this.remove(name)))] : []]);
    const maximize = tool(this.isMaximized ? 'Restore the layout' : 'Maximize', this.isMaximized ? 'panels' : 'window', () => {
      this.isMaximized = !this.isMaximized;
      this.reveal(this.frontOf(node));
    });
    return make('section', { className: 'stack' }, make('header', {}, make('div', { className: 'tabs' }, ...tabs), ...panels.map(({ tools }) => tools),
      maximize), ...panels.map(({ body }) => body));
  }

  /** @param {LayoutNode} stack */
  frontOf({ panels }) {
    if (panels.includes(this.placement.guest)) return this.placement.guest;
    return this.raised.filter((name) => panels.includes(name)).at(-1) ?? panels[0];
  }

  /** @param {LayoutNode} stack */
  showFront(stack) {
    const front = this.frontOf(stack);
    for (const { name, body, tools } of stack.panels.flatMap((one) => this.panels.get(one) ?? [])) {
      body.hidden = tools.hidden = name !== front;
      at(`tab-${name}`).setAttribute('aria-pressed', String(name === front));
    }
    const tab = at(`tab-${front}`);
    tab.closest('.stack')?.classList.toggle('framed', front === this.placement.framed);
    tab.parentElement?.scrollTo(tab.offsetLeft + (tab.offsetWidth - tab.parentElement.clientWidth) / 2, 0);
  }

  async refresh() {
    const { run } = this;
    if (at('run').hidden || !run.stand) return;
    const request = ++this.requests;
    // Only its picture tells when an absent panel has something to show.
    const panels = [...this.panels.values()].filter((panel) => panel.isVisible || this.placement.folded.includes(panel.name));
    /** @type {[PanelsAnswer | null, ...unknown[]]} */
    const [answer] = await Promise.all([run.wait(run.core.ask('panels', { chosen: run.chosen, pinned: run.pinned })), ...panels.map((panel) => panel.draw())]);
    if (request !== this.requests || !answer?.breakpoints) return;
    // An external program has other panels than etcd.
    if (this.layout && this.layout.has_program !== answer.has_program) await this.showLayout(this.layout.name);
    await Promise.all(panels.map((panel) => panel.refresh(answer)));
    if (request === this.requests) await this.place(answer);
  }

  /** @param {PanelsAnswer} answer */
  async place({ members_shown: members }) {
    if (!this.layout) return;
    const request = this.requests;
    const stacks = PanelHost.stacksIn(this.arranged());
    const front = stacks.map(({ panels }) => this.raised.filter((name) => panels.includes(name)).at(-1) ?? panels[0]);
    const alone = stacks.filter(({ panels }) => panels.length === 1).map(({ panels }) => panels[0]);
    for (const name of alone) if (!this.panels.get(name)?.isEmpty && !['breakpoints', 'pinned'].includes(name)) this.filled.add(name);
    const empty = alone.filter((name) => this.panels.get(name)?.isEmpty && !this.opened.has(name) && !this.filled.has(name));
    const kept = [...this.opened, ...stacks.flatMap(({ panels }) => panels).filter((name) => !front.includes(name))];
    const fixed = this.side.has('lab') || stacks.length === 1;
    /** @type {Placement | null} */
    const placement = this.featured.length ? kNoPlacement
      : await this.run.wait(this.run.core.ask('placement', { front, empty, kept, fixed, folded: this.placement.folded, member: members.revisions }));
    if (request !== this.requests || !placement?.folded || JSON.stringify(placement) === JSON.stringify(this.placement)) return;
    this.placement = placement;
    this.render();
  }
}
