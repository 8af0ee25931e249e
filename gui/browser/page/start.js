// The start page: what this is, three ways in, and the labs by group.
//   used by: page.js    uses: run.js, guide.js (what is done of a lab), board.js
'use strict';

// By the first lab of each.
const kGroups = [[1, 'First steps'], [3, 'Raft consensus'], [8, 'MVCC and watches'], [12, 'Client guarantees'],
  [17, 'Real etcd bugs'], [21, 'Implement Raft']];
const kElection = 40000; // milliseconds until it begins anew

class Start {
  // `ways`: free(), lab(which), open(), and goOn() where a run was kept.
  constructor(run, ways) {
    Object.assign(this, { run, ways, timer: 0 });
    this.board = new Board(at('election'), () => ways.free());
    run.addEventListener('stand', () => this.isShown && this.draw());
    new ResizeObserver(() => this.isShown && this.draw()).observe(at('election'));
    at('pause').onclick = () => (this.timer ? this.pause() : this.play());
  }

  get isShown() {
    return !at('start').hidden;
  }

  async show() {
    const { labs } = await this.run.core.ask('labs');
    const last = Kept.get('last');
    const card = (icon, words, then, onclick, isFirst) => make('button', { type: 'button', className: isFirst ? 'way first' : 'way', onclick },
      make('i', {}, Icons.make(icon)), make('span', {}, make('b', {}, words), make('small', {}, then)));
    const first = last ? card('play', `Continue lab ${last.number}, part ${Guide.firstOpen(last.name) + 1}`, 'Your progress is saved in this browser', () => this.ways.lab(last), true)
      : card('play', 'Start the first lab', '30 minutes, no code', () => this.ways.lab(labs[0]), true);
    const kept = Kept.get('run') ? card('restart', 'Reopen your cluster', 'As you left it', () => this.ways.goOn()) : '';
    at('ways').replaceChildren(first, card('forward', 'Explore a cluster', 'Raft logs, revisions and watchers in the debugger', () => this.ways.free()), kept,
      card('folder', 'Open a run or a script', 'Or drop it on this page', () => this.ways.open()));
    await this.showLabs(labs);
  }

  async showLabs(labs) {
    const cards = await Promise.all(labs.map((one) => this.labCard(one)));
    at('labs').replaceChildren(...kGroups.map(([first, words], i) => {
      const end = kGroups[i + 1]?.[0] ?? Infinity;
      const own = cards.filter((_, j) => labs[j].number >= first && labs[j].number < end);
      return make('section', {}, make('h2', {}, words), make('div', { className: 'shelf' }, ...own));
    }));
  }

  async labCard(lab) {
    const path = `labs/${String(lab.number).padStart(2, '0')}-${lab.name}/lab.md`;
    const { text } = await this.run.core.ask('file', { path });
    const title = text.match(/^# Lab \d+: (.*)/)?.[1] ?? lab.name;
    const [, amount, unit] = text.match(/(?:About|The lab takes about) (\d+(?: to \d+)?) (min|h)/) ?? [];
    const parts = (text.match(/^## Part \d+/gm) ?? []).length;
    const done = Guide.partsDone(lab.name);
    const count = done.filter(Boolean).length;
    const marks = Array.from({ length: parts }, (_, i) => make('i', { className: done[i] ? 'done' : '' }));
    return make('button', { type: 'button', className: 'lab', onclick: () => this.ways.lab(lab) },
      make('span', {}, make('b', {}, String(lab.number)), amount ? make('small', {}, `${amount} ${unit}`) : ''),
      make('span', { className: 'name' }, title.charAt(0).toUpperCase() + title.slice(1)),
      make('span', { className: 'parts', role: 'img', 'aria-label': `${count} of ${parts} parts done` }, ...marks));
  }

  // -- a live election, by the real engine

  async play() {
    clearTimeout(this.timer);
    at('pause').textContent = 'Pause';
    const began = performance.now();
    const next = async () => {
      if (!this.isShown) return;
      const isOver = performance.now() - began > kElection;
      await this.run.act(isOver ? 'execute' : 'step', isOver ? { line: 'cluster 3' } : {});
      if (this.timer) this.timer = setTimeout(isOver ? () => this.play() : next, 1600);
    };
    this.timer = setTimeout(next, 1200);
  }

  pause() {
    clearTimeout(this.timer);
    this.timer = 0;
    at('pause').textContent = 'Play';
  }

  async draw() {
    if (!this.painter) return;
    const width = at('election').clientWidth;
    const { percent } = this.painter;
    const picture = await this.run.core.ask('picture', { view: 'stage', width, height: width < 600 ? 430 : 330, percent });
    if (!this.isShown) return;
    this.board.show(this.painter, picture, width);
    performance.mark('first-picture');
    at('election-told').textContent = this.run.stand?.told.text ?? '';
  }
}
