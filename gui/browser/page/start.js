// The start page: a cluster that answers a click, and the three uses. The map of labs and the gallery of bugs replace it on request.
//   used by: page.js    uses: run.js, guide.js (where a lab was left), figure.js, bugs.js
'use strict';

class Start {
  // The page is painted long before the core has loaded. A choice made in that time is carried out afterward.
  static prepare() {
    at('start').hidden = location.hash.length > 1 || Beside.isThere() || Shared.isThere();
    document.documentElement.dataset.mode = Kept.get('mode') ?? (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light');
    // Only the site has the book. orrery.html and a classroom have the app alone.
    if (!at('texts')) {
      Object.assign(at('to-book'), { textContent: 'Common questions about etcd', className: 'way' }).dataset.way = 'questions';
      at('next-lab').classList.add('first');
      at('next-lab').after(at('to-book'));
    }
    at('start').onclick = ({ target }) => { Start.early = target.closest('[data-way]'); };
  }

  constructor(page) {
    Object.assign(this, { page, run: page.run, gallery: new BugGallery(page), figure: null, labs: [] });
    at('start').onclick = ({ target }) => this.take(target.closest('[data-way]'));
  }

  take(button) {
    const { page } = this;
    const ways = {
      lab: () => page.beginLab(this.lastLab ?? this.labs[0]),
      book: () => location.assign('book/01-put.html'),
      raft: () => page.beginLab(this.labs.find((one) => one.name === 'it-answers')),
      labs: () => page.showStart('lab-map'),
      bug: () => this.gallery.openStory(button.value),
      bugs: () => page.showStart('gallery'),
      questions: () => page.showStart('gallery', 'questions'),
      explore: () => page.beginFree(),
      open: () => page.open(),
      reopen: () => page.goOn(page.documents.drafts.newestKey),
      drafts: () => page.documents.showList(button),
      empty: () => page.beginFree(true),
      front: () => page.showStart(),
    };
    return ways[button?.dataset.way]?.();
  }

  // `place`: 'front', 'lab-map', 'gallery' or 'story'. `query` is what the gallery searches for, or the story's bug.
  async show(place, query) {
    const { labs, tracks } = await this.run.core.ask('labs', { records: await this.page.records.all() });
    this.labs = labs;
    for (const id of ['front', 'lab-map', 'gallery', 'story']) at(id).hidden = id !== place;
    if (place === 'story') return this.gallery.showStory(query);
    if (place === 'gallery') {
      at('bug-query').focus();
      return this.gallery.search(query);
    }
    if (place === 'lab-map') {
      await this.showTracks(tracks);
      return at('lab-map').querySelector('h1').focus();
    }
    // A teacher's own labs are what the class has come for.
    const own = tracks.find(({ name }) => name === 'other')?.labs ?? [];
    at('own-labs').replaceChildren(make('b', {}, 'Labs of your course'), ...await Promise.all(own.map((one) => this.labCard(one))));
    at('own-labs').hidden = own.length === 0;
    return this.showFront();
  }

  get lastLab() {
    return this.labs.find(({ name }) => name === this.page.work.noted('last'));
  }

  async showFront() {
    const last = this.lastLab;
    const next = last && this.page.guide.place(last.name);
    if (last) at('next-lab').textContent = `Continue: ${last.title}${next ? `, part ${next.part + 1}` : ''}`;
    at('storage-note').textContent = this.page.workWarning.evictionNote;
    const drafts = this.page.documents.drafts.all.length;
    at('reopen').hidden = drafts === 0;
    Object.assign(at('drafts'), { hidden: drafts < 2, textContent: `${drafts} unsaved runs` });
    await (this.figure ? this.figure.draw() : this.startFigure());
    const early = Start.early;
    Start.early = null;
    // After the router has finished with the address that led here.
    setTimeout(() => this.take(early));
  }

  async startFigure() {
    const element = at('front').querySelector('.live');
    this.figure = new LiveFigure(element, this.run.core, (run) => this.debug(run));
    await this.figure.ready;
    performance.mark('first-picture');
    element.querySelector('.controls').append(make('button', { type: 'button', id: 'ask-why', className: 'link', onclick: () => this.askWhy() }, 'Ask why'));
    if (LiveFigure.mayMove()) this.figure.idle();
  }

  // Continues the figure's run in the debugger.
  debug({ text }) {
    const { page } = this;
    return page.enter(() => page.loadText('start.orrery', text, { name: 'Start page cluster' }), 'overview');
  }

  async askWhy() {
    await this.debug(await this.figure.ask({ do: 'run' }));
    const leader = this.run.stand.members.findIndex((one) => one.is === 'leader') + 1;
    if (leader) this.run.pin(leader);
    return this.page.why.open();
  }

  pause() {
    return this.figure?.pause();
  }

  // Plays the example cluster's last put. The user's first click or key skips to the end, because a command in the middle
  // of the replay would start a branch that the user did not ask for.
  async playOpening() {
    const { run, page: { crank } } = this;
    const { step: first, steps: last } = run.stand;
    const playing = new AbortController();
    const { signal } = playing;
    const stop = () => {
      playing.abort();
      crank.pause();
      crank.followLayout();
    };
    // One command over the whole put makes the headline report its main event.
    const finish = () => {
      stop();
      run.execute(`jump ${first}`);
      run.execute(`continue within 0s steps ${last - first}`);
    };
    // If the replay ended before a click on Pause, that click would play.
    const skip = ({ target, key }) => (key ? key === ' ' : at('play').contains(target)) || finish();
    for (const name of ['pointerdown', 'keydown']) addEventListener(name, skip, { capture: true, signal });
    addEventListener('click', ({ target }) => at('play').contains(target) || finish(), { capture: true, signal });
    at('play').addEventListener('click', finish, { signal });
    for (const name of ['popstate', 'drop']) addEventListener(name, stop, { capture: true, signal });
    run.addEventListener('stand', () => run.stand.step >= last && finish(), { signal });
    await run.act('granularity', { size: 'event' });
    if (!signal.aborted) crank.play(last);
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
    const parts = (text.match(/^##\sPart\s\d+/gm) ?? []).length;
    const { done } = lab;
    const count = done.filter(Boolean).length;
    const marks = Array.from({ length: parts }, (_, i) => make('i', { className: done[i] ? 'done' : '' }));
    const about = [amount ? `${amount} ${unit}` : '', lab.needs.length ? `after ${lab.prerequisites}` : ''].filter(Boolean).join(', ');
    return make('button', { type: 'button', className: 'lab', title: `Lab ${lab.number}`, onclick: () => this.page.beginLab({ number: lab.number, name: lab.name }) },
      make('b', {}, String(lab.number)), make('span', { className: 'name' }, lab.title), make('small', {}, about),
      make('span', { className: 'parts', role: 'img', 'aria-label': `${count} of ${parts} parts done` }, ...marks));
  }
}
