// The page: puts its parts together, and goes from the start page to a cluster, a lab or a shared run.
//   used by: page.html    uses: all other scripts of this folder
'use strict';

class Page {
  // `look`: the core's colors, fonts, icons, views and layouts. `student`: the ID that a class has given the user.
  constructor(core, look, work, student) {
    const run = new Run(core);
    const draft = (line) => this.console.draft(line);
    this.run = run;
    this.work = work;
    this.records = new LabRecords(work, core, student);
    this.tab = new TabMemory(work.prefix);
    this.submission = new Submission(this);
    this.visit = new Visit(this);
    this.workWarning = new WorkWarning(work);
    this.menu = new Menu(at('menu'));
    this.console = new Console(run, () => (this.host.panels.get('scenario').isVisible ? this.scenario : null));
    this.queue = new InputQueue(this);
    this.host = new PanelHost(run, look);
    this.itemMenu = new ItemMenu(this);
    for (const view of look.views) this.host.add(new (view.of_source ? SourcePanel : PicturePanel)(view, this));
    // It comes after the views, so that its request can reuse the large view's picture.
    this.host.add(new PreviewsPanel(look.help.previews, this));
    addListPanels(this, look.help);
    this.documents = new Documents(this, !Shared.isThere() && !Beside.isThere());
    this.guide = new Guide(run, draft, this.host, look.help.lab, this);
    this.why = new Why(this, look.help.why);
    this.scenario = new Scenario(this, look.help);
    this.marks = new Marks(this);
    this.promptPlace = new PromptPlace(run, this.host.panels.get('scenario').body);
    this.editMenu = new EditMenu(this);
    this.headline = new Headline(this);
    this.armedCrashes = new ArmedCrashes(run);
    this.timeline = new Timeline(this);
    this.crank = new Crank(run, this.menu, draft, this.host, look);
    this.find = new Find(run, this.itemMenu);
    this.toolbar = new Toolbar(this, look);
    this.start = new Start(this);
    this.look = new Look(() => this.repaint(look), () => run.tell('fit'));
    run.addEventListener('fit', () => this.painter && this.layoutPercent !== this.paintedPercent && this.repaint(look));
    run.addEventListener('layout', () => this.repaint(look));
    this.look.apply();
    this.listen();
    this.listenToKeys();
  }

  // A layout may have larger text in its panels and its headline. That is for a projector, and a phone has no room for it.
  get layoutPercent() {
    return document.documentElement.classList.contains('narrow') ? 100 : this.host.layout?.text_percent ?? 100;
  }

  repaint(look) {
    const percent = this.paintedPercent = this.layoutPercent;
    at('run').style.setProperty('--layout-text', percent / 100);
    this.usualPainter = this.look.painter(look);
    this.painter = this.look.painter(look, percent);
    return Promise.all([this.host.refresh(), this.timeline.draw(), this.marks.draw()]);
  }

  listen() {
    this.run.addEventListener('trouble', ({ detail }) => { at('trouble').textContent = at('run').hidden ? detail : ''; });
    this.run.addEventListener('trouble', ({ detail }) => Page.complainInDialog(detail));
    document.addEventListener('dragover', (event) => event.preventDefault());
    document.addEventListener('drop', (event) => {
      event.preventDefault();
      if (event.dataTransfer.files[0]) this.load(event.dataTransfer.files[0]);
    });
  }

  // An open dialog covers the page's own places for errors.
  static complainInDialog(words) {
    at('dialog-trouble')?.remove();
    const place = document.querySelector('dialog[open] > :is(.text, form)');
    if (!words || !place) return;
    place.prepend(make('p', { id: 'dialog-trouble', className: 'bad', role: 'alert' }, words));
    at('dialog-trouble').scrollIntoView({ block: 'center' });
  }

