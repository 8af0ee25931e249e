// The page in a class: the class's server keeps what its reader does, line by line, and shows it to the teacher.
//   used by: page.js, where the server has put it into the page    uses: function.js, member.js    from: gui/classroom/living.py (what is asked there)
//   ideas:   a run is its lines. To come back, to look at somebody's work and to see the teacher's are the same: a new
//            core, and the lines played again. The cluster runs here, so a server that is away disturbs nobody.
'use strict';

// units: milliseconds
const kTellAfter = 300;
const kAskAfter = 5000;
const kLookAfter = 2000;
const kMostAtOnce = 400_000; // letters of lines

const Lines = {
  // What has changed nothing need not be played again.
  isDeed: ({ ask, do: what }) => ask !== 'lab' || !['', 'record', 'grade'].includes(what),
  short: (question) => (question.ask === 'execute' && !question.typed ? question.line : question),
  question: (line) => JSON.stringify(typeof line === 'string' ? { ask: 'execute', line } : line),
  // The lab that is open at their end.
  lab(lines) {
    const last = lines.findLast((one) => one.ask === 'lab' && ['open', 'leave'].includes(one.do));
    return last?.do === 'open' ? last.lab : null;
  },
};

// What is done to the core, act by act, as long as nobody has taken it from here.
class Deeds {
  // `counts()`: whether an act that is done now belongs here.
  constructor(core, counts) {
    Object.assign(this, { all: [], isQuiet: false });
    const { send, replace } = core;
    core.send = (message, isDeed = false) => {
      const answer = send.call(core, message, isDeed);
      if (isDeed && !this.isQuiet && counts()) this.note(JSON.parse(message.question), answer, message.label);
      return answer;
    };
    // An act that is stopped has never been; the others are done again.
    core.replace = () => {
      const [running] = core.waiting.values();
      if (running?.isDeed && counts()) this.all.splice(this.all.findIndex(({ isOpen }) => isOpen), 1);
      return this.quietly(() => replace.call(core));
    };
  }

  quietly(what) {
    this.isQuiet = true;
    const out = what();
    this.isQuiet = false;
    return out;
  }

  note(question, answer, label) {
    const deed = { question, isOpen: true };
    const end = () => { deed.isOpen = false; };
    this.all.push(deed);
    // Canceled input never ran.
    answer.then((result) => (result === null && label ? this.all = this.all.filter((one) => one !== deed) : end()), end);
  }

  // Those that are over. They are forgotten here.
  take() {
    const open = this.all.findIndex(({ isOpen }) => isOpen);
    const over = this.all.splice(0, open < 0 ? this.all.length : open);
    return over.map(({ question }) => question).filter(Lines.isDeed).map(Lines.short);
  }
}

const Class = {
  async ask(name, said) {
    const options = said && { method: 'POST', body: JSON.stringify(said), headers: { 'content-type': 'application/json' } };
    const answer = await fetch(new URL(name, location.href), options);
    if (answer.ok) return answer.json();
    const told = new DOMParser().parseFromString(await answer.text(), 'text/html').querySelector('main p');
    throw Object.assign(new Error(told?.textContent ?? 'The classroom server is not responding.'), { isRefused: true });
  },

  kViewed: 'Your teacher is viewing your cluster.',

  // One sentence above the page, with something to press.
  say(words, deed = '', act = null) {
    const bar = at('class-bar') ?? make('div', { id: 'class-bar', role: 'status' });
    if (!bar.isConnected) at('bar').after(bar);
    if (bar.dataset.words === words) return;
    bar.dataset.words = words;
    bar.hidden = !words;
    bar.classList.toggle('passing', words === Class.kViewed);
    bar.replaceChildren(make('span', {}, words), deed ? make('button', { type: 'button', onclick: act }, deed) : '');
  },

  // The run of these lines, from a core that knows of nothing else.
  async play(page, lines) {
    const { run, guide } = page;
    const { core } = run;
    const name = Lines.lab(lines);
    const lab = name && (await core.ask('labs')).labs.find((one) => one.name === name);
    page.showRun(true);
    await page.host.showLayout(page.host.layout?.name ?? 'overview', '');
    // The start page's figure would wait forever for an answer from the old core.
    await page.start.figure?.queue;
    page.documents.forget();
    run.letGo(null);
    run.beginAnew();
    core.restart();
    page.deeds.all = [];
    Object.assign(guide, { lab: null }, lab ? { name, number: lab.number } : {});
    await run.wait(Class.add(page, lines));
    await Class.show(page, Boolean(lab));
  },

  // All at once: the core does them one after the other.
  add({ run, deeds }, lines) {
    return deeds.quietly(() => Promise.allSettled(lines.map((one) => run.core.send({ question: Lines.question(one) }, true))));
  },

  async show({ run, guide }, isLab) {
    if (isLab) return guide.tell({ do: '' });
    guide.show();
    return run.hear(await run.core.ask('stand'));
  },
};

