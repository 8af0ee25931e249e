// The page: puts its parts together, and goes from the start page to a cluster, a lab or a shared run.
//   used by: page.html    uses: all other scripts of this folder
'use strict';

const kKeptRun = 1_000_000; // letters of a run that are kept for the next visit

class Page {
  constructor(core) {
    const run = new Run(core);
    const draft = (line) => this.console.draft(line);
    this.run = run;
    this.menu = new Menu(at('menu'));
    this.console = new Console(run);
    this.stage = new Stage(run, this.menu, draft, () => this.console.showSaid(false));
    this.why = new Why(run, this.stage);
    this.story = new Story(run, this.menu, this.why, () => this.guide.keepsSecret);
    this.timeline = new Timeline(run);
    this.crank = new Crank(run, this.menu, draft);
    this.find = new Find(run, this.stage);
    this.guide = new Guide(run, draft);
    this.start = new Start(run, { free: () => this.beginFree(), lab: (one) => this.beginLab(one), open: () => this.open(),
      goOn: () => this.goOn() });
    this.workspace = new Debugger(run, this);
    this.listen();
  }

  listen() {
    let slow = 0;
    this.run.addEventListener('busy', ({ detail: isBusy }) => {
      clearTimeout(slow);
      at('run').setAttribute('aria-busy', isBusy);
      if (isBusy) slow = setTimeout(() => { at('busy').hidden = false; }, 300);
      else at('busy').hidden = true;
    });
    this.run.addEventListener('trouble', ({ detail }) => { at('trouble').textContent = at('run').hidden ? detail : ''; });
    this.run.addEventListener('stand', () => this.keepSoon());
    this.run.addEventListener('part', ({ detail: focus }) => this.showFocus(focus));
    this.stage.reveal = async (view) => {
      if (this.workspace.isShown && this.workspace.showPanel(view)) return;
      await this.workspace.show(false);
      await this.stage.look(view);
    };
    at('invariants').onclick = () => Thing.showClaims(this.run);
    at('stop').onclick = () => {
      this.crank.pause();
      this.run.core.stop();
    };
    at('more').onclick = () => this.showMore();
    document.addEventListener('dragover', (event) => event.preventDefault());
    document.addEventListener('drop', (event) => {
      event.preventDefault();
      if (event.dataTransfer.files[0]) this.load(event.dataTransfer.files[0]);
    });
    this.listenToKeys();
  }

  // A lab's part opens the view that it is about.
  showFocus(focus) {
    this.run.choose(focus?.ref ?? null);
    if (focus?.view) this.workspace.showPanel(focus.view);
    return this.stage.look(focus?.view || null);
  }

  listenToKeys() {
    const { crank, run } = this;
    const step = () => crank.turn('step');
    const back = () => crank.turn('back');
    const inRun = (deed) => (...press) => !at('run').hidden && deed(...press);
    const deeds = { N: step, ArrowRight: step, P: back, ArrowLeft: back, ' ': () => crank.toggle(), G: () => crank.showGoals(),
      F8: (_, { shiftKey }) => (shiftKey ? this.workspace.reverseContinue() : this.workspace.continue()),
      Y: () => this.why.open(), L: () => this.guide.isOpen && this.guide.goOn(), Home: () => run.execute('jump 0'),
      End: () => run.execute(`jump ${run.stand.steps}`), C: () => this.console.draft('put hello world1 &'),
      W: () => this.console.draft('watch hello --rev=1 &'), 'Ctrl+f': () => at('find').focus(), 'Ctrl+s': () => Files.saveRun(run),
      'Ctrl+z': () => run.act('undo'), Escape: () => (this.why.isOpen ? this.why.close() : this.stage.look(null)), digit: (key) => this.chooseMessage(Number(key)) };
    const all = Object.fromEntries(Object.entries(deeds).map(([name, deed]) => [name, inRun(deed)]));
    listenToKeys({ ...all, '?': showKeys, 'Ctrl+o': () => this.open() }, async (key) => !at('run').hidden && this.stage.pressKey(key));
    at('menu').addEventListener('keydown', (event) => {
      if (event.key === 'Escape' && this.menu.close()) event.preventDefault();
    });
  }

  chooseMessage(number) {
    const messages = [...this.stage.board.buttons].filter(([key]) => key.startsWith('[3,'));
    messages[number - 1]?.[1].click();
  }

  showMore() {
    const { run, look } = this;
    const row = (icon, words, act, key = '') => ({ icon, words, act, key });
    const inRun = at('run').hidden ? [] : [row('window', 'Start page', () => this.showStart()),
      row('disk', 'Save the run', () => Files.saveRun(run), 'Ctrl+S'),
      ...this.router ? [row('arrow', 'Share a link', () => this.router.showLink())] : [],
      ...this.workspace.isShown ? [] : [{ ...row('copy', 'Save the picture', () => this.stage.savePicture()), then: 'As a PNG file' }],
      row('restart', 'Undo', () => run.act('undo'), 'Ctrl+Z'), row('forward', 'Play faster', () => this.crank.changePace(1)),
      row('back', 'Play slower', () => this.crank.changePace(-1))];
    this.menu.open('Orrery', [...inRun, row('folder', 'Open a run or a script', () => this.open(), 'Ctrl+O'),
      row('eye', look.mode === 'dark' ? 'Light' : 'Dark', () => look.turn()), row('plus', 'Larger text', () => look.resize(1)),
      row('minus', 'Smaller text', () => look.resize(-1)), row('question', 'Keyboard shortcuts', showKeys, '?'),
      row('copy', 'Licenses', () => this.showLicences())], at('more'));
  }