  listenToKeys() {
    const { crank, run } = this;
    const press = (id) => () => at(id).click();
    const stepLine = (how) => async () => {
      await this.host.reveal('source');
      await this.host.panels.get('source').apply('source', `line ${how}`);
    };
    const lineOr = (how, elsewhere) => () => (this.host.layout?.name === 'source' && !this.host.layout.has_program ? stepLine(how)() : elsewhere());
    const inLecture = (deed) => () => this.host.layout?.name === 'lecture' && deed();
    const markOr = (way, elsewhere) => inLecture(() => (this.marks.isPresenting ? this.marks.apply(`marks ${way}`) : elsewhere()));
    const deeds = { 'Alt+ArrowDown': stepLine('over'), 'Alt+ArrowUp': stepLine('back'), 'Alt+Shift+ArrowDown': stepLine('into'), 'Alt+Shift+ArrowUp': stepLine('out'),
      F10: lineOr('over', press('step')), 'Ctrl+F10': lineOr('back', press('back')), 'Shift+F11': lineOr('out', () => false),
      ArrowRight: press('step'), 'Shift+F10': lineOr('back', press('back')), ArrowLeft: press('back'), ' ': press('play'),
      F11: lineOr('into', () => crank.turn('execute', { line: 'step' })), F5: press('resume'), F8: press('resume'), 'Shift+F5': press('reverse'), 'Shift+F8': press('reverse'),
      Home: () => run.execute('jump 0'), End: () => run.execute(`jump ${run.stand.steps}`), 'Ctrl+Enter': () => this.guide.isOpen && this.guide.goOn(),
      PageDown: markOr('next', () => (this.guide.isOpen && !this.guide.hasGoal ? this.guide.present() : at('step').click())), PageUp: markOr('previous', press('back')),
      typing: () => this.marks.beginTyping(), 'Ctrl+m': () => this.marks.apply('marks add'),
      F4: () => this.why.toggle(), 'Shift+F4': () => this.scenario.toggleMap(), 'Ctrl+f': () => at('find').focus(), 'Ctrl+s': () => this.documents.save(), 'Ctrl+z': () => run.act('undo'),
      Escape: () => this.escape() };
    const inRun = Object.entries(deeds).map(([name, deed]) => [name, () => !at('run').hidden && deed()]);
    listenToKeys({ ...Object.fromEntries(inRun), F1: press('help'), 'Ctrl+o': () => this.open() });
  }

  escape() {
    if (!at('busy').hidden) return at('stop').click();
    if (this.marks.isPresenting && !this.scenario.showsMap && !this.run.stand.why.open) return this.marks.apply(this.marks.isTrying ? 'marks previous' : 'marks leave');
    return this.scenario.showsMap && !this.run.stand.why.open ? this.scenario.apply('escape') : this.why.close();
  }

  // -- from place to place

  showRun(isShown) {
    at('start').hidden = isShown;
    at('run').hidden = !isShown;
    document.body.classList.toggle('in-run', isShown);
    at('trouble').textContent = '';
    this.crank.pause();
    if (isShown) this.start.pause();
  }

  // Whatever the user opens is their own, so it never opens in a visit's simulator.
  async leaveVisit() {
    if (!this.visit.isActive) return;
    this.visit.leave();
    await this.visit.show();
  }

  // `place` and `query`: see Start.show.
  async showStart(place = 'front', query = '') {
    await this.leaveVisit();
    await this.documents.drafts.keep();
    if (!at('run').hidden) await this.router?.update();
    this.router?.push();
    await this.why.close();
    await this.guide.leave();
    this.showRun(false);
    if (this.router) document.title = 'Orrery';
    if (place === 'lab-map') this.router?.showPlace('labs');
    await this.start.show(place, query);
  }

  // `begin()` opens a run, beside those that are open.
  async enter(begin, layout = this.host.layout?.name ?? 'debugger') {
    await this.leaveVisit();
    this.router?.push();
    this.run.pin(0);
    this.isOpening = true;
    await this.host.showLayout(layout, '').finally(() => { this.isOpening = false; });
    await this.crank.followLayout();
    // Until the panels are drawn again, they would show the previous run under the new one's name.
    const reveal = () => at('run').classList.remove('opening');
    at('run').classList.add('opening');
    this.showRun(true);
    const went = await Promise.resolve().then(begin).finally(() => (this.run.pending ? this.run.addEventListener('busy', reveal, { once: true }) : reveal()));
    // Beside a text the focus stays with what was pressed there.
    if (!Shared.isThere() && !Beside.isThere()) {
      Console.offerFocus(at(this.guide.isOpen ? 'continue' : 'step'));
    }
    return went;
  }

  async beginFree(isEmpty = false) {
    const rewind = !isEmpty && LiveFigure.mayMove();
    const went = await this.enter(() => this.run.act('runs', { do: isEmpty ? 'new' : 'explore', rewind }), 'debugger');
    if (went && rewind) this.start.playOpening();
    return went;
  }

  beginLab(lab) {
    return this.enter(() => this.guide.open(lab), 'overview');
  }

  // The file's attempts join those that are here. Another student's are only shown.
  async openRecord({ name }, text) {
    const other = await this.records.addFile(text).catch((error) => void this.run.complain(error.message));
    if (other === undefined) return false;
    if (!other) return this.enter(() => this.guide.open({ name }, { isAnew: true }), 'overview');
    await this.visit.begin('student', async () => {
      await Page.giveOwnLabs(this.run.core, this.work);
      await this.run.core.ask('lab', { do: 'open', lab: name, record: text });
    });
    this.visit.notice.say(`This is the record of ${other}. It is not added to yours, and nothing that you do in it is kept.`, ['Back to mine', () => this.visit.end()]);
    return true;
  }

