// Back, Step, Continue, Play and Run to.
//   used by: page.js    uses: run.js, menu.js
'use strict';

const kDialogPollMillis = 100;

class Crank {
  constructor(run, menu, draft, host, { speeds, normal_speed: normal }) {
    Object.assign(this, { run, menu, draft, host, timer: 0, chosenSize: '' });
    at('speed').append(...speeds.map((label, i) => make('option', { value: i, selected: i === normal }, label)));
    run.addEventListener('stand', () => { at('granularity').value = run.stand.granularity; });
    at('granularity').onchange = () => {
      this.chosenSize = at('granularity').value;
      this.followLayout();
    };
    // In a lab a bare `continue` means "next part", so the time limit is always given.
    at('resume').onclick = () => this.turn('execute', { line: 'continue within 10s' });
    at('reverse').onclick = () => this.turn('execute', { line: 'reverse-continue' });
    at('back').onclick = () => this.move('back');
    at('step').onclick = () => this.move('step');
    at('play').onclick = () => this.toggle();
    at('run-to').onclick = () => this.showGoals();
  }

  turn(act, more = {}) {
    this.pause();
    return this.run.act(act, more);
  }

  // While the interval tree plays an edit, Step and Back go through its moves.
  move(how) {
    const tree = this.host.panels.get('interval-tree');
    const action = tree?.isVisible && tree.picture?.gestures?.[how];
    if (!action) return this.turn(how);
    this.pause();
    return tree.draw(action);
  }

  // Step goes as far as suits the layout, until the user chooses.
  followLayout() {
    return this.run.act('granularity', { size: this.chosenSize || this.host.layout.granularity });
  }

  toggle() {
    return this.timer ? this.pause() : this.play();
  }

  play(end) {
    this.show('pause', 'Pause');
    const next = async () => {
      // The choices of a form or a menu are about the cluster as the user saw it.
      if (document.querySelector('dialog[open]') || !at('menu').hidden) {
        this.timer = setTimeout(next, kDialogPollMillis);
        return;
      }
      const mine = this.timer;
      const began = performance.now();
      const went = await this.run.act('tick', { speed: at('speed').selectedIndex, end }) && this.run.stand.goes_on;
      if (this.timer !== mine) return;
      if (!went) return this.pause();
      this.timer = setTimeout(next, Math.max(0, this.run.stand.wait - performance.now() + began));
    };
    this.timer = setTimeout(next, 0);
  }

  pause() {
    clearTimeout(this.timer);
    this.timer = 0;
    this.show('play', 'Play');
  }

  show(icon, words) {
    if (at('play').dataset.icon === icon) return;
    at('play').dataset.icon = icon;
    at('play').setAttribute('aria-label', words);
    at('play').querySelector('span').textContent = words;
    Icons.fill(at('crank'));
  }

  async showGoals() {
    this.pause();
    const { run } = this;
    const [found, minor] = await run.wait(Promise.all([run.core.ask('goals', { member: run.member }), run.core.ask('smaller')])) ?? [];
    if (!found) return;
    const steps = minor.smaller.map(({ step, words }) => ({ words, act: () => run.execute(`jump ${step}`) }));
    const rows = found.goals.map((goal) => ({ ...goal, act: () => run.execute(goal.command) }));
    this.menu.open('Run to', [
      { words: 'the next event marked on the timeline', icon: 'flag', act: () => run.act('step', { to: 'landmark' }) },
      { words: 'the cluster is idle', icon: 'clock', act: () => run.execute('settle') }, ...rows,
      { words: 'a custom condition…', icon: 'goal', act: () => this.draft(found.own) },
      ...steps.length ? [{ words: 'a minor step before this one', icon: 'back', more: steps }] : []], at('run-to'));
  }
}
