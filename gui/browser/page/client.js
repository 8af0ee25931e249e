// The page's side of the core: questions out, answers in.
//   used by: page.js, and any page that shows a cluster    uses: core.js (in a worker)
'use strict';

class Core {
  // In one file the core stands in the page; on a server it lies beside it.
  static ofPage(onProgress) {
    const held = (id) => document.getElementById(id)?.textContent;
    const code = held('core-code');
    if (!code) return new Core('core.js', { code: { from: 'orrery.wasm.gz' }, texts: { from: 'texts.json.gz' } }, onProgress);
    const worker = URL.createObjectURL(new Blob([held('core-worker')], { type: 'text/javascript' }));
    return new Core(worker, { code: { packed: code }, texts: { packed: held('core-texts') } }, onProgress);
  }

  // `worker`: where core.js is; `begin`: what it starts with. `onProgress(share)`: 0 to 1, or null while nobody knows.
  constructor(worker, begin, onProgress = () => {}) {
    Object.assign(this, { address: worker, begin, usualBegin: begin, onProgress, deeds: [], goesBack: false, count: 0, waiting: new Map(), unposted: [], held: [], pictures: new Map(), isThere: false });
    this.ready = this.start();
  }

  // ask('execute', {line: 'put hello world'}). A request with a `label` is the user's input, which can be canceled until it starts.
  ask(name, more = {}, label = '') {
    const question = JSON.stringify({ ask: name, ...more });
    return this.send({ question, label, isView: Core.views.has(name), panel: name === 'picture' ? more.view : '' }, Core.acts.has(name) || (name === 'scenario_action' && more.action !== 'advance'));
  }

  // The input that has no answer yet, in order.
  get inputs() {
    return [...this.waiting].filter(([, { message }]) => message.label).map(([id, { message, isPosted }]) => ({ id, label: message.label, isRunning: isPosted }));
  }

  // Withdraws input that has not started. Its promise resolves to null.
  cancel(id) {
    const request = this.waiting.get(id);
    if (!request || request.isPosted) return false;
    this.waiting.delete(id);
    this.deeds = this.deeds.filter((one) => one !== request.message);
    request.resolve(null);
    this.post();
    return true;
  }

  // The student's program, which `cluster --program` and the grader start: {files, python, interpreters}.
  install(program) {
    return this.send({ program }, true);
  }

  // Resolves when no request is waiting, not even one that an answer has led to.
  async idle() {
    do {
      await this.ask('stand').catch(() => {});
      await new Promise((resolve) => { setTimeout(resolve, 0); });
    } while (this.waiting.size);
  }

  // Detaches the idle worker, which keeps its runs until takeBack(). restart() must follow.
  setAside() {
    const { worker, deeds, ready, begin, isThere } = this;
    this.worker = null;
    return { worker, deeds, ready, begin, isThere };
  }

  takeBack(aside) {
    this.drop();
    Object.assign(this, aside);
  }

  // Replaces the worker with one that knows nothing.
  restart(begin = this.usualBegin) {
    this.drop();
    Object.assign(this, { begin, deeds: [] });
    this.ready = this.start();
  }

  // Its requests are never answered.
  drop() {
    this.watch(0);
    this.worker?.terminate();
    this.waiting.clear();
    this.held = [];
  }

  // Ends the worker for good.
  close(why = 'Stopped.') {
    clearTimeout(this.watchdog);
    this.worker.terminate();
    this.release();
    for (const { reject } of this.waiting.values()) reject(new Error(why));
    this.waiting.clear();
  }

  // The worker cannot interrupt every endless loop, so it says how long its silence may last. 0 = any time.
  watch(millis) {
    clearTimeout(this.watchdog);
    this.silence = millis;
    if (!millis) return;
    const why = `Your program did not answer an event within ${millis / 1000} s and was stopped. Look for an endless loop.`;
    this.watchdog = setTimeout(() => (this.onHang ? this.onHang(why) : this.replace(why)), millis);
  }

  // What goes on now ends, and the run is as far as it had got; with `goesBack`, where it was before. What was asked
  // after it is answered all the same.
  async stop() {
    const { stops } = await this.ready;
    if (stops && !this.goesBack) this.worker.postMessage({ stop: true });
    else this.replace('Stopped. The run is back where it was before the command.');
  }

