// The start page: what this is, three ways in, and the labs by track.
//   used by: page.js    uses: run.js, guide.js (where a lab was left), board.js
'use strict';

const kFrame = 80; // milliseconds between two pictures of the election

class Start {
  constructor(page) {
    Object.assign(this, { page, run: page.run, timer: 0 });
    this.board = new Board(at('election'), () => page.beginFree());
    new ResizeObserver(() => this.isShown && this.draw()).observe(at('election'));
    at('pause').onclick = () => (this.timer ? this.pause() : this.play());
  }

  get isShown() {
    return !at('start').hidden;
  }

  async show() {
    const { labs, tracks } = await this.run.core.ask('labs', { records: Kept.get('labs', {}) });
    const last = Kept.get('last');
    const card = (icon, words, then, onclick, isFirst) => make('button', { type: 'button', className: isFirst ? 'way first' : 'way', onclick },
      make('i', {}, Icons.make(icon)), make('span', {}, make('b', {}, words), make('small', {}, then)));
    const { page } = this;
    const next = last && Guide.place(last.name);
    const first = last ? card('play', `Continue lab ${last.number}${next ? `, part ${next.part + 1}` : ''}`, 'Your progress is saved in this browser', () => page.beginLab(last), true)
      : card('play', 'Start the first lab', '25 minutes, no code', () => page.beginLab(labs[0]), true);
    const [newest, ...older] = Documents.drafts();
    const more = card('clock', `${older.length + 1} unsaved runs`, 'Kept in this browser', () => page.documents.showList(more));
    at('ways').replaceChildren(first, card('forward', 'Explore a cluster', 'Raft logs, revisions and watchers in the debugger', () => page.beginFree()),
      newest ? card('restart', 'Reopen your cluster', 'As you left it', () => page.goOn(newest[0])) : '', older.length ? more : '',
      card('folder', 'Open a run or a script', 'Or drop it on this page', () => page.open()));
    await this.showTracks(tracks);
  }

  async showTracks(tracks) {
    const section = async ({ title, labs }) => make('section', {}, make('h2', {}, title),
      make('div', { className: 'shelf' }, ...await Promise.all(labs.map((one) => this.labCard(one)))));
    at('labs').replaceChildren(...await Promise.all(tracks.map(section)));
  }

  async labCard(lab) {
    const path = `labs/${String(lab.number).padStart(2, '0')}-${lab.name}/lab.md`;
    const { text } = await this.run.core.ask('file', { path });
    const [, amount, unit] = text.match(/(?:About|The lab takes about) (\d+(?: to \d+)?) (min|h)/) ?? [];
    const parts = (text.match(/^## Part \d+/gm) ?? []).length;
    const { done } = lab;
    const count = done.filter(Boolean).length;
    const marks = Array.from({ length: parts }, (_, i) => make('i', { className: done[i] ? 'done' : '' }));
    const about = [amount ? `${amount} ${unit}` : '', lab.needs.length ? `after ${lab.needs.join(', ')}` : ''].filter(Boolean).join(', ');
    return make('button', { type: 'button', className: 'lab', onclick: () => this.page.beginLab({ number: lab.number, name: lab.name }) },
      make('b', {}, String(lab.number)), make('span', { className: 'name' }, lab.title), make('small', {}, about),
      make('span', { className: 'parts', role: 'img', 'aria-label': `${count} of ${parts} parts done` }, ...marks));
  }

  // -- a live election, by the real engine

  play() {
    clearTimeout(this.timer);
    at('pause').textContent = 'Pause';
    const timer = this.timer = setTimeout(async () => {
      await this.draw(kFrame);
      if (this.timer === timer) this.play();
    }, kFrame);
  }

  pause() {
    clearTimeout(this.timer);
    this.timer = 0;
    at('pause').textContent = 'Play';
  }

  // The election has a world of its own, so the open runs stay as they are.
  async draw(millis = 0) {
    const painter = this.page.usualPainter;
    const width = at('election').clientWidth;
    if (!width) return;
    const picture = await this.run.core.ask('picture', { view: 'election', width, height: 330, percent: painter.percent, millis });
    this.board.show(painter, picture, width);
    if (!this.picture) performance.mark('first-picture');
    this.picture = picture;
    if (at('election-told').textContent !== picture.subtitle) at('election-told').textContent = picture.subtitle;
  }
}
