// Runs Python node programs in Pyodide, which is loaded from the site's own files when a program first needs it.
/* exported PythonRuntime */
'use strict';

const kSignalInterrupt = 2;
const kLongestPauseMillis = 50; // a longer gap between two polls means that the worker was not running

class PythonRuntime {
  /**
   * @param {() => void} onAlive Called often while Python computes.
   * @param {() => void} onInterrupt Called when it runs out of time.
   */
  constructor(onAlive, onInterrupt) {
    this.onAlive = onAlive;
    this.onInterrupt = onInterrupt;
    this.wasInterrupted = false; // in the last event
    /** @type {any[]} The globals of python_host.py in each interpreter. */
    this.hosts = [];
    this.started = 0;
    this.millisLeft = Infinity;
    this.polled = 0;
  }

  /**
   * Each interpreter has its own hash seed, as each native process has.
   * @param {string} folder The address of Pyodide's files.
   * @param {number} count
   */
  async load(folder, count) {
    while (this.hosts.length < count) this.hosts.push(await this.loadHost(folder));
  }

  /** @param {string} folder */
  async loadHost(folder) {
    // Pyodide refuses a worker in which importScripts works, and a page opened from disk can start no other kind.
    Object.assign(globalThis, { importScripts: undefined });
    const [{ loadPyodide }, { default: createPyodideModule }, source] = await Promise.all([import(`${folder}pyodide.js`),
      import(`${folder}pyodide.asm.js`), PythonRuntime.fetched(`${folder}python_host.py`).then((answer) => answer.text())]);
    // Pyodide waits forever if its module is missing, or if the server does not know the type of .wasm files.
    const module = await (await PythonRuntime.fetched(`${folder}pyodide.asm.wasm`)).arrayBuffer();
    const usualFetch = fetch;
    globalThis.fetch = (address, options) => (String(address).endsWith('.wasm')
      ? Promise.resolve(new Response(module, { headers: { 'content-type': 'application/wasm' } })) : usualFetch(address, options));
    const pyodide = await loadPyodide({ indexURL: folder, createPyodideModule }).finally(() => { globalThis.fetch = usualFetch; });
    const globals = pyodide.toPy({ __name__: 'python_host' });
    pyodide.runPython(source, { globals, filename: '<host>' });
    // Python polls this "buffer" for signals, so a getter can enforce the time limit without shared memory.
    pyodide.setInterruptBuffer(Object.defineProperty({}, 0, { get: () => this.poll(), set() {} }));
    return globals;
  }

  /** @param {string} address */
  static async fetched(address) {
    const answer = await fetch(address);
    if (!answer.ok) throw new Error(`${address}: ${answer.status}`);
    return answer;
  }

  poll() {
    const now = performance.now();
    this.millisLeft -= Math.min(now - this.polled, kLongestPauseMillis);
    this.polled = now;
    if (this.millisLeft > 0) {
      this.onAlive();
      return 0;
    }
    // A program that catches the interrupt and goes on is silent from now on, and the page ends the worker.
    if (this.wasInterrupted) return 0;
    this.wasInterrupted = true;
    this.onInterrupt();
    return kSignalInterrupt;
  }

  /** @param {Record<string, string>} files */
  install(files) {
    for (const host of this.hosts) host.get('install')(JSON.stringify(files));
  }

  /**
   * @param {string[]} words The command without the interpreter's name.
   * @returns {NodeProcess}
   */
  start(words) {
    const process = this.hosts[this.started++ % this.hosts.length].get('Process')(JSON.stringify(words));
    const [ask, takeErrors] = [process.ask.copy(), process.take_errors.copy()];
    return {
      ask: (line, millis) => {
        Object.assign(this, { millisLeft: millis, polled: performance.now(), wasInterrupted: false });
        const reply = ask(line);
        this.millisLeft = Infinity;
        return reply ?? null;
      },
      takeErrors: () => takeErrors(),
      status: () => process.status,
      end: () => [ask, takeErrors, process].forEach((one) => one.destroy()),
    };
  }
}
