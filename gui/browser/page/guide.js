// A lab beside the stage: what it tells, its questions and tasks, and the points.
//   used by: page.js    uses: run.js, words.js, kept.js, files.js
'use strict';

const kLetters = 'ABCDEFGH';

class Guide {
  constructor(run, draft) {
    Object.assign(this, { run, draft, lab: null, number: 0, name: '', guess: '', expected: null, way: [] });
    run.addEventListener('stand', () => this.follow());
    at('continue').onclick = () => this.goOn();
    // The second click of a double click would land on whatever the first one brought up.
    at('guide').addEventListener('click', (event) => {
      if (event.detail > 1 && event.target.closest('button')) event.stopPropagation();
    }, true);
  }

  get isOpen() {
    return this.lab !== null;
  }

  // There is something to find out in it, and nobody has yet.
  get keepsSecret() {
    return this.isOpen && !this.lab.over && this.lab.task !== 'done';
  }

  static kept(name) {
    return Kept.get('labs', {})[name] ?? '';
  }

  // At the first part that isn't done.
  async open({ number, name }, record = Guide.kept(name)) {
    const part = Guide.firstOpen(name, record);
    Object.assign(this, { number, name, lab: null, guess: '', expected: null });
    const lab = await this.run.lab({ do: 'open', lab: name, record: record || '{}' });
    if (!lab) return false;
    if (part > 0 && part < lab.parts.length) return this.tell({ do: 'part', part });
    return this.take(lab);
  }

  static firstOpen(name, record) {
    const parts = Guide.partsDone(name, record);
    const first = parts.findIndex((done) => !done);
    return first < 0 ? 0 : first;
  }

  // Of the record that is kept: whether each part that was begun is done.
  static partsDone(name, text = Guide.kept(name)) {
    let record = {};
    try {
      record = JSON.parse(text || '{}');
    } catch { /* nothing that could be read */ }
    const done = [];
    for (let i = 1; `${name} ${i} tried` in record || `${name} ${i} reached` in record; ++i) {
      done.push(Number(record[`${name} ${i} reached`]) > 0);
    }
    return done.length ? [...done, false] : [];
  }

  async tell(more) {
    const lab = await this.run.lab(more);
    this.way = lab && more.do === 'show' ? Guide.typedIn(this.run.stand.lines) : [];
    return lab ? this.take(lab) : false;
  }

  // What the lab itself says to the cluster is no way to do anything.
  static typedIn(lines) {
    return lines.filter(({ kind, text }) => kind === 'command' && !/^(reveal|goal|say|expect)\b/.test(text)).map(({ text }) => text);
  }

  take(lab) {
    if (lab.part !== this.lab?.part) this.run.tell('part', lab.focus);
    this.lab = lab;
    this.show();
    this.keep();
    return true;
  }

  // After what the reader has done by himself.
  async follow() {
    if (!this.lab?.task) return;
    const turn = this.turn = (this.turn ?? 0) + 1;
    const answer = await this.run.wait(this.run.core.ask('lab', { do: '' }));
    // Of several quick acts the last one tells.
    if (answer?.lab && this.lab && turn === this.turn) this.take(answer.lab);
  }

  async keep() {
    const answer = await this.run.wait(this.run.core.ask('lab', { do: 'record' }));
    const text = answer?.lab?.text;
    // Who has only read has none yet.
    if (!text || text.trim() === '{}') return null;
    Kept.set('labs', { ...Kept.get('labs', {}), [this.name]: text });
    Kept.set('last', { number: this.number, name: this.name });
    return text;
  }

  async leave() {
    if (!this.lab) return;
    this.lab = null;
    await this.run.lab({ do: 'leave' });
    this.show();
  }

  goOn() {
    const { lab } = this;
    if (lab.over) return this.showPoints();
    if (lab.question && !('answered' in lab.question) && !lab.task) return at('guide-body').querySelector('.choices button, .choices input')?.focus();
    // What was expected is compared with what the reader does next.
    this.expected = this.guess ? { guess: this.guess, question: lab.question } : null;
    this.guess = '';
    return this.tell({ do: 'on' });
  }

  answer(words, shown = words) {
    this.guess = words === '?' ? '' : shown;
    return this.tell({ do: 'answer', words });
  }

  // -- what is seen

