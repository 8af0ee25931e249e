// Runs the web app's own storage scripts in node, for tests that need more tabs and computers than real browsers could give.
import { readFileSync } from 'node:fs';

const kScripts = ['versions', 'work_store', 'working_copy', 'lab_records', 'work_upload'];
const source = kScripts.map((name) => readFileSync(new URL(`../../gui/browser/page/${name}.js`, import.meta.url), 'utf8')).join('\n');
const load = new Function('localStorage', 'addEventListener', `${source}; return { Versions, WorkStore, WorkingCopy, LabRecords, WorkUpload };`);
const kNoJournal = { read: async () => [], add() {}, remove() {} };

// One browser profile. Other tabs hear of a change only when the test calls deliver(), as a frozen tab does.
export class Computer {
  entries = {};
  isFull = false;
  tabs = new Set();

  storageFor(tab) {
    const tell = (key, newValue) => { for (const other of this.tabs) if (other !== tab) other.events.push({ key, newValue }); };
    const methods = {
      getItem: (key) => this.entries[key] ?? null,
      setItem: (key, value) => {
        if (this.isFull) throw new Error('QuotaExceededError');
        this.entries[key] = value;
        tell(key, value);
      },
      removeItem: (key) => {
        delete this.entries[key];
        tell(key, null);
      },
    };
    return new Proxy(this.entries, { get: (entries, name) => methods[name] ?? entries[name] });
  }
}

export class Tab {
  events = [];
  listeners = {};

  // `link`: a seat in a class, or empty. `ask`: see ../page/core.mjs.
  static async open(computer, link, ask) {
    const tab = Object.assign(new Tab(), { computer, link });
    tab.scripts = load(computer.storageFor(tab), (event, listener) => { tab.listeners[event] = listener; });
    const { WorkStore, LabRecords, WorkUpload } = tab.scripts;
    const kept = link ? await (await fetch(`${link}kept`)).json() : { owner: 'local', id: '' };
    computer.tabs.add(tab);
    tab.work = new WorkStore(kept.owner);
    await tab.work.open(kNoJournal);
    tab.records = new LabRecords(tab.work, { ask: async (...request) => ask(...request) }, kept.id);
    tab.upload = link && new WorkUpload(tab.work, kept);
    return tab;
  }

  deliver() {
    for (const event of this.events.splice(0)) this.listeners.storage(event);
  }

  // `fault`: 'request' or 'answer' is lost. Resolves to the server's answer, or to null.
  async sync(fault = '', more = {}) {
    if (!this.upload) return null;
    const message = { ...this.upload.message(), ...more };
    return this.upload.exchange(message, async () => {
      const answer = fault !== 'request' && await fetch(`${this.link}sync`, { method: 'POST', body: JSON.stringify(message) });
      const text = answer && await answer.text();
      if (fault || !answer.ok) throw new Error('The classroom server is not responding.');
      return JSON.parse(text);
    });
  }

  close() {
    this.computer.tabs.delete(this);
  }
}
