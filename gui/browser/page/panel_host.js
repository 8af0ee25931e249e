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

class Panel {
  /**
   * @param {{name: string, title: string, help?: string}} about
   * @param {HTMLElement} [content]
   */
  constructor({ name, title, help = '' }, content) {
    this.name = name;
    this.title = title;
    this.help = help;
    this.subtitle = make('span', { className: 'subtitle' });
    this.tools = make('div', { className: 'tools' }, this.subtitle);
    this.body = make('div', { className: 'body', id: `panel-${name}`, tabIndex: content ? -1 : 0, role: 'group', 'aria-label': title }, content ?? '');
    /** @type {(() => unknown) | null} Replaces what the Close button does. */
    this.onClose = null;
    /** The run has nothing for this panel to show. */
    this.isEmpty = false;
  }

  get isVisible() {
    return this.body.clientWidth > 0;
  }

  /** @type {(answer: PanelsAnswer) => unknown} Called after every change, while the panel is visible. */
  refresh() {
    return null;
  }

  /** @param {RunApi} run */
  addMemberPicker(run) {
    const picker = make('select', { 'aria-label': `Member shown in ${this.title}` });
    picker.onchange = () => run.pin(Number(picker.value));
    this.tools.append(picker);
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
    picker.options[0].textContent = shown === 0 ? 'all' : shown === pinned ? 'auto' : `auto: n${shown}`;
    picker.value = String(shown === pinned ? pinned : 0);
    return shown;
  }

  /** @param {string} words */
  setSubtitle(words) {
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
    this.isMaximized = false;
    this.rendered = '';
    this.requests = 0;
    this.resized = new ResizeObserver(() => this.refresh());
    for (const event of ['stand', 'chosen']) run.addEventListener(event, () => this.refresh());
    run.addEventListener('fit', () => this.render());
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
    return [...this.panels.values()].filter(({ name }) => !kSidePanels.includes(name));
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
    if (kSidePanels.includes(name)) this.side.add(name);
    else if (!PanelHost.namesIn(this.tree()).includes(name)) this.added.add(name);
    this.raised = [...this.raised.filter((one) => one !== name), name];
    this.render();
  }

  /**
   * @param {boolean} showsWhy
   * @param {string[]} featured
   */
  explain(showsWhy, featured) {
    const known = featured.filter((name) => this.panels.has(name));
    if (showsWhy === this.side.has('why') && String(known) === String(this.featured)) return;
    if (showsWhy) this.side.add('why');
    else this.side.delete('why');
    this.featured = known;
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

  /** @returns {LayoutNode} The layout with the user's additions, folded to fit the window. */
  tree() {
    const { root, host } = structuredClone(/** @type {Layout} */ (this.layout));
    /** @type {(panels: string[], share: number) => LayoutNode} */
    const stack = (panels, share) => ({ kind: 'stack', share, panels, parts: [] });
    const [own, side] = root.parts;
    // The view needs more height than the few lines of code below it.
    const featured = this.featured.map((name, i) => stack([name], i === 0 ? 3 : 2));
    /** @type {LayoutNode} */
    const main = featured.length ? { kind: 'column', share: own.share, panels: [], parts: featured } : own;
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
    if (this.isMaximized || !classList.contains('wide')) return folded({ ...root, parts: [main, side] });
    const fits = classList.contains('roomy') || stacks.length + Math.sign(side.panels.length) <= kMostStacksBelow1280;
    const shown = fits ? main : folded(main);
    // Why? has a column at the left, unless the lab guide or a shared run's narration has one already.
    if (String(side.panels) === 'why') return { ...root, parts: [stack(['why'], main.share * kWhyShare), shown] };
    return { ...root, parts: [shown, ...side.panels.length ? [side] : []] };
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
    const maximize = tool(this.isMaximized ? 'Restore the layout' : 'Maximize', 'window', () => {
      this.isMaximized = !this.isMaximized;
      this.reveal(this.frontOf(node));
    });
    return make('section', { className: 'stack' }, make('header', {}, make('div', { className: 'tabs' }, ...tabs), ...panels.map(({ tools }) => tools),
      maximize), ...panels.map(({ body }) => body));
  }

  /** @param {LayoutNode} stack */
  frontOf({ panels }) {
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
    tab.parentElement?.scrollTo(tab.offsetLeft + (tab.offsetWidth - tab.parentElement.clientWidth) / 2, 0);
  }

  async refresh() {
    const { run } = this;
    if (at('run').hidden || !run.stand) return;
    const request = ++this.requests;
    /** @type {PanelsAnswer | null} */
    const answer = await run.wait(run.core.ask('panels', { chosen: run.chosen, pinned: run.pinned }));
    if (request !== this.requests || !answer?.breakpoints) return;
    // An external program has other panels than etcd.
    if (this.layout && this.layout.has_program !== answer.has_program) await this.showLayout(this.layout.name);
    await Promise.all([...this.panels.values()].filter((panel) => panel.isVisible).map((panel) => panel.refresh(answer)));
    this.shrinkEmpty(at('panels'));
  }

  /**
   * An empty part gives its space to its neighbors, unless they are empty too.
   * @param {Element} area
   * @returns {boolean} Whether the whole area is empty.
   */
  shrinkEmpty(area) {
    if (area.matches('.stack')) {
      // Choosing a tab must not move the layout.
      const panels = [...this.panels.values()].filter(({ body }) => body.parentElement === area);
      return panels.length === 1 && panels[0].isEmpty;
    }
    const parts = [...area.children];
    const empty = parts.filter((part) => this.shrinkEmpty(part));
    for (const part of parts) part.classList.toggle('shrunk', empty.includes(part) && empty.length < parts.length);
    return empty.length === parts.length;
  }
}
