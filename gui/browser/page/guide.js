// The lab guide, a panel: what it tells, its questions and tasks, and the points.
//   used by: page.js    uses: run.js, words.js, lab_text.js, lab_records.js, files.js
'use strict';

class Guide {
  constructor(run, draft, host, help, { visit, work, records, tab, submission, workWarning }) {
    Object.assign(this, { run, draft, host, visit, work, records, tab, submission, workWarning, lab: null, number: 0, name: '', way: [], runId: null, turn: 0 });
    this.panel = host.add(new Panel({ name: 'lab', title: 'Lab', help }, at('guide')));
    run.addEventListener('view', () => this.showStrip());
    at('to-guide').onclick = () => host.reveal('lab');
    run.addEventListener('stand', () => this.follow());
    run.addEventListener('typed', () => this.warnBeforeTask());
    this.listenToWork();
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

  listenToWork() {
    // The labs whose records have grown elsewhere since the core was given them.
    this.outdated = new Set();
    this.work.addEventListener('arrived', ({ detail: { kind, name } }) => {
      if (kind !== 'record') return;
      this.outdated.add(name);
      if (this.lab?.name === name) this.keep();
    });
  }

  // Where the student left this lab: its part, and what `open` needs to return to the same step.
  place(name) {
    return this.work.noted(`place ${name}`);
  }

  // The same for one part, which need not be the last that the student visited.
  placeIn(name, part) {
    return this.place(name)?.part === part ? this.place(name) : this.place(`${name} ${part}`);
  }

  // Opens the lab where it was left. With `isAnew`, or the first time, it opens at the first part that is not done.
  async open({ name }, { isAnew = false, part: wanted } = {}) {
    const reloaded = wanted === undefined ? this.tab.take(`place ${name}`) : undefined;
    const part = wanted ?? (isAnew ? undefined : (reloaded ?? this.place(name))?.part);
    const resume = isAnew ? undefined : reloaded ?? this.placeIn(name, part);
    const left = isAnew || this.place(name) ? undefined : this.work.noted(`left ${name}`);
    this.outdated.delete(name);
    const record = await this.run.wait(this.records.text(name));
    if (record === null) return false;
    // An answer that follow() still waits for describes the previous lab.
    this.turn += 1;
    Object.assign(this, { lab: null, way: [] });
    const lab = await this.run.lab({ do: 'open', lab: name, record, part, resume, left });
    if (!lab) return false;
    this.take(lab);
    // The caller puts the focus into the guide, which must be on screen by then.
    await this.opening;
    return true;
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

  // "The book, chapter 11 (docs/book/11-watches.md)" names a file, which the site has as a page.
  static withBookLinks(reading) {
    return reading.replace(/([^;\s][^;]*) \(docs\/((?:book|tour)\/[\w-]+)\.md\)/g, '[$1]($2.html)');
  }

  take(lab) {
    const isNew = lab.part !== this.lab?.part || lab.name !== this.lab?.name;
    Object.assign(this, { lab, name: lab.name, number: lab.number, runId: this.currentRun });
    Words.commands = lab.commands;
    if (isNew) this.opening = this.showFocus(lab.focus, lab.layout);
    // The console's output belongs to the last part, and takes the room that the new text needs.
    if (isNew) at('hide-said').click();
    this.show();
    this.keep();
    return true;
  }

  get currentRun() {
    return this.run.stand.runs.find(({ current }) => current).id;
  }

  // A part opens the view that it is about.
  async showFocus(focus, layout) {
    this.run.pin(0);
    this.run.choose(focus?.ref ?? null);
    const shown = this.host.layout?.name ?? 'overview';
    await this.host.showLayout(layout && shown !== 'lecture' ? layout : shown, focus?.view ?? '');
    if (this.lab) await this.host.reveal('lab');
  }

  // After what the reader has done by himself, and when another run has come to the front.
  async follow() {
    if (!this.lab?.task && !this.lab?.question && this.runId === this.currentRun) return;
    this.runId = this.currentRun;
    const turn = ++this.turn;
    const answer = await this.run.wait(this.run.core.ask('lab', { do: '' }));
    // Of several quick acts the last one tells.
    if (!answer?.stand || turn !== this.turn) return;
    if (answer.lab) return void this.take(answer.lab);
    this.lab = null;
    this.show();
  }

  // Adds the core's work to the stored record and the other way round. Returns the whole record, or null if it has nothing.
  async keep() {
    if (this.visit.isActive) return null;
    const { name, lab, run, work } = this;
    this.notePlace(name, lab);
    const answer = await run.wait(run.core.ask('lab', { do: 'record' }));
    const isOutdated = this.outdated.delete(name);
    const record = answer && await run.wait(this.records.add(name, answer.lab?.text));
    if (!record) return null;
    if (!isOutdated) work.note('last', name);
    if (isOutdated && this.lab?.name !== name) this.outdated.add(name);
    else if (isOutdated) await this.tell({ do: 'add', record });
    return record;
  }

  // A tab that only follows another one must not move the place back.
  notePlace(name, { over, part, place }) {
    const here = JSON.stringify([name, over, place]);
    if (here === this.notedPlace) return;
    this.notedPlace = here;
    this.tab.note(`place ${name}`, over ? null : place);
    this.work.note(`place ${name}`, over ? null : place);
    this.work.note(`place ${name} ${part}`, place);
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
    if (lab.question && !('answered' in lab.question) && !lab.task) {
      return this.host.reveal('lab').then(() => at('guide-body').querySelector('.choices button, .choices input')?.focus());
    }
    if (this.wouldSkip) return this.host.reveal('lab').then(() => at('goal').focus());
    // The second click of a double click may come before the task that the first one opens.
    this.goingOn ??= this.tell({ do: 'on' }).finally(() => { this.goingOn = null; });
    return this.goingOn;
  }

  // A clicker has one button, which also passes a question of a script. A lab's questions have points, so it leaves those.
  present() {
    const { question, parts } = this.lab;
    return question && !('answered' in question) && !parts[0].name ? this.answer('?') : this.goOn();
  }

  get wouldSkip() {
    return Boolean(this.lab.controls.skip_task);
  }

  answer(words) {
    return this.tell({ do: 'answer', words });
  }

  // -- what is seen

  show() {
    const { lab } = this;
    if (!lab) {
      this.host.focus = '';
      at('goal').className = '';
      return this.host.remove('lab');
    }
    const hadFocus = at('guide').contains(document.activeElement);
    const part = lab.parts[lab.part];
    this.panel.setSubtitle(`Lab ${lab.number}, part ${lab.part + 1} of ${lab.parts.length}`);
    at('guide-parts').replaceChildren(...lab.parts.map((one, i) => this.partButton(one, i)));
    at('goal').hidden = !this.hasGoal;
    at('goal').className = this.hasGoal ? `card task ${lab.task}` : '';
    at('goal').replaceChildren(...this.goal());
    at('guide').classList.toggle('explained', this.isExplained);
    const folded = (title, passages) => (passages.length
      ? make('details', {}, make('summary', {}, title), ...passages.flatMap((one) => Words.paragraphs(one, this.draft))) : '');
    const reading = lab.reading ? make('p', { className: 'label' }, 'Read: ', ...Words.line(Guide.withBookLinks(lab.reading))) : '';
    // At a task, a lab without hints repeats all that it has said, a paragraph in each line.
    const said = Words.paragraphs(lab.said.replace(/\n(?!\|)/g, '\n\n'), this.draft);
    at('guide-body').replaceChildren(make('h2', {}, part.name.charAt(0).toUpperCase() + part.name.slice(1)), ...this.outcome(), ...this.wayShown(),
      ...lab.question && !lab.task ? this.question() : [], ...said, ...lab.task ? this.question() : [], ...this.hints(),
      folded('Earlier text of this part', lab.earlier), folded('Background', part.told), reading, this.ways());
    const noFont = missingFontNotice(at('guide').textContent);
    if (noFont) at('guide-body').prepend(make('p', { className: 'card', role: 'status' }, noFont));
    at('guide-help').replaceChildren(...this.help());
    const page = [lab.part, lab.said, lab.task, lab.question?.text].join();
    if (page !== this.page) at('guide-body').scrollTop = 0;
    else if (lab.hints.length > this.hintsShown) [...at('guide-body').querySelectorAll('.hint')].at(-1)?.scrollIntoView({ block: 'nearest' });
    if (page !== this.page) [...at('guide-body').querySelectorAll('.choices [aria-pressed]')].at(-1)?.scrollIntoView({ block: 'nearest' });
    if (page === this.earlyCommandPage) {
      at('guide-body').prepend(make('p', { id: 'no-task', className: 'card', role: 'status' }, 'No task is open yet. Commands count only after you continue to a goal.'));
      at('guide-body').scrollTop = 0;
    }
    this.page = page;
    this.hintsShown = lab.hints.length;
    this.showContinue();
    this.showStrip();
    if (hadFocus) (at('guide-body').querySelector('.choices :is(button, input):enabled') ?? at('continue')).focus({ preventScroll: true });
    return null;
  }

  // The cluster takes commands during a part's introduction too, but the task starts afresh.
  warnBeforeTask() {
    const { lab } = this;
    if (!lab || this.hasGoal || lab.given || lab.over || lab.part_over || this.run.stand.refused) return;
    this.earlyCommandPage = this.page;
    this.show();
  }

  // The task is done, and its explanation gets the room of the task's text and the part's title.
  get isExplained() {
    return this.lab.task === 'done' && this.lab.closing.length > 0;
  }

  get hasGoal() {
    // The reference solution has a card of its own.
    return Boolean(this.lab.controls.goal_heading && (this.lab.task || this.lab.question));
  }

  hints() {
    const { hints, task } = this.lab;
    if (!this.hasGoal || task === 'done') return [];
    return hints.map((one, i) => make('p', { className: 'hint' }, make('b', {}, `Hint ${i + 1}: `), ...Words.line(one, this.draft)));
  }

  // Hint, the way back and Restart, which never scroll out of sight.
  help() {
    const { controls } = this.lab;
    const ask = () => {
      this.hintsShown = 0;
      this.run.dispatchEvent(new Event('hint'));
      return this.tell({ do: 'hint' });
    };
    return [Guide.link(controls.advice, () => this.tell({ do: 'back' }), { className: 'link back' }),
      Guide.link(controls.hint, ask, { className: 'link hint', title: controls.hint_note }), Guide.link(controls.restart, () => this.tell({ do: 'again' }))];
  }

  // The core gives no label for a control that does not apply.
  static link(label, onclick, more = {}) {
    return label ? make('button', { type: 'button', className: 'link', onclick, ...more }, label) : '';
  }

  async showFaultyLine() {
    const action = `open ${this.lab.faulty_line}`;
    await this.host.showLayout('source');
    await this.host.panels.get('source').apply('source', action);
  }

  // The goal stays on screen while another panel covers the guide.
  showStrip() {
    const { lab } = this;
    at('goal-strip').hidden = !lab || this.panel.isVisible || !this.host.side.has('lab');
    if (at('goal-strip').hidden) return;
    at('goal-strip').className = lab.task;
    at('goal-strip').firstChild.replaceChildren(...lab.task ? [...this.goal(), ...lab.closing.flatMap((one) => Words.paragraphs(one, this.draft))] : [`${lab.topic}: ${lab.parts[lab.part].name}`]);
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
      : [question.malformed ? make('p', { className: 'bad', role: 'alert' }, `Not accepted: ${question.malformed}.`) : '',
        Guide.link(this.lab.controls.skip_question, () => this.answer('?'))];
    return [make('div', { className: 'card choices', role: 'group', 'aria-label': question.text }, ...head, ...choices, ...verdict)];
  }

  choice(words, i) {
    const { question } = this.lab;
    const isTaken = question.answered === String(i + 1);
    const isRight = String(question.answer) === String(i + 1);
    return make('button', { type: 'button', disabled: 'answered' in question, 'aria-pressed': isTaken,
      className: `${isTaken ? 'taken' : ''}${isRight ? ' right' : ''}`, onclick: () => this.answer(String(i + 1)) },
    make('span', {}, ...Words.line(words)));
  }

  blank(isAnswered) {
    const input = make('input', { 'aria-label': 'Your answer', autocomplete: 'off', disabled: isAnswered, value: this.lab.question.answered ?? '' });
    const send = make('button', { type: 'submit', disabled: isAnswered }, 'Answer');
    const onsubmit = (event) => {
      event.preventDefault();
      if (input.value.trim()) this.answer(input.value.trim());
    };
    return make('form', { onsubmit, className: 'row' }, input, send);
  }

  verdict({ verdict, right, why }) {
    if (!verdict) return [make('p', { className: 'label' }, 'Continue to see what the cluster does.')];
    return [make('p', { className: { true: 'good', false: 'bad' }[right] ?? '' }, make('b', {}, ...Words.line(`${verdict}.`)), ' ', ...Words.line(why))];
  }

  goal() {
    const { given, conditions, controls: { goal_heading: heading, goal_state: state }, why_open: whyOpen } = this.lab;
    if (!this.hasGoal) return [];
    const rows = conditions.map(({ name, holds }) => make('li', { className: holds ? 'holds' : '' },
      make('span', { className: 'mark', role: 'img', 'aria-label': holds ? 'holds' : 'does not hold' }, holds ? '✓' : ''), make('span', {}, ...Words.line(name))));
    return [make('p', { className: 'label', role: 'status' }, make('b', {}, heading), state ? '. ' : '', whyOpen ? make('b', {}, state) : state),
      ...this.isExplained ? [] : Words.paragraphs(given, this.draft), rows.length ? make('ul', { className: 'conditions' }, ...rows) : ''];
  }

  outcome() {
    const { task, closing, too_much: tooMuch } = this.lab;
    if (!task) return [];
    return [...tooMuch.map((one) => make('p', { className: 'bad' }, one)), ...closing.flatMap((one) => Words.paragraphs(one, this.draft)), ...this.expectation(),
      Guide.link(this.lab.controls.faulty_line, () => this.showFaultyLine())];
  }

  expectation() {
    const question = this.lab.prediction;
    if (!question) return [];
    const isKnown = this.lab.task === 'done' && question.right !== undefined;
    const mark = question.right ? 'done' : 'wrong';
    return [make('div', { className: `card prediction ${isKnown ? mark : ''}` }, make('p', { className: 'label' }, 'Your prediction: ', ...Words.line(question.guess)),
      ...(isKnown ? this.verdict(question) : []))];
  }

  ways() {
    const { controls } = this.lab;
    const showSolution = () => confirm(`Show the solution? ${controls.solution_note}`) && this.tell({ do: 'show' });
    return make('div', { className: 'links' }, Guide.link(controls.show_solution, showSolution), Guide.link(controls.skip_task, () => this.tell({ do: 'on' })),
      Guide.link('Lab text', () => this.showText()), Guide.link(this.hasPoints && 'Your points', () => this.showPoints()),
      Guide.link(!this.visit.isActive && 'Download submission', () => this.downloadSubmission()));
  }

  showContinue() {
    const { onward, onward_emphasis: emphasis } = this.lab.controls;
    at('continue').textContent = onward;
    at('continue').className = emphasis === 'primary' ? 'first' : '';
  }

  // -- what it comes to

  // A student's record that is only viewed has points too, but the teacher's run has none.
  get hasPoints() {
    return !this.visit.isActive || this.visit.host === 'student';
  }

  async downloadSubmission() {
    await this.keep();
    return this.submission.download(this.lab);
  }

  async showPoints() {
    if (!this.hasPoints) return this.run.complain('This run is not yours, so it has no points. Choose Back to mine to see yours.');
    const isOwn = !this.visit.isActive;
    const grade = await this.run.lab({ do: 'grade' });
    if (!grade) return undefined;
    const lost = ({ why, step }, part) => make('li', {}, ...Words.line(why), step
      ? make('button', { type: 'button', className: 'link', onclick: () => at('sheet').close() || this.tell({ do: 'review', part, step }) }, `Step ${step}`) : '');
    const count = (points) => `${points} point${points === 1 ? '' : 's'}`;
    // A student copy has no answers, so it cannot grade its questions.
    const withheld = ({ awaiting, unanswered }) => [awaiting ? make('li', {}, `Your teacher grades your answers, which are worth ${count(awaiting)}.`) : '',
      unanswered ? make('li', {}, `Questions without an answer: ${count(unanswered)}.`) : ''];
    const most = (one) => one.most + one.unanswered;
    const score = (one) => [most(one) || !one.awaiting ? `${one.points} of ${most(one)}` : '', one.awaiting ? `${one.awaiting} awaiting grading` : ''].filter(Boolean).join(', ');
    const parts = grade.parts.map((one, i) => make('section', {}, make('h3', {}, `Part ${i + 1}: ${one.name}`, make('span', { className: 'points' }, score(one))),
      make('ul', {}, ...withheld(one), ...one.lost.map((point) => lost(point, i)))));
    const total = (of) => grade.parts.reduce((sum, one) => sum + of(one), 0);
    const awaiting = total((one) => one.awaiting);
    const code = isOwn ? await this.codePoints() : null;
    if (code) parts.push(make('section', {}, make('h3', {}, 'Your code', make('span', { className: 'points' }, code.of ? `${code.points} of ${code.of}` : 'not graded')), make('p', {}, code.note)));
    return openSheet(`${grade.points + (code?.points ?? 0)} of ${total(most) + (code?.of ?? 0)} points${awaiting ? `, and ${awaiting} more awaiting grading` : ''}`,
      ...parts, ...isOwn ? [...await this.handIn(), ...await this.afterwards()] : []);
  }

  // How the work gets to the teacher. A class replaces this, because its server has the record.
  async handIn() {
    const { evictionNote } = this.workWarning;
    return [...await this.submission.offer(this.lab, () => this.downloadSubmission()), evictionNote ? make('p', { className: 'label' }, evictionNote) : ''];
  }

  // The points for the lab's programming task; null = it has none. A class replaces this, because its server compiles code.
  async codePoints() {
    const { text } = await this.run.core.ask('file', { path: `${this.folder}/lab.md` });
    const hasCode = /hand-out\/\w+\.\w+|--language|--program/.test(text);
    return hasCode ? { points: 0, of: 0, note: 'This lab also has points for code, which a browser cannot compile. Grading it needs a class server, or Orrery installed.' } : null;
  }

  get folder() {
    return this.lab.folder;
  }

  async showText() {
    const file = await this.run.wait(this.run.core.ask('file', { path: `${this.folder}/lab.md` }));
    if (!file) return;
    openSheet(this.lab.topic, ...LabText.page(file.text.replace(/^# .*\n/, '')), ...await this.handOut(file.text));
  }

  // What its text has behind the parts: a function to write, or more to try.
  async afterwards() {
    const { text } = await this.run.core.ask('file', { path: `${this.folder}/lab.md` });
    const sections = text.replace(/^#.*/gm, (heading) => heading.replace(/[^\S\r]/g, ' ')).split(/^(?=## )/m);
    const last = sections.findLastIndex((one) => this.lab.parts.some(({ name }) => name && one.split('\n')[0].trim().endsWith(name)));
    return [...LabText.page(sections.slice(last + 1).join('')), ...await this.handOut(text)];
  }

  // The files that the text names, to write in.
  async handOut(text) {
    const names = [...new Set([...text.matchAll(/hand-out\/(\w+\.\w+)/g)].map(([, name]) => name))];
    const files = await Promise.all(names.map((name) => this.run.core.ask('file', { path: `${this.folder}/hand-out/${name}` })));
    return files.map((file, i) => make('button', { type: 'button', onclick: () => Files.save(names[i], file.text) }, `Save ${names[i]}`));
  }
}
