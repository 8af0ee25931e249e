// The page in a class: the class's server keeps its reader's work, and shows the teacher what the reader does, line by line.
//   used by: page.js, where the server has put it into the page    uses: work_upload.js, function.js, member.js    from: gui/classroom/living.py (what is asked there)
//   ideas:   a run is its lines. To look at somebody's run and to see the teacher's are the same: a visit, in which the lines are
//            played again. The cluster runs here, so a server that is away disturbs nobody.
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
  kViewed: 'Your teacher is viewing your cluster.',
  kSilent: 'The classroom server is not responding.',

  async ask(name, said, signal) {
    const options = said && { method: 'POST', body: JSON.stringify(said), headers: { 'content-type': 'application/json' } };
    const answer = await fetch(new URL(name, location.href), { ...options, signal }).catch(() => { throw new Error(Class.kSilent); });
    if (answer.ok) return answer.json();
    const told = new DOMParser().parseFromString(await answer.text(), 'text/html').querySelector('main p');
    throw Object.assign(new Error(told?.textContent ?? Class.kSilent), { isLinkGone: Boolean(told) && answer.status === 404 });
  },

  say(words, ...buttons) {
    Class.notice ??= Notice.abovePage('class-bar');
    Class.notice.say(words, ...buttons);
    Class.notice.place.classList.toggle('passing', words === Class.kViewed);
  },

  // All at once: the core does them one after the other.
  add({ run, deeds }, lines) {
    return deeds.quietly(() => Promise.allSettled(lines.map((one) => run.core.send({ question: Lines.question(one) }, true))));
  },
};

// Where a reader works: a student's place, or the teacher's own.
class Seat {
  constructor(page, kept) {
    Object.assign(this, { page, core: page.run.core, kept, lines: [], chapter: '', sent: 0, visit: kept.visit, wrong: new Set(), isLoaded: false,
      upload: new WorkUpload(page.work, kept) });
  }

  async begin() {
    const { page } = this;
    EarlierWork.loadUnsent(page.work, new URL('./', location.href).pathname);
    await EarlierWork.replayChapters(page.work);
    this.desk = new FunctionDesk(this);
    this.memberDesk = new MemberDesk(this);
    this.follow();
    if (location.hash.length > 1) await this.followLink();
    else await this.resume(page.tab.take('open') ?? page.work.noted('open') ?? {});
    addEventListener('hashchange', () => location.hash.length > 1 && this.followLink());
    await new UnownedWork(page).begin();
    // The editor must open during an outage too.
    Editor.load(this.core).catch(() => {});
    page.run.addEventListener('stand', () => this.soon());
    page.work.addEventListener('saved', () => this.soon());
    addEventListener('pagehide', () => navigator.sendBeacon(new URL('sync', location.href), JSON.stringify(this.message())));
    // A phone discards a hidden tab without any other event.
    document.addEventListener('visibilitychange', () => this.tell());
    page.guide.handIn = () => this.handIn();
    this.soon();
  }

  // From the book or the list of labs. The address then becomes the student's link again, to which a reload returns.
  async followLink() {
    await new Router(this.page).restore();
    history.replaceState(null, '', location.href.split('#')[0]);
  }

  // To the lab or the run that was open last, on any computer.
  async resume({ lab, draft }) {
    const { page } = this;
    const { labs } = await this.core.ask('labs');
    if (labs.some(({ name }) => name === lab) && await page.beginLab({ name: lab })) return;
    if (draft && page.documents.drafts.find(draft) && await page.goOn(draft)) return;
    await page.showStart();
  }

  noteOpen() {
    const { guide, documents, work } = this.page;
    if (this.isVisiting || this.page.run.pending) return;
    const open = this.isAtStart ? {} : guide.lab ? { lab: guide.name } : { draft: documents.drafts.keyOfRun(documents.current.id) };
    this.page.tab.note('open', open);
    // A page that is only left open must not undo what another one has noted since.
    if (JSON.stringify(open) !== this.notedOpen) work.note('open', open);
    this.notedOpen = JSON.stringify(open);
  }

  // A chapter begins wherever the page goes to another place. What is loaded comes before.
  follow() {
    const { page } = this;
    const { enter, loadText } = page;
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
    // The run that comes to the front may be from an earlier chapter, so a new one begins with a copy of it.
    const { documents } = page;
    const { change } = documents;
    documents.change = async (request) => {
      if (this.isVisiting) return change.call(documents, request);
      this.readOn();
      const went = await change.call(documents, request);
      const { lab } = await this.core.ask('lab', { do: '' });
      const lines = lab ? [{ ask: 'lab', do: 'open', lab: lab.name, record: await page.records.text(lab.name), part: lab.part, resume: lab.place }]
        : [{ ask: 'keep', files: { 'kept.orrery': await documents.textOf(documents.current.id) ?? '' } }, 'load kept.orrery'];
      this.isLoaded = false;
      this.turn();
      this.lines = [...lines, { ask: 'granularity', size: page.run.stand.granularity }];
      return went;
    };
  }

  turn() {
    if (!this.isLoaded) this.page.deeds.all = [];
    Object.assign(this, { lines: [], sent: 0, isElsewhere: false, chapter: Versions.newId() });
  }

  // -- what the class hears

