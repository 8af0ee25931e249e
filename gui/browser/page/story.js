// The plain sentence about the last step, why it matters, and what decided it.
//   used by: page.js    uses: run.js
'use strict';

const kSigns = [['flag', ''], ['check', 'safe'], ['warn', 'lost']];

class Story {
  // `keepsSecret()`: the reader shall find out by himself what is broken.
  constructor(run, menu, why, keepsSecret) {
    Object.assign(this, { run, menu, why, keepsSecret });
    run.addEventListener('stand', () => {
      this.show(run.stand);
      this.lookAtPromises();
    });
    run.addEventListener('trouble', ({ detail }) => { at('refused').textContent = detail; });
    at('why').onclick = () => (why.isOpen ? why.close() : why.open());
    at('smaller').onclick = () => this.showSmaller();
  }

  show({ told, refused, step, steps, clock, branch }) {
    const [icon, tone] = kSigns[told.tone];
    at('sign').className = tone;
    at('sign').replaceChildren(Icons.make(icon) ?? '');
    // Said anew only when it is another one.
    if (at('told').textContent !== told.text) at('told').textContent = told.text;
    at('matters').textContent = [told.why, ...told.more.map((one) => one.text)].filter(Boolean).join(' ');
    at('told').title = `${told.text} ${at('matters').textContent}`;
    at('refused').textContent = refused;
    at('smaller').hidden = !told.smaller;
    at('smaller').textContent = told.smaller === 1 ? 'after 1 minor step' : `after ${told.smaller} minor steps`;
    at('where').textContent = `${step} of ${steps}`;
    at('where').title = `step ${step} of ${steps}, after ${clock}${branch === 'main' ? '' : `, on branch ${branch}`}`;
  }

  // What ran along, in order; each leads to its moment.
  async showSmaller() {
    const { run } = this;
    const answer = await run.wait(run.core.ask('smaller'));
    const rows = answer?.smaller.map(({ step, words }) => ({ words, act: () => run.execute(`jump ${step}`) })) ?? [];
    if (rows.length) this.menu.open('Minor steps', rows, at('smaller'));
  }

  // A broken promise has its banner as long as what it speaks of is so.
  async lookAtPromises() {
    const { run } = this;
    const turn = this.turn = (this.turn ?? 0) + 1;
    const answer = this.keepsSecret() ? null : await run.core.ask('claims').catch(() => null);
    if (turn !== this.turn) return;
    // The earliest violation is shown, because later ones are usually its consequences.
    const stepOf = ({ since }) => since ?? run.stand.step;
    const [broken] = answer?.claims.filter(({ promise }) => promise).sort((a, b) => stepOf(a) - stepOf(b)) ?? [];
    at('promise').hidden = !broken;
    if (!broken) return;
    const { promise, since = run.stand.step } = broken;
    const words = `${promise.text} ${promise.why}`;
    if (at('promise').dataset.words === `${words} ${since} ${run.stand.step}`) return;
    at('promise').dataset.words = `${words} ${since} ${run.stand.step}`;
    const toMoment = make('button', { type: 'button', onclick: () => Thing.goToViolation(run, since) }, 'Go to the violation');
    at('promise').replaceChildren(Icons.make('warn'), make('p', {}, make('b', {}, promise.text), ' ', promise.why),
      since === run.stand.step ? '' : toMoment);
  }
}