  show() {
    const { lab } = this;
    at('guide').hidden = !lab;
    document.body.classList.toggle('with-guide', Boolean(lab));
    if (!lab) return;
    const hadFocus = at('guide-body').contains(document.activeElement);
    const part = lab.parts[lab.part];
    at('guide-place').textContent = `Lab ${this.number} · Part ${lab.part + 1} of ${lab.parts.length}`;
    at('guide-parts').replaceChildren(...lab.parts.map((one, i) => this.partButton(one, i)));
    at('guide-title').textContent = part.name.charAt(0).toUpperCase() + part.name.slice(1);
    const more = part.told.length
      ? make('details', {}, make('summary', {}, 'Background'), ...part.told.flatMap((one) => Words.paragraphs(one, this.draft))) : '';
    at('guide-body').replaceChildren(...this.wayShown(), ...Words.paragraphs(lab.said, this.draft), ...this.question(), ...this.task(), ...this.expectation(), more, this.ways());
    this.showContinue();
    if (hadFocus) (at('guide-body').querySelector('.choices :is(button, input):enabled') ?? at('continue')).focus({ preventScroll: true });
  }

  wayShown() {
    if (!this.way.length) return [];
    return [make('div', { className: 'card' }, make('p', { className: 'label' }, 'Reference solution'),
      ...this.way.map((line) => make('p', {}, ...Words.line(`\`${line}\``, this.draft))))];
  }

  partButton({ name, reached }, i) {
    const isHere = i === this.lab.part;
    const words = `Part ${i + 1}: ${name}${reached ? ', done' : ''}${isHere ? ', you are here' : ''}`;
    return make('button', { type: 'button', className: `${reached ? 'done' : ''}${isHere ? ' here' : ''}`, title: words,
      'aria-label': words, onclick: () => this.tell({ do: 'part', part: i }) });
  }

  question() {
    const { question } = this.lab;
    if (!question) return [];
    const isAnswered = 'answered' in question;
    const head = [make('p', { className: 'label' }, 'Predict'), make('p', {}, make('b', {}, ...Words.line(question.text)))];
    const choices = question.choices.length ? question.choices.map((words, i) => this.choice(words, i)) : [this.blank(isAnswered)];
    const verdict = isAnswered ? this.verdict(question)
      : [make('button', { type: 'button', className: 'link', onclick: () => this.answer('?') }, 'Skip the prediction')];
    return [make('div', { className: 'card choices', role: 'group', 'aria-label': question.text }, ...head, ...choices, ...verdict)];
  }

  choice(words, i) {
    const { question } = this.lab;
    const isTaken = question.answered === String(i + 1);
    const isRight = String(question.answer) === String(i + 1);
    return make('button', { type: 'button', disabled: 'answered' in question, 'aria-pressed': isTaken,
      className: `${isTaken ? 'taken' : ''}${isRight ? ' right' : ''}`, onclick: () => this.answer(String(i + 1), words) },
    make('kbd', {}, kLetters[i]), make('span', {}, ...Words.line(words)));
  }

  blank(isAnswered) {
    const input = make('input', { 'aria-label': 'Your answer', autocomplete: 'off', disabled: isAnswered, value: this.guess });
    const send = make('button', { type: 'submit', disabled: isAnswered }, 'Answer');
    const onsubmit = (event) => {
      event.preventDefault();
      if (input.value.trim()) this.answer(input.value.trim());
    };
    return make('form', { onsubmit, className: 'row' }, input, send);
  }

  verdict({ right, answer, why, choices }) {
    if (right === undefined) return [make('p', { className: 'label' }, 'Continue to see what the cluster does.')];
    const words = right ? 'Correct.' : `Incorrect. The answer is: ${choices[answer - 1] ?? answer}.`;
    return [make('p', { className: right ? 'good' : 'bad' }, make('b', {}, words), ' ', ...Words.line(why))];
  }

  task() {
    const { task, given, closing, too_much: tooMuch } = this.lab;
    if (!task) return [];
    const states = { free: 'This task is not graded. Continue when you are ready.', done: 'Task complete.',
      undone: 'The goal was met at an earlier step, but is not met at the current step.', open: '' };
    const act = (words, deed, title) => make('button', { type: 'button', className: 'link', title, onclick: () => this.tell({ do: deed }) }, words);
    return [make('div', { className: `card task ${task}` }, make('p', { className: 'label' }, 'Your turn'),
      ...Words.paragraphs(given, this.draft),
      make('p', { role: 'status', className: task === 'done' ? 'good' : '' }, states[task]),
      ...closing.flatMap((one) => Words.paragraphs(one, this.draft)), ...tooMuch.map((one) => make('p', {}, one)),
      act('Restart this part', 'again', ''),
      task === 'done' || !this.lab.parts[this.lab.part].has_way ? '' : act('Show the solution (forfeits the points)', 'show', 'Plays the reference solution. This part then earns no points.'))];
  }