  async showLicences() {
    const { text } = await this.run.core.ask('file', { path: 'licences.txt' });
    openSheet('Licenses', make('pre', {}, text));
  }

  // -- from place to place

  showPlace(name) {
    at('start').hidden = name !== null;
    at('run').hidden = name === null;
    document.body.classList.toggle('in-run', name !== null);
    at('name').textContent = name ?? 'Orrery';
    at('trouble').textContent = '';
    this.crank.pause();
    if (name !== null) this.start.pause();
  }

  async showStart() {
    await this.keep();
    if (!at('run').hidden) await this.router?.update();
    this.router?.push();
    await this.guide.leave();
    this.showPlace(null);
    await this.workspace.show(false);
    await this.start.show();
    await this.run.execute('cluster 3');
    if (matchMedia('(prefers-reduced-motion: reduce)').matches) await this.run.execute('settle');
    else this.start.play();
  }

  async enter(name, begin, isDebugging = false) {
    this.router?.push();
    this.showPlace(name);
    this.run.choose(null);
    this.workspace.pinned = 0;
    if (!this.workspace.isShown) this.workspace.showPanel(this.workspace.lastOfDebugger);
    await this.workspace.show(isDebugging);
    await this.stage.look(null);
    const went = await begin();
    // Beside a text the focus stays with what was pressed there.
    if (!Shared.isThere() && !Beside.isThere()) (isDebugging ? at('step') : at('stage')).focus({ preventScroll: true });
    return went;
  }

  async beginFree() {
    await this.guide.leave();
    return this.enter('Cluster', async () => {
      await this.run.execute('cluster 3');
      return this.run.execute('settle');
    }, true);
  }

  // `record`: from a file; otherwise the one that was kept.
  beginLab(lab, record) {
    return this.enter(`Lab ${lab.number}`, () => this.guide.open(lab, record));
  }

  goOn() {
    return this.enter('Your cluster', () => this.loadText('kept.orrery', Kept.get('run')), true);
  }

  open() {
    Files.choose((file) => this.load(file));
  }

  async load(file) {
    const text = await Files.read(file);
    const name = text.match(/^\s*\{\s*"([a-z-]+) \d+ [a-z]+"/)?.[1];
    const { labs } = await this.run.core.ask('labs');
    const lab = labs.find((one) => one.name === name);
    if (lab) return this.beginLab(lab, text);
    const left = this.guide.isOpen ? { number: this.guide.number, name: this.guide.name } : null;
    await this.guide.leave();
    const went = await this.loadText(file.name.replace(/[^\w.-]+/g, '_'), text);
    if (went) return this.enter(file.name, async () => true, this.workspace.isShown);
    // What can't be opened changes nothing.
    const why = this.run.stand.refused;
    if (left) await this.beginLab(left);
    return this.run.complain(why);
  }

  async loadText(path, text) {
    await this.run.core.ask('keep', { files: { [path]: text } });
    return this.run.execute(`load ${path}`);
  }

  // -- for the next visit

  keepSoon() {
    clearTimeout(this.keeping);
    this.keeping = setTimeout(() => this.keep(), 1000);
  }

  // A lab has its record; a shared run is in its page.
  async keep() {
    clearTimeout(this.keeping);
    if (at('run').hidden || this.guide.isOpen || Shared.isThere() || Beside.isThere() || this.run.pending) return;
    const { text } = await this.run.core.ask('run');
    if (text.length <= kKeptRun && text !== this.router?.linkedRun) Kept.set('run', text);
  }

  async begin() {
    at('loading').hidden = false;
    await this.run.core.ready;
    const look = await this.run.core.ask('look');
    Icons.look = look;
    Icons.fill();
    this.stage.offer(look.views, look.motion);
    this.look = new Look(() => {
      if (!this.look) return;
      const parts = [this.stage, this.timeline, this.start, this.workspace];
      const painter = this.look.painter(look);
      for (const one of parts) one.painter = painter;
      Promise.all([this.stage.draw(), this.timeline.draw(), this.workspace.refresh(), this.start.isShown && this.start.draw()]);
    });
    this.look.apply();
    at('loading').hidden = true;
    at('bar').hidden = false;
    const shared = Shared.isThere() ? new Shared(this.run) : null;
    if (document.body.dataset.class) await Class.begin(this); // class.js, which a class's server adds
    else if (shared) await this.enter(shared.title, () => shared.open());
    else if (Beside.isThere()) new Beside(this).begin();
    else await (this.router = new Router(this)).restore();
    document.body.dataset.ready = 'yes';
  }
}

// What the browser lacks, as a sentence; empty = nothing.
function lacking() {
  if (typeof WebAssembly === 'undefined') return 'This browser has no WebAssembly, or it is disabled, so the simulator cannot run.';
  const canPaint = 'roundRect' in CanvasRenderingContext2D.prototype && 'fontBoundingBoxAscent' in TextMetrics.prototype;
  if (typeof DecompressionStream === 'undefined' || typeof Worker === 'undefined' || !canPaint) {
    return 'This browser is too old. Orrery needs Chromium 99, Firefox 116, Safari 16.4 or later.';
  }
  return '';
}

function sentenceOf({ message }) {
  const isFull = /memory|allocat/i.test(message);
  return isFull ? 'There is not enough memory for the simulator. Close other tabs and reload this page.'
    : `The simulator could not start: ${message}`;
}

if (lacking()) {
  at('trouble').textContent = lacking();
} else {
  const core = Core.ofPage((share) => {
    if (share === null) at('progress').removeAttribute('value');
    else at('progress').value = share;
  });
  new Page(core).begin().catch((error) => {
    at('loading').hidden = true;
    at('trouble').textContent = sentenceOf(error);
  });
}
