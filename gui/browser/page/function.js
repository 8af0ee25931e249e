// A lab's function, written in the page, compiled and tried by the class's server; and a lost point as a run in which it works.
//   used by: class.js, member.js    from: gui/classroom/checks.py (what is asked there)
'use strict';

class FunctionDesk {
  constructor(seat) {
    Object.assign(this, { seat, page: seat.page, answer: null, task: new TaskText(seat.page.run.core) });
    this.versions = new CodeVersions(this.page.work, () => this.editor?.place.offsetParent && this.showVersion());
    const { page, page: { guide } } = this;
    const { handOut, codePoints } = guide;
    guide.codePoints = async () => {
      await seat.upload.flushed(() => seat.tell());
      seat.kept.best = await page.run.wait(Class.ask(`best?lab=${encodeURIComponent(guide.name)}`).catch(() => null)) ?? seat.kept.best;
      const best = seat.kept.best[guide.name];
      if (best) return { ...best, note: 'Your best version counts: the one in the editor, or an earlier one that was checked.' };
      const unchecked = await codePoints.call(guide);
      return unchecked && { ...unchecked, note: 'This lab also has points for code. Write it and press Check it.' };
    };
    guide.handOut = async (text) => {
      const others = await handOut.call(guide, text);
      const words = this.offer(text, others);
      return words ? [make('button', { type: 'button', className: 'first', onclick: () => this.open() }, words), ...others] : others;
    };
  }

  // What the lab's text asks for; empty = nothing that is written here.
  offer(text, others) {
    return others.length ? 'Write the function here' : '';
  }

  // Resolves to null if the editor cannot be loaded.
  prepare(hasProtocol) {
    const { guide, run } = this.page;
    return run.wait(Promise.all([Editor.load(run.core), this.task.load(guide.folder, hasProtocol)]));
  }

  async open() {
    const { guide, run } = this.page;
    const lab = guide.name;
    if (!await this.prepare(false)) return;
    const file = this.seat.kept.functions[lab];
    if (!file) return void run.complain('This lab has no function that the classroom server can check.');
    const given = await run.core.ask('file', { path: `${guide.folder}/hand-out/${file}` });
    const written = () => ({ code: this.editor.text });
    this.file = file;
    this.editor = new Editor(file, this.versions.open('function', lab, { file, code: given.text }).code, () => this.versions.save(this.value));
    this.openDesk(`Lab ${guide.lab.number}: ${file}`, lab, written, this.editor.place);
    this.editor.begin();
  }

  // The code as its versions have it.
  get value() {
    return { file: this.file, code: this.editor.text };
  }

  showVersion() {
    this.editor.text = this.versions.copy.value.code;
  }

  // `written()`: what is checked.
  openDesk(title, lab, written, ...inner) {
    const said = make('div', { role: 'status' });
    const check = make('button', { type: 'button', className: 'first', onclick: () => this.check(lab, written, said, check) }, 'Check it');
    this.task.openBeside(title, ...inner, ...this.versions.places, make('p', {}, check, ' ', this.versions.menu), said);
    if (this.answer?.lab === lab) this.show(this.answer, said);
  }

  async check(lab, written, said, button) {
    const [code, value] = structuredClone([written(), this.value]);
    const [{ history }, { number }] = [this.versions, this.page.guide];
    button.disabled = true;
    said.replaceChildren('Compiling and testing. This takes a few seconds.');
    try {
      this.answer = { ...await Class.ask('function', { lab, ...code }), lab };
      const { trouble, points, of } = this.answer;
      if (!trouble && points > (this.seat.kept.best[lab]?.points ?? -1)) this.seat.kept.best[lab] = { points, of };
      if (!trouble) history.keepIfBest(value, number, { points, of });
      this.show(this.answer, said);
    } catch (error) {
      said.replaceChildren(`Your code was not checked. ${error.message}`);
    }
    button.disabled = false;
  }

  show({ lab, trouble, points, of, lost, printed, plays }, said) {
    const best = this.seat.kept.best[lab];
    const kept = best?.points > (points ?? 0) ? [make('p', {}, `You keep the ${best.points} of ${best.of} points of your best version. Earlier versions can bring it back.`)] : [];
    if (trouble) return said.replaceChildren(...kept, make('pre', {}, trouble));
    const rows = lost.map((one) => make('li', {}, make('b', {}, `${one.rule}. `), one.why, ' ', one.run && plays
      ? make('button', { type: 'button', className: 'link', onclick: () => this.see(one) }, `Replay the failure: ${one.steps} step${one.steps === 1 ? '' : 's'}`) : ''));
    return said.replaceChildren(make('h3', {}, `${points} of ${of} points`), ...kept, make('ol', {}, ...rows),
      ...(printed ? [make('p', {}, 'It printed:'), make('pre', {}, printed)] : []));
  }

  // The core that plays a run, and what is said of it.
  beginOf(usual) {
    return { ...usual, code: { from: new URL('checked', location.href).href } };
  }

  get itsPart() {
    return 'This cluster runs your function.';
  }

  // The run that lost the point, in a core that has this function.
  async see({ run: text, why, steps }) {
    const { page } = this;
    at('sheet').close();
    const backwards = Array.from({ length: steps }, () => ({ ask: 'back' }));
    const lines = [{ ask: 'keep', files: { 'lost.orrery': text } }, 'load lost.orrery', ...backwards];
    await page.visit.begin('grader', () => Class.add(page, lines), this.beginOf(page.run.core.usualBegin));
    const back = async () => {
      await page.visit.end();
      this.open();
    };
    page.visit.notice.say(`${this.itsPart} Press Step: ${why}`, ['Back to your code', back]);
  }
}
