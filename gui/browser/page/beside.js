// The cluster beside a text: who shows this page in a frame says which run it opens, and at which moment.
//   used by: page.js    from: pages that embed a cluster (docs/guides/web-app.md), and pages of feedback (core/school/lab/marks/feedback.cc)
'use strict';

class Beside {
  constructor(page) {
    this.page = page;
    addEventListener('message', ({ data, source }) => {
      if (source === parent && data?.orrery === 'open') this.open(data);
    });
  }

  static isThere() {
    return parent !== window;
  }

  begin() {
    document.body.classList.add('beside');
    parent.postMessage({ orrery: 'ready' }, '*');
  }

  // `at`: a step, a mark, or "broken", where the first claim broke, or "broken StateEq"; without it the run's end.
  open({ title, name, text, at: moment, view }) {
    const { run } = this.page;
    return this.page.enter(async () => {
      if (!await this.page.loadText(name, text, { name: String(title ?? '') })) return false;
      const isBroken = /^broken\b/.test(moment);
      const step = isBroken ? await this.firstBroken(moment.slice('broken '.length)) : moment;
      return step ? run.execute(`jump ${step}`) : true;
    }, view ?? this.page.host.layout?.name ?? 'overview');
  }

  // What is broken stays so: the steps are halved until one is left.
  async firstBroken(claim) {
    const line = claim ? `print violations("${claim}")` : 'print violations';
    const { core, stand: { steps } } = this.page.run;
    const isBroken = async (step) => {
      await core.ask('execute', { line: `jump ${step}` });
      const { lines } = await core.ask('execute', { line });
      return lines.some(({ kind, text }) => kind === 'output' && parseInt(text, 10) > 0);
    };
    if (!await isBroken(steps)) return steps;
    let [whole, broken] = [0, steps];
    while (broken - whole > 1) {
      const middle = Math.floor((whole + broken) / 2);
      if (await isBroken(middle)) broken = middle;
      else whole = middle;
    }
    return broken;
  }
}