// Where a reader works: a student's place, or the teacher's own.
class Seat {
  constructor(page, kept, unsent) {
    const [head, ...lines] = kept.lines;
    Object.assign(this, { page, core: page.run.core, kept, lines, chapter: head?.chapter ?? '', sent: lines.length,
      record: { ...kept.record }, changed: {}, visit: kept.visit, wrong: new Set(), isLoaded: false, unsent, notice: '' });
    // The chapter and the number of lines that the server is known to have.
    this.confirmed = [this.chapter, this.sent];
    if (kept.id) this.record.student ??= kept.id;
  }

  async begin() {
    const { page, kept } = this;
    this.desk = new FunctionDesk(this);
    this.memberDesk = new MemberDesk(this);
    this.keepInClass((await this.core.ask('labs')).labs);
    this.follow();
    if (this.lines.length && !kept.shown.start) await this.goBack();
    else await page.showStart();
    page.run.addEventListener('stand', () => this.soon());
    page.run.addEventListener('visited', () => Class.say(''));
    addEventListener('pagehide', () => this.tell(true));
    // A phone discards a hidden tab without any other event.
    document.addEventListener('visibilitychange', () => document.hidden && this.tell());
    addEventListener('beforeunload', (event) => {
      this.readOn();
      this.keepUnsent();
      if (!this.unsent.isSafe) event.preventDefault();
    });
    page.guide.handIn = () => this.handIn();
    this.soon();
  }

  // Several students may share a browser, and one may come back with another: only unsent work stays here.
  keepInClass(labs) {
    const { get, set } = Kept;
    const left = labs.find(({ name }) => this.kept.left.endsWith(name));
    const text = JSON.stringify(this.record);
    const own = { labs: Object.fromEntries(labs.map(({ name }) => [name, text])), run: this.kept.run || null, drafts: {}, places: {},
      last: this.lastLab(labs) ?? left ?? null };
    Kept.get = (name, otherwise = null) => (name in own ? own[name] ?? otherwise : get(name, otherwise));
    Kept.set = (name, value) => {
      if (!(name in own)) return set(name, value);
      own[name] = value;
      if (name === 'labs') this.note(value[this.page.guide.name]);
      if (name === 'drafts') this.free = Documents.drafts()[0]?.[1].text;
      return true;
    };
  }

  lastLab(labs) {
    const name = Lines.lab(this.lines) ?? this.kept.shown.name;
    return labs.find((one) => one.name === name);
  }

  // What of the record is this lab's, and new.
  note(text) {
    const { name } = this.page.guide;
    for (const [fact, value] of Object.entries(JSON.parse(text))) {
      const isOwn = fact.startsWith(`${name} `) || fact === 'format' || fact === 'student';
      if (isOwn && this.record[fact] !== value) this.record[fact] = this.changed[fact] = value;
    }
    if (Object.keys(this.changed).length) this.soon();
  }

  // A chapter begins wherever the page goes to another place. What is loaded comes before.
  follow() {
    const { page } = this;
    const { enter, loadText, beginLab, goOn } = page;
    page.loadText = async (...file) => {
      this.readOn();
      page.deeds.all = [];
      this.isLoaded = await loadText.apply(page, file);
      return this.isLoaded;
    };
    page.enter = async (...place) => {
      this.turn();
      const went = await enter.apply(page, place);
      this.isLoaded = false;
      return went;
    };
    const isLeft = (name) => this.lines.length > 0 && Lines.lab(this.lines) === name;
    page.beginLab = (lab, record) => (!record && isLeft(lab.name) ? this.goBack() : beginLab.call(page, lab, record));
    page.goOn = (key) => (this.isAtStart && isLeft(null) && key === Documents.drafts()[0]?.[0] ? this.goBack() : goOn.call(page, key));
    // The run that comes to the front may be from an earlier chapter, so a new one begins with a copy of it.
    const { documents } = page;
    const { change } = documents;
    documents.change = async (request) => {
      if (this.isVisiting) return change.call(documents, request);
      this.readOn();
      const went = await change.call(documents, request);
      const { lab } = await this.core.ask('lab', { do: '' });
      const lines = lab ? [{ ask: 'lab', do: 'open', lab: lab.name, record: Guide.kept(lab.name) || '{}', part: lab.part, resume: lab.place }]
        : [{ ask: 'keep', files: { 'kept.orrery': await documents.textOf(documents.current.id) } }, 'load kept.orrery'];
      this.turn();
      this.lines = [...lines, { ask: 'granularity', size: page.run.stand.granularity }];
      return went;
    };
  }

