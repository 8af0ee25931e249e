// What is seen of the cluster: the stage, or the inside of a member in its place.
//   used by: page.js    uses: run.js, board.js, menu.js, thing.js
'use strict';

// units: pixels
const kNarrowStage = 470;
const kLeastStage = 336;
// One picture, as it is and as a crash would leave it.
const kStorage = 'storage';
const kCrash = 'after-crash';
// What menus call them.
const kOtherNames = { logs: 'raft-logs' };

class Stage {
  // `makeRoom()`: closes what isn't needed beside a picture of the inside.
  constructor(run, menu, draft, makeRoom) {
    Object.assign(this, { run, menu, draft, makeRoom, inside: null, turn: 0, views: [] });
    this.board = new Board(at('stage'), (item, button) => this.press(item, button));
    this.controls = new ViewControls(this.board, (action) => this.draw(false, action));
    run.addEventListener('stand', () => this.draw(true));
    run.addEventListener('chosen', () => this.draw());
    new ResizeObserver(() => this.draw()).observe(at('stage'));
    at('to-cluster').onclick = () => this.look(null);
    at('if-crashed').onclick = () => this.look(this.inside === kCrash ? kStorage : kCrash);
  }

  // The page is, not its parts.
  get isScrolled() {
    const { classList } = document.documentElement;
    return !classList.contains('wide') && !classList.contains('narrow');
  }

  // A narrow one is as high as its picture: the members have room above each other.
  heightOf() {
    if (document.documentElement.classList.contains('narrow')) return kNarrowStage;
    return Math.max(kLeastStage, this.isScrolled && this.inside ? innerHeight / 2 : at('stage').clientHeight);
  }

  // The core's pictures; those that have an icon are always in sight.
  offer(views, motion) {
    Object.assign(this, { views, motion });
    const name = ({ title, words }) => words ?? title;
    const atOnce = views.filter(({ icon }) => icon);
    const all = make('button', { type: 'button', 'data-icon': 'panels', 'aria-haspopup': 'menu' }, 'All');
    const rows = [...views.map((one) => ({ words: one.title, icon: one.icon ?? 'panels', act: () => this.look(one.name) })),
      { words: 'Invariants', icon: 'check', act: () => Thing.showClaims(this.run) }];
    all.onclick = () => this.menu.open('Look inside', rows, all);
    at('insides').append(...atOnce.map((one) => make('button', { type: 'button', 'data-view': one.name, 'data-icon': one.icon,
      onclick: () => this.look(this.inside === one.name ? null : one.name) }, name(one))), all);
    Icons.fill(at('insides'));
  }

  // The page replaces this, since the view may be one of the debugger's panels.
  reveal(view) {
    return this.look(view);
  }

  // Null: back to the cluster.
  look(view) {
    this.inside = kOtherNames[view] ?? view;
    const shown = this.views.find(({ name }) => name === this.inside);
    at('inside-head').hidden = !view;
    at('inside-title').textContent = shown?.title ?? '';
    at('whose').hidden = !shown?.of_one;
    for (const one of at('insides').querySelectorAll('[data-view]')) one.setAttribute('aria-pressed', Boolean(view) && one.dataset.view === this.inside);
    at('stage').scrollTo(0, 0);
    if (view) this.makeRoom();
    return this.draw();
  }

  // `moves`: something has happened, and the stage shows how it went.
  async draw(moves = false, viewAction = '') {
    const { painter } = this;
    const width = at('stage').clientWidth;
    if (!painter || !width) return;
    const turn = ++this.turn;
    const { chosen, member } = this.run;
    const { percent } = painter;
    const height = this.heightOf();
    const picture = await this.run.wait(this.run.core.ask('picture',
      { view: this.inside ?? 'stage', width, height, percent, member, chosen, moves: !this.inside, view_action: viewAction }));
    if (turn !== this.turn || !picture?.shapes) return;
    this.picture = picture;
    this.showMembers(picture);
    at('stage').style.minHeight = this.isScrolled && this.inside ? `${picture.size[1]}px` : '';
    const isMoving = moves && picture.moves && !document.hidden;
    this.board.show(painter, picture, width, chosen, !isMoving);
    this.controls.show(picture);
    if (isMoving) await this.move(painter, picture, turn);
  }

