// Runs a copy of a JavaScript node program, with the part of Node.js that such a program needs: CommonJS modules,
// readline, the standard streams, console and assert. Nothing can interrupt it, so the page ends a worker that hangs.
/* exported JavaScriptProcess */
'use strict';

const kNoReply = -2; // as in page_coprocess.cc
const kMostErrorLetters = 1 << 16;
const kModuleParameters = 'exports, require, module, process, console, global, globalThis, __filename, __dirname';

class ProgramExit extends Error {}

/** @implements {NodeProcess} */
class JavaScriptProcess {
  /**
   * @param {string[]} words The command without the interpreter's name.
   * @param {Record<string, string>} files
   */
  constructor(words, files) {
    this.words = words;
    this.files = files;
    this.output = '';
    this.errors = '';
    this.exitStatus = kNoReply;
    this.isTraced = false; // this copy replays events for the debugger
    this.failedAt = ''; // FILE:LINE of an uncaught error
    /** @type {((line: string) => void)[]} */
    this.listeners = [];
    /** @type {Map<string, {exports: unknown}>} */
    this.modules = new Map();
    // Holds the variables that the program assigns without declaring them, which members must not share.
    this.globals = Object.create(null);
    this.builtIn = this.builtInModules();
  }

  builtInModules() {
    /** @type {(values: unknown[]) => string} */
    const line = (values) => `${values.map((one) => (one && typeof one === 'object' && !(one instanceof Error) ? JavaScriptProcess.shown(one) : String(one))).join(' ')}\n`;
    const stdout = { write: (/** @type {string} */ text) => Boolean(this.output += text) };
    const stderr = { write: (/** @type {string} */ text) => Boolean(this.errors = (this.errors + text).slice(-kMostErrorLetters)) };
    const [log, error] = [stdout, stderr].map((stream) => (/** @type {unknown[]} */ ...values) => void stream.write(line(values)));
    const exit = (status = 0) => {
      this.exitStatus = status & 255;
      throw new ProgramExit();
    };
    const assert = (/** @type {unknown} */ holds, message = 'The expression evaluated to a falsy value') => {
      if (!holds) throw Object.assign(new Error(message), { name: 'AssertionError' });
    };
    return {
      process: { argv: ['node', ...this.words], env: {}, stdin: this.inputStream('data', '\n'), stdout, stderr, exit },
      console: { log, info: log, debug: log, error, warn: error },
      readline: { createInterface: () => this.inputStream('line', '') },
      assert: Object.assign(assert, { ok: assert }),
    };
  }

  /** @param {object} value */
  static shown(value) {
    try {
      return JSON.stringify(value, (_, one) => (one instanceof Map || one instanceof Set ? [...one] : one));
    } catch {
      return String(value);
    }
  }

  /**
   * @param {string} event
   * @param {string} ending What follows each line.
   */
  inputStream(event, ending) {
    const stream = {
      on: (/** @type {string} */ name, /** @type {(line: string) => void} */ listener) => {
        if (name === event) this.listeners.push((line) => listener(line + ending));
        return stream;
      },
      setEncoding: () => stream,
      resume: () => stream,
    };
    return stream;
  }

  /** @param {string} path */
  require(path) {
    const builtIn = new Map(Object.entries(this.builtIn)).get(path.replace(/^node:/, ''));
    if (builtIn) return builtIn;
    const name = [path, `${path}.js`].map((one) => one.replace(/^\.\//, '')).find((one) => Object.hasOwn(this.files, one));
    if (!name) throw new Error(`Cannot find module '${path}'. The web app has your own files, and ${Object.keys(this.builtIn).join(', ')}`);
    return (this.modules.get(name) ?? this.load(name)).exports;
  }

  /** @param {string} name */
  load(name) {
    const module = { exports: {} };
    this.modules.set(name, module);
    const source = this.files[name].replace(/^#!/, '//');
    for (const [, variable] of /^\s*['"]use strict/m.test(source) ? [] : source.matchAll(/(?<![.\w$])([A-Za-z_$][\w$]*)\s*=(?![=>])/g)) {
      if (!(variable in globalThis) && !(variable in this.globals)) this.globals[variable] = undefined;
    }
    const require = Object.assign((/** @type {string} */ path) => this.require(path), { main: this.modules.values().next().value });
    // The wrapper shares the program's first line, so that line numbers in errors are the student's.
    const wrap = globalThis.eval(`(function () { with (this) return function (${kModuleParameters}) {${source}\n}})\n//# sourceURL=${name}`);
    const global = Object.create(globalThis);
    wrap.call(this.globals).call(module.exports, module.exports, require, module, this.builtIn.process, this.builtIn.console, global, global, name, '.');
    return module;
  }

  /** @param {string} line */
  ask(line) {
    const start = line.includes('"start"') ? JSON.parse(line) : {};
    if (start.on === 'start') this.isTraced = Boolean(start.trace);
    const hasFailed = this.exitStatus !== kNoReply;
    const reply = this.run(line);
    return this.isTraced && !hasFailed ? this.withSource(reply, start.on === 'start') : reply;
  }

  /**
   * Adds what the debugger needs to show the program's source, and the line at which it has failed.
   * @param {string | null} reply
   * @param {boolean} isStart
   */
  withSource(reply, isStart) {
    const sources = isStart ? { sources: Object.fromEntries(Object.entries(this.files).filter(([name]) => /\.c?js$/.test(name))) } : {};
    const [file, number] = this.failedAt.split(':');
    if (reply === null) return file ? JSON.stringify([{ trace: { ...sources, at: this.failedAt, lines: [[file, Number(number)]] } }]) : null;
    if (!isStart) return reply;
    try {
      /** @type {{trace?: object}[]} */
      const effects = JSON.parse(reply);
      return JSON.stringify([...effects.filter(({ trace }) => !trace), { trace: { ...sources, ...effects.find(({ trace }) => trace)?.trace } }]);
    } catch {
      return reply; // the core explains what is wrong with it
    }
  }

  /** @param {string} line */
  run(line) {
    try {
      if (!this.modules.size) this.require(this.words[0]);
      if (!this.listeners.length) throw new Error("The program does not listen for events. In the web app, use readline's on('line', ...)");
      for (const listener of this.exitStatus === kNoReply ? this.listeners : []) listener(line.slice(0, -1));
    } catch (error) {
      if (!(error instanceof ProgramExit)) this.crash(error);
    }
    const end = this.output.indexOf('\n');
    if (end < 0) return null;
    const reply = this.output.slice(0, end);
    this.output = this.output.slice(end + 1);
    return reply;
  }

  /**
   * Prints the error as Node.js does, with the program's own frames only.
   * @param {unknown} error
   */
  crash(error) {
    const frames = [...String(error instanceof Error ? error.stack : '').matchAll(/([\w.-]+):(\d+):\d+/g)];
    const own = frames.filter(([, name]) => Object.hasOwn(this.files, name));
    this.errors += `${error}\n${own.slice(0, 5).map(([place]) => `    at ${place}\n`).join('')}`;
    if (own.length) this.failedAt = `${own[0][1]}:${own[0][2]}`;
    this.exitStatus = 1;
  }

  takeErrors() {
    const { errors } = this;
    this.errors = '';
    return errors;
  }

  status() {
    return this.exitStatus;
  }

  end() {
    this.listeners = [];
  }
}
