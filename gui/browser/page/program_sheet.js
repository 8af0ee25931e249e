// The sheet in which a student writes a Raft program, grades it, opens its failures in the debugger and downloads it.
/// <reference path="./globals.d.ts" />
/* global at, Editor, Files, Kept, kLanguages, kRaftLabs, make, ProgramStore, Submission, TaskText, Words */
/* exported ProgramSheet */
'use strict';

const kLargestUpload = 1_000_000; // bytes

/** @type {(words: string, onclick: () => unknown, className?: string) => HTMLButtonElement} */
const sheetButton = (words, onclick, className = '') => make('button', { type: 'button', className, onclick }, words);

/** @type {(label: string, options: string[][], chosen: string, choose: (value: string) => unknown) => HTMLElement} */
const sheetChoice = (label, options, chosen, choose) => make('label', {}, `${label} `, make('select',
  { 'aria-label': label, onchange: (/** @type {Event} */ { target }) => choose(/** @type {HTMLSelectElement} */ (target).value) },
  ...options.map(([value, words = value]) => make('option', { value, selected: value === chosen }, words))));

class ProgramSheet {
  /** @param {PageApi} page */
  constructor(page) {
    this.page = page;
    this.store = new ProgramStore(page.run.core, page.work, () => this.showVersion());
    /** @type {Editor | null} */
    this.editor = null;
    this.lab = Kept.get('program-lab', kRaftLabs.first);
    /** @type {{number: number, name: string, title: string}[]} */
    this.labs = [];
    this.task = new TaskText(page.run.core);
    this.file = '';
    this.scroll = 0;
    this.offered = '';
    this.isGrading = false;
    this.isInstalled = false; // the debugger's core has the program, and it has not been edited since
    this.result = make('div', { id: 'program-result', role: 'status', tabIndex: 0 });
    this.warning = make('p', { className: 'bad', role: 'alert' });
    this.gradeButton = sheetButton('Grade', () => (this.isGrading ? this.store.stop() : this.grade()), 'first');
    at('to-program').onclick = () => this.open();
    at('sheet').addEventListener('close', () => this.installKept());
    this.joinGuide();
    page.run.addEventListener('layout', () => this.installKept());
  }

  /** Lets a run of the student's program continue after a reload, or be replayed with the latest edits. */
  async installKept() {
    const { page: { host, run }, store } = this;
    if (this.isInstalled || !host.layout?.has_program || !this.page.work.allOf('program').length) return;
    this.isInstalled = true;
    at('to-program').hidden = false;
    await store.load();
    if (await run.wait(store.program().then((program) => run.core.install(program)))) await run.act('installed');
  }

  get isInRaftLab() {
    const { lab, number } = this.page.guide;
    return lab !== null && number >= kRaftLabs.first && number <= kRaftLabs.last;
  }

  joinGuide() {
    const { guide, guide: { show, codePoints } } = this.page;
    guide.show = () => {
      this.showOffer();
      return show.call(guide);
    };
    guide.codePoints = async () => (this.isInRaftLab ? this.store.points(guide.number) : codePoints.call(guide));
  }

  /** Says at the start of a lab whether its programming task can be done here. */
  async showOffer() {
    const { guide, run } = this.page;
    // An open task needs the room for its goal, and an open question for its choices. A Raft lab's offer has a button.
    const asks = !this.isInRaftLab && guide.lab?.question && !('answered' in guide.lab.question);
    // A completed task needs it for its explanation.
    const explains = guide.lab?.task === 'done' && guide.lab.closing.length > 0 && !guide.lab.over;
    const place = guide.lab && guide.lab.task !== 'open' && !asks && !explains ? `${guide.name} ${guide.lab.part}` : '';
    if (place === this.offered) return;
    this.offered = place;
    const offer = at('program-offer');
    offer.hidden = true;
    if (!place) return;
    if (this.isInRaftLab) {
      const why = await this.store.whyNoPython();
      offer.replaceChildren(sheetButton('Write your program', () => this.open()),
        make('p', { className: 'label' }, `${why || 'Python and JavaScript run in this page.'} Other languages need Orrery installed.`));
    } else if (guide.lab?.part === 0) {
      const { files } = await run.core.ask('files', { folder: `${guide.folder}/hand-out` });
      const name = Object.keys(files).find((one) => /\.(cc|py)$/.test(one));
      if (!name) return;
      offer.replaceChildren(make('p', { className: 'label' }, `You can do this lab's parts here. Its programming task, ${name}, needs ${
        name.endsWith('.cc') ? 'a C++ compiler and ' : ''}Orrery installed, or a class server.`));
    } else return;
    offer.hidden = place !== this.offered;
  }

