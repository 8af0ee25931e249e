// Keeps the student's Raft program in the browser, one for each language, and grades it in a worker of its own.
/// <reference path="./globals.d.ts" />
/* global CodeVersions, Core, Versions */
/* exported ProgramStore, kLanguages, kRaftLabs */
'use strict';

/** @type {Record<string, string>} */
const kLanguages = { python: 'Python', javascript: 'JavaScript' };
const kRaftLabs = { first: 21, last: 28 };
const kStarterFolder = 'labs/21-it-answers/hand-out';
const kHashSeeds = 3; // the first lab compares a program's replies in this many new processes

/** @typedef {{name: string, rule: string, points: number, why: string, run: string, steps: number}} LostRule */
/** @typedef {{points: number, of: number, lost: LostRule[]}} ProgramGrade */

class ProgramStore {
  /**
   * @param {CoreApi} core
   * @param {WorkStore} work
   * @param {() => unknown} onSwitch Called when `files` has become another version.
   */
  constructor(core, work, onSwitch) {
    this.core = core;
    this.work = work;
    this.versions = new CodeVersions(work, () => {
      this.files = this.versions.copy?.value;
      onSwitch();
    });
    this.language = '';
    /** @type {Record<string, string>} */
    this.files = {};
    /** @type {CoreApi | null} */
    this.grader = null;
    this.pythonFolder = '';
    /** @type {Promise<string> | null} */
    this.pythonCheck = null;
  }

  /** Resolves to the reason why Python cannot run here, or to an empty string. */
  whyNoPython() {
    this.pythonCheck ??= (async () => {
      if (document.getElementById('core-code')) return 'This single-file page has no Python. Write JavaScript, or open index.html on a web server.';
      this.pythonFolder = new URL('pyodide/', location.href).href;
      const answer = await fetch(`${this.pythonFolder}pyodide.asm.wasm`, { method: 'HEAD' }).catch(() => null);
      if (!answer) this.pythonCheck = null;
      return answer?.ok ? '' : "This site does not have Python's files (the folder pyodide). You can write JavaScript.";
    })();
    return this.pythonCheck;
  }

  /** @param {string} [language] By default, the one that was used last. */
  async load(language) {
    const wanted = language ?? (this.language || this.work.noted('language'));
    const chosen = wanted in kLanguages ? wanted : await this.whyNoPython() ? 'javascript' : 'python';
    const starter = await this.starter(chosen);
    this.files = this.versions.open('program', chosen, starter);
    this.language = chosen;
  }

  /** @param {string} language */
  async starter(language) {
    return (await this.core.ask('files', { folder: `${kStarterFolder}/${language}` })).files;
  }

  save() {
    this.versions.save(this.files);
    this.work.note('language', this.language);
  }

  get versionId() {
    const base = this.versions.copy?.base;
    return base ? Versions.idOf(base) : this.language;
  }

  /** @param {Record<string, string>} files Equal code has the same FNV-1a hash, whichever edits led to it. */
  static fingerprint(files) {
    const bytes = new TextEncoder().encode(JSON.stringify(Object.keys(files).sort().map((name) => [name, files[name]])));
    return bytes.reduce((hash, byte) => BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n), 0xcbf29ce484222325n).toString(36);
  }

  /**
   * The points of the lab's last grading, and whether they are those of the program as it is now.
   * @param {number} lab
   */
  async points(lab) {
    await this.load();
    const { points = 0, of = 0, version, code, language } = this.work.noted(`points ${lab}`) ?? {};
    if (!of) return { points, of, note: 'You have not graded your program for this lab yet.' };
    if (!version) return { points, of, note: 'These are the points of your last grading, in an earlier release. Grade your program to see what it earns now.' };
    // Starter code that the student has only looked at is not what they hand in.
    const files = this.versions.copy?.value ?? this.work.allOf('program')[0]?.value ?? this.files;
    if (version === this.versionId || code === ProgramStore.fingerprint(files)) return { points, of, note: 'These are the points of your program as it is now.' };
    if (language && language !== this.language && this.versions.copy?.base) {
      return { points: 0, of: 0, note: `Your ${kLanguages[language]} program earned ${points} of ${of} points, but the editor now has your ${kLanguages[this.language]} program.` };
    }
    return { points: 0, of: 0, note: `Your program has changed since it earned ${points} of ${of} points. Grade it to see what it earns now.` };
  }

  /** The last line of the file `start`, as in `orrery grade`. */
  get command() {
    return (this.files.start ?? '').split('\n').map((line) => line.trim()).filter((line) => line && !line.startsWith('#')).at(-1) ?? '';
  }

  get mainFile() {
    return this.command.split(/\s+/).find((word) => Object.hasOwn(this.files, word)) ?? Object.keys(this.files)[0];
  }

  /** What Core.install takes. */
  async program(interpreters = 1) {
    const files = { ...this.files };
    if (!this.command.startsWith('python')) return { files };
    const why = await this.whyNoPython();
    if (why) throw new Error(why);
    return { files, python: this.pythonFolder, interpreters };
  }

  /**
   * @param {number} lab
   * @param {(events: number) => void} onProgress
   * @returns {Promise<ProgramGrade>}
   */
  async grade(lab, onProgress) {
    const { command, language, versionId, versions: { history } } = this;
    const program = await this.program(lab === kRaftLabs.first ? kHashSeeds : 1);
    await ProgramStore.checkSyntax(program.files);
    const grader = this.grader ??= Object.assign(Core.ofPage(), { onHang: (/** @type {string} */ why) => this.stop(why) });
    grader.onEvents = onProgress;
    try {
      const [, grade] = await Promise.all([grader.install(program), grader.ask('grade_program', { lab, command })]);
      if (grade.refused) throw new Error(grade.refused.replace(/ The run is back.*/, ''));
      this.work.note(`points ${lab}`, { points: grade.points, of: grade.of, version: versionId, code: ProgramStore.fingerprint(program.files), language });
      history?.keepIfBest(program.files, lab, grade);
      return grade;
    } catch (error) {
      this.stop();
      throw error;
    }
  }

  /** @param {string} [why] */
  stop(why) {
    this.grader?.close(why);
    this.grader = null;
  }

  /**
   * Only a script that a worker loads gets a line number for its syntax error. The code is parsed and not run.
   * @param {Record<string, string>} files
   */
  static async checkSyntax(files) {
    for (const [name, text] of Object.entries(files).filter(([one]) => /\.c?js$/.test(one))) {
      const code = JSON.stringify(`postMessage(0); (function () {${text.replace(/^#!/, '//')}\n})`);
      // Firefox describes an error in an imported script, but not one in the worker's own. In a page that was opened
      // from a file, a worker can import only from an address that it has made itself.
      const script = `importScripts(URL.createObjectURL(new Blob([${code}], { type: 'text/javascript' })))`;
      const address = URL.createObjectURL(new Blob([script], { type: 'text/javascript' }));
      const worker = new Worker(address);
      await new Promise((resolve, reject) => {
        worker.onmessage = resolve;
        worker.onerror = (event) => {
          event.preventDefault();
          // The page's policy may forbid this worker. Grading then reports the error, without its line.
          if (!event.message) resolve(null);
          else reject(new Error(`${event.message.replace(/^Uncaught |Failed to execute .*?: /g, '')} (${name}:${event.lineno})`));
        };
      }).finally(() => {
        worker.terminate();
        URL.revokeObjectURL(address);
      });
    }
  }
}
