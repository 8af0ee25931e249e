// A panel that shows one of the core's pictures, and the menu of a picture's item. Neither knows any particular view.
/// <reference path="./globals.d.ts" />
/* global Board, make, Panel, ViewControls */
/* exported afterNextFrame, ItemMenu, PicturePanel, PreviewsPanel */
'use strict';

// A tab that is hidden meanwhile has no next frame.
const kLongestFrameMillis = 100;
// A move that is requested this soon after the last one was drawn comes from a held key or a queue, and gets no transition.
const kHurriedMillis = 80;

/** @returns {Promise<void>} */
const afterNextFrame = () => new Promise((resolve) => {
  const timer = setTimeout(resolve, kLongestFrameMillis);
  requestAnimationFrame(() => {
    clearTimeout(timer);
    setTimeout(resolve);
  });
});

class PicturePanel extends Panel {
  /**
   * @param {ViewRow} view
   * @param {PageApi} page
   */
  constructor(view, page) {
    super(view);
    this.page = page;
    this.run = page.run;
    this.requests = 0;
    /** @type {Picture | null} */
    this.picture = null;
    this.drawnStand = this.run.stand;
    /** @type {unknown[]} Everything that the last drawing depended on. */
    this.drawn = [];
    /** @type {object | null} Identifies the transition that is under way. */
    this.motion = null;
    this.movedAt = -Infinity;
    this.body.classList.add('board');
    this.board = new Board(this.body, (item, button, event) => this.press(item, button, event.detail > 1));
    this.board.onMenu = (item, button) => this.showMenu(item, button, false);
    this.controls = new ViewControls(this.board, (action) => this.take(action));
    this.board.canvas.onclick = () => this.run.choose(null);
    if (view.of_one) this.addMemberPicker(this.run);
    this.wasAtRest = true;
    // A touch gives the panel the focus. The timer lets the focus arrive at its next element.
    for (const type of ['pointerenter', 'pointerleave', 'focusin', 'focusout']) {
      this.body.addEventListener(type, () => setTimeout(() => this.isAtRest === this.wasAtRest || this.draw()));
    }
  }

  /** @param {string} action Why? and Scenario keep their own state; any other action belongs to this panel's view. */
  take(action) {
    if (action === 'follow-headline') return this.page.host.followHeadline();
    if (action.startsWith('why ')) return this.page.why.apply(action);
    if (action.startsWith('marks ')) return this.page.marks.apply(action);
    return /^(scenario|outcomes) /.test(action) ? this.page.scenario.apply(action) : this.draw(action);
  }

  /** A panel shows its filter and buttons only while it has the pointer or the focus. */
  get isAtRest() { return !this.body.matches(':hover, :focus-within'); }

  /** @returns {object} What the core needs for this panel's picture alone. */
  get ownQuestion() { return {}; }

  /** @param {PanelsAnswer} answer */
  refresh(answer) {
    return this.showMember(answer, this.run.pinned);
  }

  /** @returns {Promise<unknown>} */
  async draw(viewAction = '') {
    const { body, run, page: { painter } } = this;
    const request = ++this.requests;
    this.wasAtRest = this.isAtRest;
    const { clientWidth: width, clientHeight: height } = body;
    /** @type {Picture | null} */
    const picture = await run.together(run.core.ask('picture', { view: this.name, width, height, percent: painter.percent,
      pinned: run.pinned, chosen: run.chosen, view_action: viewAction, at_rest: this.wasAtRest, ...this.ownQuestion }));
    if (request !== this.requests || !picture?.shapes) return;
    const [was, now] = [this.drawnStand, run.stand];
    const drawn = [picture, painter, run.chosen, width, devicePixelRatio];
    const isUnchanged = drawn.every((one, i) => one === this.drawn[i]);
    Object.assign(this, { drawnStand: now, drawn });
    if (isUnchanged && !picture.moves && !this.motion) return;
    const isMove = viewAction.startsWith('move ');
    const isStep = was?.step !== now.step || was.branch !== now.branch;
    const isHurried = isStep && (now.requestedAt ?? Infinity) - this.movedAt < kHurriedMillis;
    if (isStep) this.movedAt = performance.now();
    const mayMove = Boolean(picture.moves) && !document.hidden && !isHurried && (!viewAction || isMove) && was?.generation === now.generation;
    const begins = mayMove && (isStep || isMove);
    if (!mayMove) this.motion = null;
    Object.assign(this, { picture, isEmpty: Boolean(picture.empty) });
    this.board.showPicture(painter, picture, width, !begins && !this.motion);
    this.showButtons(isStep && run.defersButtons);
    this.controls.show(picture);
    this.setSubtitle(picture.subtitle);
    if (begins) this.animate();
    const previews = this.page.host.panels.get('previews');
    if (viewAction && previews !== this && previews?.isVisible) await previews.draw();
  }

  /** @param {boolean} afterFrame */
  async showButtons(afterFrame) {
    if (afterFrame) await this.run.wait(afterNextFrame());
    if (this.picture) this.board.showThings(this.picture.items, this.run.chosen);
  }