  /** @param {string} [language] */
  async open(language) {
    const { guide, run } = this.page;
    if (await run.wait(Editor.load(run.core)) === null) return;
    const { labs } = await run.core.ask('labs');
    this.labs = labs.filter((/** @type {{number: number}} */ { number }) => number >= kRaftLabs.first && number <= kRaftLabs.last);
    await this.chooseLab(this.isInRaftLab && !language ? guide.number : this.lab);
    await this.store.load(language);
    this.warning.textContent = this.store.language === 'python' ? await this.store.whyNoPython() : '';
    at('to-program').hidden = false;
    if (language || !this.result.hasChildNodes()) this.showHelp();
    this.show();
  }

  /** @param {number} lab */
  chooseLab(lab) {
    if (lab !== this.lab) this.showHelp();
    this.lab = lab;
    Kept.set('program-lab', lab);
    return this.task.load(`labs/${lab}-${this.labName}`, true);
  }

  get labName() {
    return this.labs.find(({ number }) => number === this.lab)?.name ?? '';
  }

  showHelp() {
    if (this.isGrading) return;
    this.result.replaceChildren(...['Grade (Ctrl+Enter) runs your program as the members of simulated clusters, and tests the lab\'s requirements.',
      'You extend one program from lab to lab.',
      'Tab indents. To leave the editor, press Escape and then Tab.'].map((words) => make('p', { className: 'label' }, words)));
  }

  show(file = this.file) {
    const { store } = this;
    if (file !== this.file) this.scroll = 0;
    const name = this.file = Object.hasOwn(store.files, file) ? file : store.mainFile;
    const editor = this.editor = new Editor(name, store.files[name], () => this.write(name, editor.text));
    const upload = make('input', { type: 'file', multiple: true, hidden: true, onchange: () => this.upload([...upload.files ?? []]) });
    const tools = make('div', { className: 'tools' }, this.gradeButton,
      sheetChoice('Lab', this.labs.map((one) => [String(one.number), `${one.number}. ${one.title}`]), String(this.lab), (lab) => this.chooseLab(Number(lab))),
      sheetChoice('Language', Object.entries(kLanguages), store.language, (language) => this.open(language)),
      sheetChoice('File', Object.keys(store.files).map((one) => [one]), name, (other) => this.show(other)),
      sheetButton('Run a cluster', () => this.runCluster()), sheetButton('Upload files', () => upload.click()), upload,
      sheetButton('Download submission', () => this.page.submission.download({ name: this.labName, number: this.lab }, store.files)),
      store.versions.menu, this.warning);
    const onkeydown = (/** @type {KeyboardEvent} */ event) => {
      event.stopPropagation(); // the debugger's keys are not for this sheet
      if (!(event.ctrlKey || event.metaKey) || !['Enter', 's'].includes(event.key)) return;
      event.preventDefault();
      if (event.key === 'Enter' && !this.isGrading) this.grade();
    };
    this.task.openBeside('Your Raft program', tools, ...store.versions.places, editor.place, this.result).onkeydown = onkeydown;
    editor.begin();
    editor.view.scrollTo(0, this.scroll);
    editor.view.on('scroll', () => { this.scroll = editor.view.getScrollInfo().top; });
  }

  /**
   * @param {string} name
   * @param {string} text
   */
  write(name, text) {
    this.store.files[name] = text;
    this.isInstalled = false;
    this.store.save();
  }

  showVersion() {
    const { editor, store: { files } } = this;
    this.isInstalled = false;
    // The points on screen were those of the other version.
    this.showHelp();
    if (!editor?.place.offsetParent) return;
    const listed = [...at('sheet').querySelectorAll('select[aria-label=File] option')].map((one) => one.textContent);
    if (String(listed) === String(Object.keys(files))) editor.text = files[this.file];
    else this.show();
  }