  savePicture() {
    return Files.savePicture(`step-${this.run.stand.step}.png`, this.painter, this.picture);
  }

  // From the picture before to this one; the next act ends it. Who wants nothing to move sees rings around what is new.
  async move(painter, picture, turn) {
    const [way, rings] = this.motion;
    const moment = (more) => this.run.core.ask('moment', more);
    const isCalm = matchMedia('(prefers-reduced-motion: reduce)').matches;
    const began = performance.now();
    if (isCalm) {
      painter.show(this.board.canvas, await moment({ rings: true }));
      await new Promise((resolve) => { setTimeout(resolve, rings); });
    }
    for (let share = 0; !isCalm && share < 1 && turn === this.turn; share = (performance.now() - began) / way) {
      const next = await moment({ share });
      if (turn === this.turn) painter.show(this.board.canvas, next);
      await new Promise((resolve) => { requestAnimationFrame(resolve); });
    }
    if (turn === this.turn) painter.show(this.board.canvas, picture);
  }

  // Whose inside it is.
  showMembers({ items }) {
    if (!this.inside) this.members = Math.max(1, ...items.filter(({ ref }) => ref?.[0] === 1).map(({ ref }) => ref[1]));
    at('if-crashed').hidden = this.inside !== kStorage && this.inside !== kCrash;
    at('if-crashed').textContent = `If n${this.run.member} crashed now`;
    at('if-crashed').setAttribute('aria-pressed', this.inside === kCrash);
    const whose = at('whose');
    while (whose.childElementCount > this.members) whose.lastChild.remove();
    for (let no = whose.childElementCount + 1; no <= this.members; ++no) {
      whose.append(make('button', { type: 'button', onclick: () => this.run.choose([1, no, '0', '']) }, `n${no}`));
    }
    [...whose.children].forEach((one, i) => one.setAttribute('aria-pressed', this.run.member === i + 1));
  }

  // One click selects, and shows what can be done; only what says so is done at once.
  async press(item, button) {
    if (item.view_action) return this.draw(false, item.view_action);
    if (item.press || item.button || (!item.ref && item.command)) return this.run.execute(item.command);
    if (!item.ref) return null;
    this.run.choose(item.ref);
    return this.openMenu(item.ref, button);
  }

  async openMenu(ref, anchor, values = false) {
    const choices = await this.run.wait(this.run.core.ask('choices', { ref, values }));
    const rows = choices?.rows.map((row) => this.rowOf(row, ref)).filter(Boolean) ?? [];
    if (rows.length) this.menu.open(choices.title, rows, anchor ?? at('stage'));
    // Parts of a picture that nothing can be done with say what they are.
    else await Thing.show(this.run, ref);
  }

  rowOf(row, ref) {
    const more = row.more.map((one) => this.rowOf(one, ref)).filter(Boolean);
    const act = this.actOf(row, ref);
    return act || more.length ? { ...row, more, act } : null;
  }

  actOf({ command, draft, look }, ref) {
    if (command) return draft ? () => this.draft(command) : () => this.run.execute(command);
    if (look === 'inspector') return () => Thing.show(this.run, ref);
    if (look === 'origin') return () => this.run.act('origin', { ref });
    const view = kOtherNames[look] ?? look;
    return this.views.some(({ name }) => name === view) ? () => this.reveal(view) : null;
  }

  // What a key does with the chosen thing. False = it does nothing there.
  async pressKey(key) {
    const ref = this.run.chosen;
    if (!ref) return false;
    const { rows } = await this.run.core.ask('choices', { ref });
    const row = rows.flatMap((one) => [one, ...one.more]).find((one) => one.key === key);
    const act = row && this.actOf(row, ref);
    if (act) await act();
    return Boolean(act);
  }
}
