// A lab's function, written in the page, compiled and tried by the class's server; and a lost point as a run in which it works.
//   used by: class.js, member.js    from: gui/classroom/checks.py (what is asked there)
'use strict';

class FunctionDesk {
  constructor(seat) {
    Object.assign(this, { seat, page: seat.page, answer: null, task: new TaskText(seat.page.run.core) });
    this.saver = new CodeSaver((code) => Class.ask('function', { ...code, only_keep: true }));
    const { guide } = this.page;
    const { handOut, codePoints } = guide;
    guide.codePoints = async () => {
      const best = (await Class.ask(`function?lab=${guide.name}`).catch(() => null))?.best;
      if (best) return { ...best, note: 'The best version that you have checked counts.' };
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

  exerciseOf(lab) {
    return lab;
  }

  // The server's copy, with the edits that it lacked when it was asked.
  async latest(lab) {
    const unsaved = structuredClone(this.saver.unsaved.get(this.exerciseOf(lab)));
    return { ...await Class.ask(`function?lab=${lab}`), ...unsaved };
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
    const kept = await this.latest(lab);
    const given = kept.code ? null : await run.core.ask('file', { path: `${guide.folder}/hand-out/${kept.file}` });
    const written = () => ({ code: editor.text });
    const editor = new Editor(kept.file, kept.code || given.text, () => this.keepSoon(lab, written));
    this.openDesk(`Lab ${guide.lab.number}: ${kept.file}`, lab, written, editor.place);
    editor.begin();
  }

  // `written()`: what is kept and checked.
  openDesk(title, lab, written, ...inner) {
    const said = make('div', { role: 'status' });
    const check = make('button', { type: 'button', className: 'first', onclick: () => this.check(lab, written, said, check) }, 'Check it');
    this.task.openBeside(title, ...inner, this.saver.warning, make('p', {}, check), said);
    if (this.answer?.lab === lab) this.show(this.answer, said);
  }

  keepSoon(lab, written) {
    this.saver.save(this.exerciseOf(lab), { lab, ...written() });
  }

  async check(lab, written, said, button) {
    const code = structuredClone(written());
    button.disabled = true;
    said.replaceChildren('Compiling and testing. This takes a few seconds.');
    try {
      // A check saves the code too, so no older version may follow it.
      await this.saver.flush();
      this.answer = { ...await Class.ask('function', { lab, ...code }), lab };
      this.show(this.answer, said);
    } catch (error) {
      said.replaceChildren(error.message);
    }
    button.disabled = false;
  }

  show({ trouble, points, of, lost, printed, plays }, said) {
    if (trouble) return said.replaceChildren(make('pre', {}, trouble));
    const rows = lost.map((one) => make('li', {}, make('b', {}, `${one.rule}. `), one.why, ' ', one.run && plays
      ? make('button', { type: 'button', className: 'link', onclick: () => this.see(one) }, `Replay the failure: ${one.steps} step${one.steps === 1 ? '' : 's'}`) : ''));
    return said.replaceChildren(make('h3', {}, `${points} of ${of} points`), make('ol', {}, ...rows),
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
    Class.say(`${this.itsPart} Press Step: ${why}`, 'Back to your code', back);
  }
}