  static giveOwnLabs(core, work) {
    return Promise.all(work.allOf('lab').reverse().map(({ value }) => core.ask('keep', { files: value })));
  }

  // To an open run, or to a draft.
  goOn(key) {
    return this.enter(() => this.documents.reopen(key));
  }

  open() {
    Files.choose((file) => this.load(file));
  }

  async load(file) {
    await this.leaveVisit();
    const isZip = await file.slice(0, 2).text() === 'PK';
    if (isZip && await this.submission.open(file)) return undefined;
    const text = isZip ? 'PK' : await Files.read(file).catch((error) => void this.run.complain(error.message));
    if (text === undefined) return undefined;
    if (OwnLabs.isLab(text)) {
      const own = await OwnLabs.add(this, file, text).catch((error) => void this.run.complain(error.message));
      return own && await this.beginLab(own) && own.keep();
    }
    const name = text.match(/^\s*\{\s*(?:"(?:format|student)":.*,\s*)*"([^\s"]+) \d+ [a-z]+"/)?.[1];
    const { labs } = await this.run.core.ask('labs');
    const lab = labs.find((one) => one.name === name);
    if (lab) return this.openRecord(lab, text);
    // What can't be opened changes nothing.
    if (!await this.loadText(file.name.replace(/[^\p{L}\p{M}\p{N} _.-]+/gu, '_'), text)) return this.run.complain(this.run.stand.refused);
    return this.enter(() => this.run.act('stand'));
  }

  async loadText(path, text, { isDraft = false, name = '' } = {}) {
    await this.run.core.ask('keep', { files: { [path]: text } });
    return this.run.act('runs', { do: isDraft ? 'recover' : 'open', path, name });
  }

  static async begin(core) {
    at('loading').hidden = !at('start').hidden && !document.body.dataset.class;
    const [inClass] = await Promise.all([document.body.dataset.class && Class.ask('kept'), Kept.recover()]);
    const work = new WorkStore(inClass ? inClass.owner : 'local');
    await Promise.all([core.ready, work.open(new KeptJournal('orrery-work'))]);
    if (!inClass) EarlierWork.load(work);
    await Page.giveOwnLabs(core, work);
    Icons.look = await core.ask('look');
    Icons.fill();
    const page = new Page(core, Icons.look, work, inClass ? inClass.id : '');
    at('loading').hidden = true;
    at('bar').classList.remove('unready');
    const shared = Shared.isThere() ? new Shared(page.run, page.host) : null;
    // A class's server compiles and grades programs itself.
    if (!inClass) page.program = new ProgramSheet(page);
    if (inClass) await Class.begin(page, inClass); // class.js, which a class's server adds
    else if (shared) await page.enter(async () => await shared.open() && page.documents.rename(shared.title), 'overview').then(() => shared.isLecture && page.toolbar.switchTo('lecture'));
    else if (Beside.isThere()) new Beside(page).begin();
    else await (page.router = new Router(page)).followHistory().restore();
    document.body.dataset.ready = 'yes';
  }
}

// What the browser lacks, as a sentence; empty = nothing.
function lacking() {
  if (typeof WebAssembly === 'undefined') return 'This browser has no WebAssembly, or it is disabled, so the simulator cannot run.';
  const canPaint = 'roundRect' in CanvasRenderingContext2D.prototype && 'fontBoundingBoxAscent' in TextMetrics.prototype;
  if (typeof DecompressionStream === 'undefined' || typeof Worker === 'undefined' || !canPaint || !CSS.supports('selector(:has(a))')) {
    return 'This browser is too old. Orrery needs Chromium 112, Firefox 121, Safari 16.4 or later.';
  }
  return '';
}

function sentenceOf({ message }) {
  const isFull = /memory|allocat/i.test(message);
  return isFull ? 'There is not enough memory for the simulator. Close other tabs and reload this page.'
    : `The simulator could not start: ${message}`;
}

Start.prepare();
if (lacking()) {
  at('trouble').textContent = lacking();
} else {
  const core = Core.ofPage((share) => {
    if (share === null) at('progress').removeAttribute('value');
    else at('progress').value = share;
  });
  Page.begin(core).catch((error) => {
    at('loading').hidden = true;
    at('trouble').textContent = sentenceOf(error);
  });
}