  /** Moves from the previous picture to this one, until the next step. With reduced motion, rings mark what changed. */
  async animate() {
    const { painter } = this.page;
    const [motionMillis, ringMillis] = painter.look.motion;
    const rings = matchMedia('(prefers-reduced-motion: reduce)').matches;
    const motion = this.motion = {};
    const began = performance.now();
    const nextFrame = () => new Promise((resolve) => { if (rings) setTimeout(resolve, ringMillis); else requestAnimationFrame(resolve); });
    // The canvas still shows the first frame.
    if (!rings) await nextFrame();
    const progress = () => (performance.now() - began) / motionMillis;
    for (let share = progress(); share < 1 && motion === this.motion; share = rings ? 1 : progress()) {
      const frame = await this.run.core.ask('moment', { view: this.name, share, rings, items: false });
      if (motion === this.motion) painter.show(this.board.canvas, frame);
      await nextFrame();
    }
    if (motion !== this.motion || !this.picture) return;
    this.motion = null;
    painter.show(this.board.canvas, this.picture);
  }

  /**
   * A click selects an item, which highlights it in all views. A second click opens its menu, so that the menu can be
   * reached by touch and keyboard too. The cluster is where users act, so there the first click opens it.
   * @param {Item} item
   * @param {HTMLElement} button
   * @param {boolean} isDouble
   */
  press(item, button, isDouble) {
    const isDirect = item.button || isDouble || (!item.ref && !item.view_action);
    if (item.command && isDirect) return this.run.execute(item.command);
    const taken = item.view_action ? this.take(item.view_action) : null;
    if (!item.ref || item.view_action?.startsWith('why ')) return taken;
    const opensMenu = this.name === 'cluster' || JSON.stringify(item.ref) === JSON.stringify(this.run.chosen);
    return opensMenu && !item.view_action ? this.showMenu(item, button) : this.run.choose(item.ref);
  }

  /**
   * @param {Item} item
   * @param {HTMLElement} button
   */
  showMenu({ ref, command }, button, pins = true) {
    return ref && this.page.itemMenu.open(ref, button, command, pins);
  }
}

const kEnlargeAction = 'enlarge ';

/** The previews beside the Debugger's one large view (gui/scene/views/previews.h). */
class PreviewsPanel extends PicturePanel {
  /**
   * @param {string} help
   * @param {PageApi} page
   */
  constructor(help, page) {
    super({ name: 'previews', title: 'Views', help, of_one: false }, page);
    const showAll = async () => {
      await page.why.close();
      await page.host.showOneLargeView(false);
    };
    this.tools.append(make('button', { type: 'button', id: 'all-four', className: 'link', onclick: showAll }, 'Show all'));
  }

  /** Why? or another panel may be in the large view's place. */
  get ownQuestion() {
    const { panels, previewed } = this.page.host;
    const place = panels.get(previewed[0])?.body.parentElement;
    const large = [...panels.values()].find(({ body }) => body.parentElement === place && !body.hidden);
    return { large: large?.name, large_width: large?.body.clientWidth, large_height: large?.body.clientHeight };
  }

  /** @param {string} action */
  async take(action) {
    if (action.startsWith(kEnlargeAction)) await this.page.host.enlarge(action.slice(kEnlargeAction.length));
    return this.draw(action);
  }
}

class ItemMenu {
  /** @param {PageApi} page */
  constructor(page) {
    this.page = page;
  }

  /**
   * Selects the item and lists its actions. An item without any runs its own command, or else opens in the inspector.
   * @param {Ref} ref
   * @param {HTMLElement} anchor
   * @param {string} [command]
   * @param {boolean} [pins] Whether selecting a member makes all panels show it.
   */
  async open(ref, anchor, command, pins = true) {
    const { run, menu, host } = this.page;
    run.choose(ref, pins);
    /** @type {{title: string, rows: Choice[]} | null} */
    const choices = await run.wait(run.core.ask('choices', { ref, values: true, questions: true }));
    if (choices?.rows.length) return menu.open(choices.title, choices.rows.map((row) => this.row(row, ref)), anchor);
    return command ? run.execute(command) : host.reveal('inspector');
  }

  /**
   * @param {Choice} choice
   * @param {Ref} ref
   * @returns {MenuRow}
   */
  row(choice, ref) {
    const { run, host, console, why } = this.page;
    const { command, draft, look } = choice;
    const act = () => {
      if (command) return draft ? console.draft(command) : run.execute(command);
      if (look.startsWith('why ')) return why.open(look);
      if (look === 'last-change') return this.showLastChange(ref);
      return look === 'origin' ? run.act('origin', { ref }) : host.reveal(look);
    };
    return { ...choice, act, more: choice.more.map((one) => this.row(one, ref)) };
  }

  /** @param {Ref} ref */
  async showLastChange(ref) {
    const { run, host, toolbar } = this.page;
    if (!await run.act('last_change', { ref })) return;
    const action = run.stand.source_action;
    await toolbar.switchTo('source');
    const source = host.panels.get('source');
    if (source instanceof PicturePanel) await source.draw(action);
  }
}