  // In some browsers nobody can speak to a worker that is at work, and one that broke down says nothing more. There another one
  // takes its place, and does all again but what went on: the same acts give the same run.
  replace(refused) {
    const [running, ...queued] = this.waiting.values();
    this.watch(0);
    if (!running) return;
    this.worker.terminate();
    this.release();
    this.waiting.clear();
    const left = new Set([running, ...queued].map(({ message }) => message));
    const done = this.deeds.filter((one) => !left.has(one));
    this.deeds = [];
    this.ready = this.start();
    for (const one of done) this.send({ ...one, label: '' }, true).catch(() => {});
    this.ask('stand').then((stand) => running.resolve({ ...stand, lines: [], refused }), running.reject);
    for (const { message, isDeed, resolve, reject } of queued) this.send(message, isDeed).then(resolve, reject);
  }

  start() {
    this.isThere = false;
    this.worker = new Worker(this.address);
    this.worker.onmessage = ({ data }) => (data.answers ?? [data]).forEach((one) => this.hear(one));
    this.worker.onerror = (event) => {
      this.release();
      for (const { reject } of this.waiting.values()) reject(new Error(event.message || 'the worker could not start'));
    };
    return this.send({ begin: this.begin });
  }

  send(message, isDeed = false) {
    if (isDeed) this.deeds.push(message);
    const id = ++this.count;
    return new Promise((resolve, reject) => {
      this.waiting.set(id, { resolve, reject, message, isDeed, isPosted: false });
      this.unposted.push(id);
      this.post();
    });
  }

  // A posted message cannot be taken back, so input stays here until the worker is idle. Later requests stay behind it.
  post() {
    for (; this.unposted.length; this.unposted.shift()) {
      const [id] = this.unposted;
      const request = this.waiting.get(id);
      if (!request) continue;
      if (request.message.label && this.waiting.keys().next().value !== id) break;
      request.isPosted = true;
      this.deliver({ id, ...request.message });
    }
    this.onQueue?.();
  }

  // A step leads to eight requests, and a message costs about as much as a small picture. So they travel together.
  deliver(request) {
    const { worker } = this;
    if (this.outbox?.worker !== worker) {
      const outbox = this.outbox = { worker, requests: [] };
      queueMicrotask(() => {
        if (this.outbox === outbox) this.outbox = null;
        worker.postMessage({ requests: outbox.requests });
      });
    }
    this.outbox.requests.push(request);
  }

  hear({ id, answer, broken, done, all, events, silence }) {
    this.watch(id || !this.waiting.size ? 0 : silence ?? this.silence);
    if (events !== undefined) return this.onEvents?.(events);
    if (silence !== undefined) return null;
    if (!id) return this.onProgress(all > 0 ? done / all : null);
    // A worker that was ended may have spoken before.
    if (!this.waiting.has(id)) return null;
    if (broken && this.isThere) return this.replace(`${broken} The run is back where it was before the command.`);
    const { resolve, reject, message } = this.waiting.get(id);
    this.waiting.delete(id);
    this.post();
    if (broken) return reject(new Error(broken));
    if (message.begin) this.isThere = true;
    const told = this.parse(answer, message.panel);
    this.held.push(() => (told?.error ? reject(new Error(told.error)) : resolve(told)));
    const [next] = this.waiting.values();
    return message.isView && next?.isPosted && next.message.isView ? null : this.release();
  }

  release() {
    for (const settle of this.held.splice(0)) settle();
  }

  // A panel whose picture has not changed gets the same object again.
  parse(answer, panel) {
    if (!panel) return JSON.parse(answer);
    if (this.pictures.get(panel)?.answer !== answer) this.pictures.set(panel, { answer, told: JSON.parse(answer) });
    return this.pictures.get(panel).told;
  }
}

// What changes something: done again when a worker takes another one's place.
Core.acts = new Set(['execute', 'attempt', 'step', 'back', 'undo', 'origin', 'last_change', 'drag', 'lab', 'keep', 'tick', 'granularity', 'violation', 'runs']);
// Quick questions whose answers are handed over together, so that the browser shows a step in one frame.
Core.views = new Set(['panels', 'picture', 'moment', 'claims', 'source_link', 'cover']);