  turn() {
    if (!this.isLoaded) this.page.deeds.all = [];
    Object.assign(this, { lines: [], sent: 0, isElsewhere: false,
      chapter: `${Date.now().toString(36)}-${Math.random().toString(36).slice(2, 10)}` });
    Class.say('');
  }

  // To the reader's own run, as it was left.
  async goBack() {
    this.page.visit.leave();
    await Class.play(this.page, this.lines);
  }

  // -- what the class hears

  soon(after = kTellAfter) {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.tell(), after);
  }

  get isAtStart() {
    return this.page.visit.own?.wasAtStart ?? at('run').hidden;
  }

  get isVisiting() {
    return this.page.visit.isActive;
  }

  readOn() {
    const done = this.page.deeds.take();
    if (!this.isAtStart) this.lines.push(...done);
  }

  next() {
    const out = [];
    let size = 0;
    for (const one of this.lines.slice(this.sent)) {
      size += JSON.stringify(one).length;
      if (out.length && size > kMostAtOnce) break;
      out.push(one);
    }
    return out;
  }

  // A run that is left is kept as a whole, for the start page.
  get leftRun() {
    return this.free && (this.isAtStart || this.page.guide.isOpen) ? { run: this.free } : {};
  }

  message() {
    this.readOn();
    const { chapter, sent, changed } = this;
    // This window's record would replace the other one's.
    if (this.isElsewhere) return {};
    const own = chapter ? { chapter, site: this.kept.site, from: sent, lines: this.next() } : {};
    return { ...own, ...this.leftRun, shown: this.shown(), ...(Object.keys(changed).length ? { record: { ...changed } } : {}) };
  }

  // All that the server has not confirmed; null = nothing. It has whole parts of the record, which the server can merge.
  unsentWork() {
    const { chapter, sent, changed, lines, leftRun } = this;
    if (sent >= lines.length && !Object.keys(changed).length && !leftRun.run) return null;
    const partOf = (fact) => fact.match(/^\S+ \d+ /)?.[0] ?? '';
    const parts = new Set(['', ...Object.keys(changed).map(partOf)]);
    const record = Object.fromEntries(Object.entries(this.record).filter(([fact]) => parts.has(partOf(fact))));
    return { chapter, site: this.kept.site, from: sent, lines: lines.slice(sent), after: this.confirmed, record, ...leftRun, shown: this.shown() };
  }

  keepUnsent() {
    this.unsent.keep(this.unsentWork());
  }

  async tell(isLast = false) {
    clearTimeout(this.timer);
    const { chapter } = this;
    const message = this.message();
    this.keepUnsent();
    if (isLast) return void navigator.sendBeacon(new URL('lines', location.href), JSON.stringify(message));
    if (this.isTelling) return void (this.hasMore = true);
    Object.assign(this, { isTelling: true, hasMore: false });
    try {
      const answer = await Class.ask('lines', message);
      if (answer.have >= 0) this.confirm(message, answer.have);
      if (chapter === this.chapter) this.hear(answer, message);
      this.isAlone = false;
      this.keepUnsent();
    } catch (error) {
      this.isAlone = true;
      Class.say(error.isRefused ? error.message : `The classroom server is not responding. ${this.outageAdvice}`);
    }
    this.isTelling = false;
    const isBehind = this.hasMore || (this.sent < this.lines.length && !this.isElsewhere);
    return this.soon(isBehind && !this.isAlone && !this.trouble ? kTellAfter : kAskAfter);
  }

  get outageAdvice() {
    return this.unsent.isSafe
      ? 'Keep working: this browser keeps your work, and uploads it when the server is back and your page is open.'
      : 'This browser cannot store your work, so keep this page open until the server is back.';
  }

  // The server has taken this message. What has changed again meanwhile is still unsent.
  confirm({ chapter, record = {}, run }, have) {
    if (chapter) this.confirmed = [chapter, have];
    if (run && run === this.free) this.free = null;
    for (const [fact, value] of Object.entries(record)) if (this.changed[fact] === value) delete this.changed[fact];
  }

  // Replaces the advice to submit a file.
  handIn() {
    const isStuck = (this.isAlone || this.trouble || this.isElsewhere) && this.unsentWork();
    return [make('p', {}, isStuck ? 'The classroom server does not have your latest work yet. The bar at the top of the page says why.'
      : 'The classroom server stores your work, so you have nothing to submit.')];
  }

  hear({ have, looks, visit, trouble }, { chapter }) {
    this.trouble = trouble;
    if (chapter) this.isElsewhere = have < 0;
    if (chapter && have >= 0) this.sent = Math.min(have, this.lines.length);
    if (visit && visit !== this.visit) return this.goToTeacher(visit);
    if (this.isVisiting) return null;
    if (trouble) return Class.say(trouble);
    if (this.isElsewhere) return Class.say('You have continued in another window. Work in this one is not saved.', 'Continue here', () => this.takeOver());
    return Class.say(looks ? Class.kViewed : this.notice);
  }

  takeOver() {
    Object.assign(this, { isElsewhere: false, sent: 0, chapter: `${this.chapter}+` });
    this.tell();
  }

  shown() {
    const { guide, run } = this.page;
    if (this.isAtStart && !this.isVisiting) return { start: true, name: Kept.get('last')?.name ?? '' };
    const out = { visits: this.page.visit.host === 'teacher', members: run.stand?.members ?? [], told: run.stand?.told.text ?? '' };
    const { lab } = guide;
    if (!lab || this.isVisiting) return out;
    const { question } = lab;
    if (question?.right === false) this.wrong.add(`${lab.part} ${question.text}`);
    return { ...out, lab: lab.topic || lab.title, stuck: lab.struggle, name: guide.name, number: guide.number, part: lab.part + 1,
      done: lab.parts.map(({ reached }) => reached), over: lab.over, wrong: (this.kept.shown.wrong ?? 0) + this.wrong.size };
  }

  // The teacher has brought everyone there.
  async goToTeacher(visit) {
    this.visit = visit;
    const { lines } = await Class.ask('visit');
    await this.page.visit.begin('teacher', () => Class.add(this.page, lines.slice(1)));
    Class.say('This is your teacher\'s run. Nothing that you do in it counts as your work.', 'Back to mine', () => this.page.visit.end());
    this.soon();
  }
}

