// The timeline: touched, dragged, or gone along by wheel and keys; and the list of its branches.
//   used by: page.js    uses: run.js, board.js
'use strict';

// units: pixels
const kWheel = 40; // of a turned wheel for a step
const kLeastWay = 6; // of a finger that drags

class Timeline {
  constructor(page) {
    const { run } = page;
    Object.assign(this, { page, run, turned: 0, isBusy: false, isHeld: false, taken: null });
    this.place = at('timeline');
    this.board = new Board(this.place, (item) => (item.view_action ? page.why.apply(item.view_action) : item.command && run.execute(item.command)));
    run.addEventListener('stand', () => this.draw());
    at('branches').onclick = () => this.showBranches();
    new ResizeObserver(() => this.draw()).observe(this.place);
    this.place.addEventListener('contextmenu', (event) => {
      if (!event.target.item?.command) return;
      event.preventDefault();
      page.marks.showMenu('Mark', { command: event.target.item.command }, event.target);
    });
    this.place.tabIndex = 0;
    // The core must hold the scale before a click that follows at once.
    this.place.addEventListener('pointerenter', () => Object.assign(this, { isHeld: true }).draw());
    this.place.addEventListener('pointerleave', () => { this.isHeld = false; });
    for (const type of ['pointerenter', 'pointerleave', 'focusin', 'focusout']) this.place.addEventListener(type, () => setTimeout(() => this.draw()));
    this.place.addEventListener('wheel', (event) => this.turn(event), { passive: false });
    this.place.addEventListener('pointerdown', (event) => this.take(event));
    this.place.addEventListener('pointermove', (event) => this.move(event));
    this.place.addEventListener('pointerup', (event) => this.leave(event));
    this.place.addEventListener('pointercancel', () => { this.taken = null; });
  }

  async draw() {
    const painter = this.page.usualPainter;
    const width = this.place.clientWidth;
    if (!width || !this.run.stand) return;
    const { percent } = painter;
    const picture = await this.run.wait(this.run.core.ask('picture', { view: 'timeline', width, height: 0.64 * percent, percent,
      at_rest: !this.place.matches(':hover, :focus-within'), held: this.isHeld }));
    if (!picture?.shapes) return;
    const { step, steps, clock, branch } = this.run.stand;
    const label = /^at-[\d.]+$/.test(branch) ? 'branch' : branch;
    if (at('branches').lastChild.textContent !== label) at('branches').lastChild.textContent = label;
    at('where').replaceChildren(make('span', {}, `${step} of ${steps}`), make('small', { 'data-clock': `t = ${clock}` }));
    this.board.showPicture(painter, picture, width, true);
    const isStep = this.drawn && this.drawn.step !== step;
    const drawn = this.drawn = { step };
    if (isStep && this.run.defersButtons) await this.run.wait(afterNextFrame());
    if (drawn === this.drawn) this.board.showThings(picture.items, null);
  }

  async showBranches() {
    const { run, page: { menu } } = this;
    const answer = await run.wait(run.core.ask('branches'));
    if (!answer?.branches) return;
    const compare = (name) => this.page.why.apply(`why compare ${name}`);
    const others = answer.branches.filter(({ current }) => !current);
    menu.open('Branches and marks', [
      ...answer.branches.map(({ name, parent, fork, length, first, current }) => ({ words: name, icon: current ? 'check' : 'branch',
        then: `${length} steps${parent ? `; leaves ${parent} at step ${fork}${first ? ` with ${first}` : ''}` : ''}`, act: () => run.execute(`switch ${name}`) })),
      ...others.length ? [{ words: 'Compare with', icon: 'panels', more: others.map(({ name }) => ({ words: name, act: () => compare(name) })) }] : [],
      { words: 'New branch at this step', icon: 'plus', act: () => run.execute('branch') },
      ...await this.page.marks.rows({}),
    ], at('branches'));
  }

  // A landmark is gone to by a click, any other place too; and the line is dragged wherever it is taken.
  take(event) {
    // A command that is still running may give the line another scale.
    if (!event.button && at('busy').hidden) Object.assign(this, { taken: event, isDragged: false });
  }

  move(event) {
    if (!this.taken || (!this.isDragged && Math.abs(event.clientX - this.taken.clientX) < kLeastWay)) return;
    if (!this.isDragged) this.place.setPointerCapture(event.pointerId);
    this.drag(event, !this.isDragged);
    this.isDragged = true;
  }

  leave(event) {
    if (this.taken && !this.isDragged && !event.target.closest('.things button')) this.drag(event, true);
    this.taken = null;
  }

  async drag({ clientX }, begins = false) {
    const { left } = this.place.getBoundingClientRect();
    this.to = { x: clientX - left, width: this.place.clientWidth, begins };
    if (this.isBusy) return;
    this.isBusy = true;
    while (this.to) {
      const to = this.to;
      this.to = null;
      await this.run.act('drag', to);
    }
    this.isBusy = false;
  }

  // Along what has happened; the wheel doesn't turn the crank.
  turn(event) {
    event.preventDefault();
    this.turned += Math.abs(event.deltaX) > Math.abs(event.deltaY) ? event.deltaX : event.deltaY;
    if (Math.abs(this.turned) < kWheel) return;
    const isOn = this.turned > 0;
    this.turned = 0;
    const { step, steps } = this.run.stand;
    if (!this.run.core.inputs.length && (isOn ? step < steps : step > 0)) this.run.act(isOn ? 'step' : 'back');
  }
}