  /**
   * Returns the texts by file name, or nothing if a file is unfit or the user declines to replace one.
   * @param {File[]} chosen A submission among them stands for its code.
   * @param {Record<string, string>} existing
   * @param {(problem: string) => unknown} fail
   */
  static async readUpload(chosen, existing, fail) {
    /** @type {(file: File) => Promise<File[]>} */
    const unpack = async (file) => {
      const code = Object.entries(file.name.endsWith('.zip') ? (await Submission.read(file).catch(() => ({ code: {} }))).code : {});
      return code.length ? code.map(([name, text]) => new File([text], name)) : [file];
    };
    const files = (await Promise.all(chosen.map(unpack))).flat();
    const texts = await Promise.all(files.map((file) => (file.size > kLargestUpload ? '\0' : Files.read(file).catch(() => '\0'))));
    const unfit = files.find((_, i) => texts[i].includes('\0'));
    if (unfit) return void fail(`${unfit.name} is not a text file in UTF-8, or has more than 1 MB. Upload source files, such as node.py, or a submission that you have downloaded.`);
    const replaced = files.map(({ name }) => name).filter((name) => Object.hasOwn(existing, name));
    if (replaced.length && !confirm(`Replace ${replaced.join(', ')}?`)) return undefined;
    return Object.fromEntries(files.map(({ name }, i) => [name, texts[i]]));
  }

  /** @param {File[]} files */
  async upload(files) {
    const uploaded = await ProgramSheet.readUpload(files, this.store.files, (problem) => this.fail(problem));
    if (!uploaded) return undefined;
    this.store.versions.restore({ ...this.store.files, ...uploaded });
    this.store.save();
    return this.show(Object.keys(uploaded).find((name) => name !== 'start'));
  }

  /** @param {unknown} error */
  fail(error) {
    this.result.replaceChildren(make('p', { className: 'bad' }, error instanceof Error ? error.message : String(error)));
  }

  async grade() {
    const { lab, store } = this;
    const progress = make('p', { 'aria-hidden': 'true', className: 'label' }, 'Starting…');
    this.result.replaceChildren(make('p', {}, `Grading lab ${lab}.`), progress);
    this.isGrading = true;
    this.gradeButton.textContent = 'Stop';
    try {
      const program = await store.program();
      this.showGrade(lab, await store.grade(lab, (events) => { progress.textContent = `${events.toLocaleString('en')} events answered`; }), program);
    } catch (error) {
      this.fail(error);
    }
    this.isGrading = false;
    this.gradeButton.textContent = 'Grade';
  }

  /**
   * @param {number} lab
   * @param {ProgramGrade} grade
   * @param {object} program As it was graded.
   */
  showGrade(lab, { points, of, lost }, program) {
    const counted = (/** @type {number} */ count, /** @type {string} */ noun) => `${count} ${noun}${count === 1 ? '' : 's'}`;
    const rows = lost.map((one) => make('li', {}, make('b', {}, `${one.rule}${one.points ? ` (${counted(one.points, 'point')})` : ''}.`), make('p', {}, ...Words.withCode(one.why)),
      one.run && sheetButton('Open the failure in the debugger', () => this.openFailure(lab, one, program), 'link')));
    this.result.replaceChildren(make('h3', { className: lost.length ? '' : 'good' }, `Lab ${lab}: ${points} of ${of} points`), make('ol', {}, ...rows));
  }

  /**
   * Gives the debugger the program, so that it can go beyond the recorded steps, and opens a run.
   * @param {object | Promise<object>} program
   * @param {() => Promise<boolean>} begin
   */
  async debug(program, begin, layout = 'debugger') {
    const { page } = this;
    this.isInstalled = true;
    try {
      await page.run.core.install(await program);
    } catch (error) {
      return this.fail(error);
    }
    /** @type {HTMLDialogElement} */ (at('sheet')).close();
    return page.enter(begin, layout);
  }

  /**
   * @param {number} lab
   * @param {LostRule} lost
   * @param {object} program
   */
  async openFailure(lab, { name, run, why }, program) {
    const { page } = this;
    if (!await this.debug(program, () => page.loadText(`lab-${lab}-${name}.orrery`, run), 'source')) return;
    await page.why.apply('why failure');
    page.run.complain(why);
  }

  runCluster() {
    const { page: { run }, store } = this;
    return this.debug(store.program(), async () => await run.act('runs', { do: 'new' }) && run.execute(`cluster 3 --program ${JSON.stringify(store.command)}`));
  }
}