  // Steady typing or playing must not put the message off for ever.
  soon(after = kTellAfter) {
    if (this.timer && this.due <= Date.now() + after) return;
    clearTimeout(this.timer);
    this.due = Date.now() + after;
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
    if (this.isAtStart) return;
    this.lines.push(...done);
    // The teacher sees the page in which the student has acted last.
    if (this.isElsewhere && done.some((one) => one.do !== 'add')) Object.assign(this, { isElsewhere: false, sent: 0, chapter: Versions.newId() });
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

  message() {
    this.readOn();
    this.noteOpen();
    const { chapter, sent } = this;
    if (this.isElsewhere) return this.upload.message();
    const own = chapter ? { chapter, site: this.kept.site, from: sent, lines: this.next() } : {};
    return { ...own, shown: this.shown(), ...this.upload.message() };
  }

  async tell() {
    const message = this.isTelling ? null : this.message();
    clearTimeout(this.timer);
    this.timer = 0;
    if (!message) return void (this.hasMore = true);
    Object.assign(this, { isTelling: true, hasMore: false });
    if (this.kept.broadcasts && message.lines?.length && !this.isVisiting) message.offered = await this.offered();
    const answer = await this.upload.exchange(message, (signal) => Class.ask('sync', message, signal));
    this.isTelling = false;
    if (answer) this.hear(answer, message);
    const hasLines = this.sent < this.lines.length && !this.isElsewhere && !answer?.trouble;
    return this.soon(answer && (this.hasMore || hasLines || this.upload.isBehind) ? kTellAfter : kAskAfter);
  }

  // What a broadcast would show now. The lines will not do: they have the teacher's record, other parts and passwords.
  async offered() {
    const { text, message } = await this.core.ask('share').catch((error) => error);
    if (text?.length <= kMostAtOnce) return { run: text };
    return { trouble: message ?? 'Your run is too long to show to everyone.' };
  }

  // Replaces the advice to submit a file.
  handIn() {
    return [make('p', {}, this.page.work.uploadTrouble ? 'The classroom server may not have your latest work yet. The bar at the top of the page says why.'
      : 'The classroom server stores your work, so you have nothing to submit.')];
  }

  hear({ have, looks, visit, trouble }, { chapter }) {
    if (chapter === this.chapter && !trouble) Object.assign(this, { isElsewhere: have < 0, sent: Math.min(Math.max(have, 0), this.lines.length) });
    Class.say(trouble ?? (looks && !this.isVisiting ? Class.kViewed : ''));
    if (visit && visit !== this.visit) this.goToTeacher(visit);
  }

  shown() {
    const { guide, run, visit, work } = this.page;
    if (this.isAtStart && !this.isVisiting) return { start: true, name: work.noted('last') ?? '' };
    const out = { visits: visit.host === 'teacher', members: run.stand?.members ?? [], told: run.stand?.told.text ?? '' };
    // A student who replays a failure of their own code is still at their lab.
    if (this.isVisiting) return { ...visit.host === 'grader' ? this.ownPlace : {}, ...out };
    const { lab } = guide;
    if (!lab) return out;
    const { question } = lab;
    if (question?.right === false) this.wrong.add(`${lab.part} ${question.text}`);
    this.ownPlace = { lab: lab.topic || lab.title, stuck: lab.struggle, name: guide.name, number: guide.number, part: lab.part + 1,
      done: lab.parts.map(({ reached }) => reached), over: lab.over, wrong: (this.kept.shown.wrong ?? 0) + this.wrong.size };
    return { ...out, ...this.ownPlace };
  }

  // The teacher has brought everyone there.
  async goToTeacher(id) {
    const { page, page: { visit } } = this;
    const before = this.visit;
    this.visit = id;
    const run = await Class.ask('visit').catch(() => null);
    if (!run) return void (this.visit = before);
    await visit.begin('teacher', () => Class.add(page, run.lines.slice(1)));
    visit.notice.say('This is your teacher\'s run. Nothing that you do in it counts as your work.', ['Back to mine', () => visit.end()]);
    return this.soon();
  }
}

// The teacher at somebody's side: sees the same run, and may try things in it that nobody else sees.
class Onlooker {
  constructor(page, kept) {
    Object.assign(this, { page, kept, hasTried: false });
  }

  async begin() {
    await this.show();
    setInterval(() => this.look().catch(() => Class.say(Class.kSilent)), kLookAfter);
  }

  async show() {
    const { page } = this;
    const [head, ...lines] = this.kept.lines;
    Object.assign(this, { chapter: head?.chapter, count: this.kept.count });
    if (lines.length) await page.visit.begin('student', () => Class.add(page, lines));
    else await page.showStart();
    page.deeds.take();
    this.hasTried = false;
    this.tell();
  }

  tell() {
    const { title } = this.kept;
    document.title = `${title} – Orrery`;
    const toClass = ['All students', () => { location.href = new URL('../', location.href); }];
    if (!this.count) Class.say(`${title} has done nothing yet.`, toClass);
    else if (this.hasTried) Class.say(`${title} does not see what you try here.`, [`Back to ${title}`, () => this.catchUp()]);
    else Class.say(`You are viewing a copy of ${title}'s run.`, toClass);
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
    if (this.count && head?.chapter === this.chapter && this.page.visit.isActive) {
      await Class.add(this.page, lines.slice(this.count));
      await this.page.visit.show();
      this.count = this.kept.count;
    } else {
      await this.show();
    }
    this.isPlaying = false;
  }
}

// Instead of the start page.
Class.begin = (page, kept) => {
  // A run is its lines, so an act that is stopped has never been.
  page.run.core.goesBack = true;
  const isOnlooker = document.body.dataset.class === 'look';
  page.deeds = new Deeds(page.run.core, () => isOnlooker || !page.visit.isActive);
  return new (isOnlooker ? Onlooker : Seat)(page, kept).begin();
};