// The teacher at somebody's side: sees the same run, and may try things in it that nobody else sees.
class Onlooker {
  constructor(page, kept) {
    Object.assign(this, { page, kept, hasTried: false });
  }

  async begin() {
    Kept.get = (name, otherwise = null) => otherwise;
    Kept.set = () => true;
    await this.show();
    setInterval(() => this.look().catch(() => Class.say('The classroom server is not responding.')), kLookAfter);
  }

  async show() {
    const { page } = this;
    const [head, ...lines] = this.kept.lines;
    Object.assign(this, { chapter: head?.chapter, count: lines.length });
    if (lines.length) await Class.play(page, lines);
    else await page.showStart();
    page.deeds.take();
    this.hasTried = false;
    this.tell();
  }

  tell() {
    const { title } = this.kept;
    document.title = `${title} – Orrery`;
    if (!this.count) Class.say(`${title} has done nothing yet.`, 'All students', () => { location.href = new URL('../', location.href); });
    else if (this.hasTried) Class.say(`${title} does not see what you try here.`, `Back to ${title}`, () => this.catchUp());
    else Class.say(`You are viewing a copy of ${title}'s run.`, 'All students', () => { location.href = new URL('../', location.href); });
  }

  async catchUp() {
    this.kept = await Class.ask('kept');
    await this.show();
  }

  async look() {
    const { chapter, count } = await Class.ask('news');
    this.hasTried = this.page.deeds.take().length > 0 || this.hasTried;
    this.tell();
    if (this.isPlaying || (chapter === this.chapter && count === this.count)) return;
    if (this.count && this.hasTried) return;
    this.isPlaying = true;
    this.kept = await Class.ask('kept');
    const [head, ...lines] = this.kept.lines;
    if (this.count && head?.chapter === this.chapter) {
      await Class.add(this.page, lines.slice(this.count));
      await Class.show(this.page, Boolean(Lines.lab(lines)));
      this.count = lines.length;
    } else {
      await this.show();
    }
    this.isPlaying = false;
  }
}

// Instead of the start page.
Class.begin = async (page) => {
  // A run is its lines, so an act that is stopped has never been.
  page.run.core.goesBack = true;
  const isOnlooker = document.body.dataset.class === 'look';
  page.deeds = new Deeds(page.run.core, () => isOnlooker || !page.visit.isActive);
  if (isOnlooker) return new Onlooker(page, await Class.ask('kept')).begin();
  const unsent = new UnsentWork(location.pathname);
  const failure = await unsent.upload((work) => Class.ask('unsent', work));
  const seat = new Seat(page, await Class.ask('kept'), unsent);
  if (failure) seat.notice = `Work from your last visit is still in this browser only. ${failure}`;
  return seat.begin();
};
