// "Why?": the steps that led to what is told, as a list and numbered on the cluster, and how it would have gone without one
// of them.
//   used by: page.js    uses: run.js, panel_host.js
'use strict';

class Why {
  constructor(run, host) {
    Object.assign(this, { run, host, causes: [], branch: '' });
    host.add(new Panel({ name: 'why', title: 'Why?' }, at('causes'))).onClose = () => this.close();
    run.addEventListener('stand', () => this.follow());
    at('why').onclick = () => (at('causes').offsetParent ? this.close() : this.open());
  }

  get isOpen() {
    return this.host.side.has('why');
  }

  async open() {
    await this.ask();
    await this.host.reveal('why');
    at('because').focus();
  }

  async ask() {
    const answer = await this.run.wait(this.run.core.ask('why'));
    if (!answer) return;
    Object.assign(this, { causes: answer.causes, branch: this.run.stand.branch });
    at('because').textContent = answer.text;
    at('cause-list').replaceChildren(...answer.causes.map((one, i) => this.row(one, i)));
    at('what-if').replaceChildren(...answer.what_if.map(({ words, command }) => make('button', { type: 'button',
      onclick: () => this.run.execute(command) }, Icons.make('branch'), words)));
    this.markHere();
    await this.host.refresh();
  }

  row({ step, text }, i) {
    return make('li', {}, make('button', { type: 'button', onclick: () => this.run.execute(`jump ${step}`) },
      make('b', {}, String(i + 1)), make('span', {}, make('small', {}, `step ${step}`), ' ', text)));
  }

  // While one walks from cause to cause the answer stays.
  follow() {
    if (!this.isOpen) return null;
    const { step, branch } = this.run.stand;
    if (branch !== this.branch || this.causes.every((one) => one.step !== step)) return this.ask();
    return this.markHere();
  }

  markHere() {
    [...at('cause-list').children].forEach((one, i) => {
      one.firstChild.toggleAttribute('aria-current', this.causes[i].step === this.run.stand.step);
    });
  }

  async close() {
    if (!this.isOpen) return;
    this.host.remove('why');
    at('why').focus();
    await this.run.core.ask('why', { close: true });
    await this.host.refresh();
  }
}
