// Gives the core its processes (core/page_coprocess.cc): copies of the student's program, which run in this worker.
/// <reference path="./javascript.js" />
/// <reference path="./python.js" />
/* global JavaScriptProcess, PythonRuntime */
/* exported Programs */
'use strict';

const kAliveEveryMillis = 250;
const kEndlessLoopMillis = 10_000;
// Python enforces its own time limit, except inside a built-in function. The core may also be silent for a while.
const kLongestSilenceMillis = 120_000;

/**
 * @typedef {object} NodeProcess
 * @property {(line: string, millis: number) => string | null} ask Returns null if the process has ended.
 * @property {() => string} takeErrors
 * @property {() => number} status
 * @property {() => void} end
 */

class Programs {
  /** @param {(from: number, size: number) => Uint8Array} bytesAt The core's memory. */
  constructor(bytesAt) {
    this.bytesAt = bytesAt;
    /** @type {Record<string, string>} */
    this.files = {};
    /** @type {Map<number, NodeProcess>} */
    this.processes = new Map();
    this.count = 0;
    this.offered = new Uint8Array();
    this.reported = 0;
    this.events = 0;
    this.python = new PythonRuntime(() => this.reportAlive(), () => postMessage({ silence: kEndlessLoopMillis }));
    this.decoder = new TextDecoder();
    this.encoder = new TextEncoder();
  }

  /** @param {{files: Record<string, string>, python?: string, interpreters?: number}} program */
  async install({ files, python, interpreters = 1 }) {
    if (python) await this.python.load(python, interpreters);
    this.python.install(files);
    this.files = files;
  }

  // `silence` tells the page how long to wait for the next message before it ends this worker.
  reportAlive() {
    if (performance.now() - this.reported < kAliveEveryMillis || !this.processes.size) return;
    this.reported = performance.now();
    postMessage({ events: this.events, silence: kLongestSilenceMillis });
  }

  beginRequest() {
    Object.assign(this, { reported: -Infinity, events: 0 });
  }

  /**
   * @param {string[]} command
   * @returns {NodeProcess | string} Or why it cannot start.
   */
  start([interpreter, ...words]) {
    const isPython = /^python3?$/.test(interpreter);
    if (!isPython && interpreter !== 'node') return `The web app cannot start ${interpreter}. It runs "python3 FILE" and "node FILE".`;
    const script = words.find((word) => /^[^\n]+\.(py|c?js)$/.test(word)) ?? '';
    if (!Object.hasOwn(this.files, script)) return `The web app has no program ${script || 'of that name'}. Write or upload it with File > Your Raft program, and press Run a cluster.`;
    if (!isPython) return new JavaScriptProcess(words, this.files);
    return this.python.hosts.length ? this.python.start(words) : 'Python is not loaded. Choose it in File > Your Raft program, and press Run a cluster.';
  }

  /**
   * @param {NodeProcess} process
   * @param {string} line
   * @param {number} millis
   */
  ask(process, line, millis) {
    ++this.events;
    this.reportAlive();
    const isWatched = process instanceof JavaScriptProcess;
    if (isWatched) postMessage({ silence: kEndlessLoopMillis });
    const reply = process.ask(line, millis);
    if (isWatched || this.python.wasInterrupted) postMessage({ silence: kLongestSilenceMillis });
    return reply;
  }

  /** @param {string} text */
  offer(text) {
    this.offered = this.encoder.encode(text);
    return this.offered.length;
  }

  /** @returns {Record<string, (...numbers: number[]) => unknown>} */
  imports() {
    /** @type {(from: number, size: number) => string} */
    const textAt = (from, size) => this.decoder.decode(this.bytesAt(from, size));
    const process = (/** @type {number} */ id) => /** @type {NodeProcess} */ (this.processes.get(id));
    return {
      start: (from, size) => {
        const started = this.start(JSON.parse(textAt(from, size)));
        if (typeof started === 'string') return -this.offer(started);
        this.processes.set(++this.count, started);
        return this.count;
      },
      ask: (id, from, size, millis) => {
        const reply = this.ask(process(id), textAt(from, size), millis);
        return reply === null ? -1 : this.offer(reply);
      },
      errors: (id) => {
        const errors = process(id).takeErrors();
        return errors ? this.offer(errors) : 0;
      },
      status: (id) => process(id).status(),
      end: (id) => {
        process(id).end();
        this.processes.delete(id);
      },
      take: (to) => this.bytesAt(to, this.offered.length).set(this.offered),
    };
  }
}