  expectation() {
    if (!this.expected?.question || !this.lab.task) return [];
    const { guess, question } = this.expected;
    const isKnown = this.lab.task === 'done' && question.right !== undefined;
    const mark = question.right ? 'done' : 'wrong';
    return [make('div', { className: `card prediction ${isKnown ? mark : ''}` }, make('p', { className: 'label' }, `Your prediction: ${guess}`),
      ...(isKnown ? this.verdict(question) : []))];
  }

  ways() {
    const link = (words, onclick) => make('button', { type: 'button', className: 'link', onclick }, words);
    return make('div', { className: 'links' }, link('Lab text', () => this.showText()), link('Your points', () => this.showPoints()),
      link('Save your record', () => this.saveRecord()));
  }

  showContinue() {
    const { lab } = this;
    const waits = lab.question && !('answered' in lab.question) && !lab.task;
    const isLast = lab.part + 1 === lab.parts.length;
    const next = isLast ? 'Finish the lab' : `Continue to part ${lab.part + 2}`;
    const words = waits ? 'Not answered yet' : lab.over ? 'See your points' : lab.task || lab.part_over ? next : 'Continue';
    at('continue').querySelector('span').textContent = words;
    at('continue').className = !waits && (lab.over || lab.task === 'done' || !lab.task) ? 'first' : '';
  }

  // -- what it comes to

  async saveRecord() {
    const text = await this.keep();
    if (text) Files.save(`${this.name}.json`, text);
    else this.run.complain('There is nothing to save yet: answer a question, or do a task.');
  }

  async showPoints() {
    const grade = await this.run.lab({ do: 'grade' });
    if (!grade) return;
    const lost = ({ why, step }) => make('li', {}, ...Words.line(why), step
      ? make('button', { type: 'button', className: 'link', onclick: () => at('sheet').close() || this.run.execute(`jump ${step}`) }, `Step ${step}`) : '');
    const parts = grade.parts.map((one, i) => make('section', {},
      make('h3', {}, `Part ${i + 1}: ${one.name}`, make('span', { className: 'points' }, `${one.points} of ${one.most}`)), make('ul', {}, ...one.lost.map(lost))));
    const save = make('button', { type: 'button', className: 'first', onclick: () => this.saveRecord() }, 'Save your record');
    openSheet(`${grade.points} of ${grade.most} points`, ...parts,
      make('p', {}, 'Save the record of your answers and submit that file. ', make('code', {}, `orrery grade ${this.name} ${this.name}.json`), ' gives the same points.'), save,
      ...await this.afterwards());
  }

  get folder() {
    return `labs/${String(this.number).padStart(2, '0')}-${this.name}`;
  }

  async showText() {
    const file = await this.run.wait(this.run.core.ask('file', { path: `${this.folder}/lab.md` }));
    if (!file) return;
    // How to begin it in the window or the terminal is nothing for whoever is in it.
    const text = file.text.replace(/^# .*\n/, '').replace(/:\n\n(?: {4}.*\n)*? {4}\.\/labs\/start.*\n(?: {4}.*\n)*/, '.\n');
    openSheet(`Lab ${this.number}`, ...Words.page(text), ...await this.handOut(file.text));
  }

  // What its text has behind the parts: a function to write, or more to try.
  async afterwards() {
    const { text } = await this.run.core.ask('file', { path: `${this.folder}/lab.md` });
    const sections = text.split(/^(?=## )/m);
    const last = sections.findLastIndex((one) => one.startsWith('## Part '));
    return [...Words.page(sections.slice(last + 1).join('')), ...await this.handOut(text)];
  }

  // The files that the text names, to write in.
  async handOut(text) {
    const names = [...new Set([...text.matchAll(/hand-out\/(\w+\.\w+)/g)].map(([, name]) => name))];
    const files = await Promise.all(names.map((name) => this.run.core.ask('file', { path: `${this.folder}/hand-out/${name}` })));
    return files.map((file, i) => make('button', { type: 'button', onclick: () => Files.save(names[i], file.text) }, `Save ${names[i]}`));
  }
}
