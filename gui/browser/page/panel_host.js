// Places the panels between the headline and the timeline. The core describes each layout as a tree of rows, columns and
// stacks of tabs (gui/session/layouts.h). Where the tree does not fit, or a panel is maximized, its panels share one stack.
/// <reference path="./globals.d.ts" />
/* global at, Icons, Kept, make */
/* exported Panel, PanelHost */
'use strict';

/** @type {Record<string, string>} With these, a phone has room for the tabs of all four views. */
const kShortTitles = { 'raft-logs': 'Logs', watchers: 'Watchers', 'interval-tree': 'Tree' };
// These share the lab guide's column, so that they never cover the picture that they talk about.
const kSidePanels = ['lab', 'narration', 'why'];
// Where the panels share one stack, the tabs of these lists come after those of the views.
const kListPanels = ['breakpoints', 'pinned', 'next-steps'];
/** @type {Placement} */
const kNoPlacement = { folded: [], strips: [], guest: '', room: '', offer: '', offered_panel: '', framed: '' };
/** @type {Cover} */
const kNoCover = { root: null, answer: '', why_share: 0, width_with_scenario: Infinity, width_with_opened_scenario: 0 };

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
    const isNarrow = document.documentElement.classList.contains('narrow');
    // Setting an equal text would make the browser lay out the page again.
    const label = shown === 0 ? 'all' : shown === pinned ? 'auto' : `n${shown}${isNarrow ? '' : ' (auto)'}`;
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
  /**
   * @param {RunApi} run
   * @param {{previewed: string[], room_for_four: [width: number, height: number]}} look
   */
  constructor(run, { previewed, room_for_four: roomForFour }) {
    this.run = run;
    /** The views of which the Debugger may show one large, with previews of all. */
    this.previewed = previewed;
    this.roomForFour = roomForFour;
    /** The one that a command or a click has enlarged last. */
    this.largeView = '';
    /** What `wantsLargeView` was when the layout was requested. */
    this.askedForLargeView = false;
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
    /** What Why?, side by side or the map shows over the layout (gui/session/panel_placement.h). */
    this.cover = kNoCover;
    /** @type {{open: boolean, featured: string[]}} */
    this.why = { open: false, featured: [] };
    /** @type {Promise<unknown>} Resolves when the cover is up to date. */
    this.covering = Promise.resolve();
    this.coverRequests = 0;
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
    /** The panel that the user has last pointed at, which a new mark keeps. */
    this.touched = '';
    this.isMaximized = false;
    /** Whether the run shows its scenario. */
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
    // A panel that the user clicked in the last run may have nothing to show in this one.
    this.opened = new Set([...this.opened].filter((name) => name === 'scenario' || name === this.layout?.focus));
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
    panel.body.addEventListener('pointerup', () => {
      const isNew = this.touched !== panel.name;
      this.touched = panel.name;
      if (isNew) setTimeout(() => this.refresh());
    });
    return panel;
  }

  /** The panels that the user can add to any layout. */
  get optional() {
    return [...this.panels.values()].filter(({ name }) => !kSidePanels.includes(name) && !['outcomes', 'previews'].includes(name)
      && (name !== 'scenario' || this.run.stand?.scenario.offered));
  }

  /** A lab's text talks about the grid, and a phone has room for no previews. */
  get wantsLargeView() {
    const root = document.documentElement;
    const scale = parseFloat(getComputedStyle(root).fontSize) / 16;
    const isSmall = innerWidth < this.roomForFour[0] * scale || innerHeight < this.roomForFour[1] * scale;
    return root.classList.contains('wide') && !this.side.has('lab') && Kept.get('large_view', isSmall);
  }

  /** @param {boolean} isOne Whether the Debugger shows one large view, or all four. The browser remembers it. */
  showOneLargeView(isOne) {
    Kept.set('large_view', isOne);
    return this.showLayout('debugger');
  }

  /** Changes between one large view and all four, and keeps the panels that the user has added. */
  async refit() {
    const old = this.layout;
    this.askedForLargeView = this.wantsLargeView;
    const layout = old?.name === 'debugger' && await this.ask(old.name, old.focus);
    if (!layout || this.layout?.name !== layout.name) return;
    this.layout = layout;
    this.placement = kNoPlacement;
    await this.explain(this.why.open, this.why.featured);
    this.render();
  }

  /** @param {string} name */
  enlarge(name) {
    this.largeView = name;
    return this.reveal(name);
  }

  /**
   * @param {string} name A layout, or a panel that one of them has.
   * @param {string} [focus] Without it, Overview returns to the last focus, and other layouts are left as they are.
   */
  async showLayout(name, focus) {
    const askedForLargeView = this.wantsLargeView;
    const layout = await this.ask(name, focus ?? (name === 'overview' ? this.focus : ''));
    if (!layout) return;
    Object.assign(this, { layout, askedForLargeView });
    this.focus = focus ?? this.focus;
    this.added.clear();
    const large = PanelHost.namesIn(layout.root).includes('previews') ? this.largeView : '';
    this.opened = new Set([large, layout.focus]);
    this.placement = kNoPlacement;
    // Where the panels share one stack, Source and Storage open at the panel that they are named after.
    this.raised = [layout.name, large, layout.focus, this.cover.answer];
    this.isMaximized = false;
    await this.explain(this.why.open, this.why.featured);
    this.render();
    this.run.tell('layout');
  }

  /** @type {(name: string, focus: string) => Promise<Layout | null>} */
  ask(name, focus) {
    return this.run.wait(this.run.core.ask('layout', { name, focus, panels: [...this.panels.keys()], one_large_view: this.wantsLargeView }));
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
   * @param {boolean} open Whether Why? is.
   * @param {string[]} featured
   */
  explain(open, featured) {
    this.why = { open, featured: featured.filter((name) => this.panels.has(name)) };
    return (this.covering = this.followCover());
  }

  async followCover() {
    const { run, layout, why: { open, featured } } = this;
    const request = ++this.coverRequests;
    const isCovered = layout && (open || featured.length || run.stand?.scenario.featured.length);
    /** @type {Cover | null} */
    const cover = isCovered ? await run.wait(run.core.ask('cover', { name: layout.name, featured, one_large_view: this.wantsLargeView }))
      : layout?.no_cover ?? kNoCover;
    if (request !== this.coverRequests || cover?.answer === undefined) return;
    const hasScenario = Boolean(run.stand?.scenario.open);
    const isSame = JSON.stringify(cover) === JSON.stringify(this.cover);
    if (isSame && hasScenario === this.hasScenario) return;
    Object.assign(this, { cover, hasScenario, placement: kNoPlacement });
    // Where the panels share one stack, the list of links stays in front, unless What if? has opened side by side.
    if (!isSame) this.raised.push(cover.answer || (open && String(featured) !== 'compare' ? 'why' : featured[0]));
    this.render();
  }

  /** Brings Why? or the map back from behind the large view. */
  async revealAnswer() {
    await this.covering;
    if (this.cover.answer) await this.reveal(this.cover.answer);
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

  /** @param {LayoutNode} node */
  isStrip(node) {
    return PanelHost.namesIn(node).every((name) => this.placement.strips.includes(name) && !this.opened.has(name));
  }

  /**
   * @param {LayoutNode} node
   * @returns {LayoutNode[]} The node without its absent panels and with the guest, unless nothing is left of it.
   */
  placed(node) {
    const { folded, guest, room } = this.placement;
    if (node.kind !== 'stack') {
      const parts = node.parts.flatMap((part) => this.placed(part));
      // A row without a share is a strip. The row above it becomes a column.
      if (node.kind === 'column' && parts.length === 2 && !this.isStrip(parts[0]) && this.isStrip(parts[1])) {
        return [{ ...node, parts: [{ ...parts[0], kind: parts[0].kind === 'row' ? 'column' : parts[0].kind }, { ...parts[1], share: 0 }] }];
      }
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
    const { root, host, scenario_share: scenarioShare, max_stacks_when_cramped: maxStacks } = structuredClone(/** @type {Layout} */ (this.layout));
    /** @type {(panels: string[], share: number) => LayoutNode} */
    const stack = (panels, share) => ({ kind: 'stack', share, panels, parts: [] });
    const [own, side] = root.parts;
    const { cover } = this;
    const main = cover.root ? { ...structuredClone(cover.root), share: own.share } : own;
    const stacks = PanelHost.stacksIn(main);
    const names = PanelHost.namesIn(main);
    (stacks.find(({ panels }) => panels.includes(host)) ?? stacks[0]).panels.push(...[...this.added].filter((name) => !names.includes(name)));
    side.panels = kSidePanels.filter((name) => (name === 'why' ? cover.why_share > 0 : this.side.has(name)));
    /** @type {(node: LayoutNode) => LayoutNode} */
    const folded = (node) => stack(PanelHost.namesIn(node).filter((name) => name !== 'previews')
      .sort((a, b) => Number(kListPanels.includes(a)) - Number(kListPanels.includes(b))), node.share);
    const { classList } = document.documentElement;
    // A lab's text talks about the picture, so a tall phone shows both.
    if (!this.isMaximized && !classList.contains('wide') && classList.contains('tall') && side.panels.includes('lab')) {
      return { ...root, kind: 'column', parts: [{ ...folded(main), share: 2 }, stack(side.panels, 3)] };
    }
    const lines = this.showsScenario ? [stack(['scenario'], main.share * scenarioShare)] : [];
    if (this.isMaximized || !classList.contains('wide')) return folded({ ...root, parts: [main, side, ...lines] });
    const fits = classList.contains('roomy') || names.includes('previews') || stacks.length + Math.sign(side.panels.length) <= maxStacks;
    const shown = fits ? main : folded(main);
    // Why? has a column at the left, unless the lab guide or a shared run's narration has one already.
    if (String(side.panels) === 'why') return { ...root, parts: [...lines, stack(['why'], main.share * cover.why_share), shown] };
    return { ...root, parts: [...lines, shown, ...side.panels.length ? [side] : []] };
  }

  get showsScenario() {
    return this.hasScenario && innerWidth >= this.cover[this.opened.has('scenario') ? 'width_with_opened_scenario' : 'width_with_scenario'];
  }

  render() {
    if (!this.layout) return;
    if (this.askedForLargeView !== this.wantsLargeView) this.refit();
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
    const previewed = PanelHost.namesIn(tree).includes('previews') ? this.previewed : [];
    for (const stack of PanelHost.stacksIn(tree)) this.showFront(stack, previewed);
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
    element.classList.toggle('strip', node.share === 0);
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

  /**
   * @param {LayoutNode} stack
   * @param {string[]} previewed These need no tab, unless they are in front.
   */
  showFront(stack, previewed) {
    const front = this.frontOf(stack);
    const isNarrow = document.documentElement.classList.contains('narrow');
    for (const { name, title, body, tools } of stack.panels.flatMap((one) => this.panels.get(one) ?? [])) {
      const words = (isNarrow && kShortTitles[name]) || title;
      if (at(`tab-${name}`).textContent !== words) at(`tab-${name}`).textContent = words;
      body.hidden = tools.hidden = name !== front;
      at(`tab-${name}`).setAttribute('aria-pressed', String(name === front));
      at(`tab-${name}`).hidden = name !== front && previewed.includes(name);
    }
    const tab = at(`tab-${front}`);
    tab.closest('.stack')?.classList.toggle('framed', front === this.placement.framed);
    const spare = (tab.parentElement?.clientWidth ?? 0) - tab.offsetWidth;
    tab.parentElement?.scrollTo(tab.offsetLeft <= spare ? 0 : tab.offsetLeft - spare / 2, 0);
  }

  async refresh() {
    const { run } = this;
    if (at('run').hidden || !run.stand) return;
    const request = ++this.requests;
    // Only its picture tells when an absent panel or a strip has something to show.
    const waiting = [...this.placement.folded, ...this.placement.strips];
    const panels = [...this.panels.values()].filter((panel) => panel.isVisible || waiting.includes(panel.name));
    const front = panels.filter(({ isVisible }) => isVisible).map(({ name }) => name);
    /** @type {[PanelsAnswer | null, ...unknown[]]} */
    const [answer] = await Promise.all([run.wait(run.core.ask('panels', { chosen: run.chosen, pinned: run.pinned, front, touched: this.touched })),
      ...panels.map((panel) => panel.draw())]);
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
    // A lab or an address that names its view keeps it.
    const enlarges = front.includes('previews') && !this.layout.focus;
    const { folded, strips } = this.placement;
    /** @type {Placement & {enlarged?: string} | null} */
    const answer = this.cover.root ? kNoPlacement
      : await this.run.wait(this.run.core.ask('placement', { front, empty, kept, fixed, enlarges, folded, strips, member: members.revisions }));
    const { enlarged = '', ...placement } = { ...answer ?? this.placement };
    // The core says this only once, so it counts even if the rest is outdated.
    if (enlarged && !this.cover.root && !front.includes(enlarged)) await this.enlarge(enlarged);
    if (request !== this.requests || !placement.folded || JSON.stringify(placement) === JSON.stringify(this.placement)) return;
    this.placement = placement;
    // Otherwise a strip would open and close with each guest.
    if (placement.room) this.filled.add(placement.room);
    this.render();
  }
}
