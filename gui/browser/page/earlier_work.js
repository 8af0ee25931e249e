// Loads what releases up to 0.4.5 kept in the browser's one entry "orrery" into the work store.
/// <reference path="./globals.d.ts" />
/* global Core, Kept, kLanguages, kNoteWriter, WorkingCopy */
/* exported EarlierWork */
'use strict';

const EarlierWork = {
  /**
   * The writer's name comes from the value, so loading the same work twice adds nothing.
   * @param {Version['kind']} kind
   * @param {string} name
   * @param {unknown} value
   * @returns {Version}
   */
  version(kind, name, value, time = 0) {
    let hash = 0n;
    for (const byte of new TextEncoder().encode(JSON.stringify(value))) hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n + 1n);
    const writer = kind === 'note' ? kNoteWriter : `stored-${hash.toString(36)}`;
    return { kind, name, writer, clock: { [writer]: 1 }, time, value };
  },

  /** @param {WorkStore} work */
  load(work) {
    const { version } = EarlierWork;
    /** @type {(name: string) => [string, any][]} */
    const entries = (name) => Object.entries(Kept.get(name, {}));
    /** @type {(name: string, value: unknown) => Version[]} */
    const note = (name, value) => (value ? [version('note', name, value)] : []);
    const byName = {
      labs: entries('labs').map(([lab, text]) => version('record', lab, text)),
      run: Kept.get('run') ? [version('draft', 'run', { name: 'Your cluster', text: Kept.get('run') })] : [],
      program: entries('program').flatMap(([key, value]) => (key in kLanguages ? [version('program', key, value)] : note(key, value))),
      own_labs: Kept.get('own_labs') ? [version('lab', '', Kept.get('own_labs'))] : [],
      places: entries('places').flatMap(([key, place]) => note(`place ${key}`, place)),
      'program-points': entries('program-points').flatMap(([lab, points]) => note(`points ${lab}`, points)),
      last: note('last', Kept.get('last')?.name),
    };
    // One at a time, because the browser may have no room for a second copy of all.
    for (const [key, { name, text, time }] of entries('drafts')) {
      if (EarlierWork.move(work, [version('draft', key, { name, text }, time)])) Kept.set('drafts', { ...Kept.get('drafts'), [key]: undefined });
    }
    for (const [name, versions] of Object.entries(byName)) {
      if (EarlierWork.move(work, versions) && Kept.get(name)) Kept.set(name, null);
    }
  },

  /**
   * Returns whether the old entry may go.
   * @param {WorkStore} work
   * @param {Version[]} versions
   */
  move(work, versions) {
    for (const one of versions) work.add(one);
    return versions.every((one) => work.isSafe(work.versions.heirOf(one) ?? one));
  },

  /**
   * Loads what a class's page had not uploaded. It was kept under the student's link.
   * @param {WorkStore} work
   * @param {string} link
   */
  loadUnsent(work, link) {
    const { version } = EarlierWork;
    for (const [tab, entry] of Object.entries(Kept.get('unsent', {}))) {
      if (entry.link !== link) continue;
      const { record = {}, run, chapter, from, lines } = entry.work;
      const text = JSON.stringify(record);
      const labs = new Set(Object.keys(record).flatMap((key) => key.match(/^(.+) \d+ lines$/)?.[1] ?? []));
      const versions = [...labs].map((lab) => version('record', lab, text));
      if (run) versions.push(version('draft', `unsent-${tab}`, { name: 'Your cluster', text: run }));
      const before = from === 0 ? [] : work.current('draft', `chapter-${chapter}`)[0]?.value.lines?.slice(0, from);
      if (before && lines.length) versions.push(version('draft', `unsent-lines-${tab}`, { name: 'Your cluster', lines: [...before, ...lines] }, Date.now()));
      if (EarlierWork.move(work, versions)) Kept.set('unsent', { ...Kept.get('unsent'), [tab]: undefined });
    }
  },

  /**
   * A class kept a run as the requests that had made it. Playing them once gives its draft.
   * @param {WorkStore} work
   */
  async replayChapters(work) {
    for (const version of work.allOf('draft').filter(({ value }) => value.lines)) {
      const core = Core.ofPage();
      /** @type {(line: string | {ask: string}) => Promise<unknown>} */
      const play = (line) => (typeof line === 'string' ? core.ask('execute', { line }) : core.ask(line.ask, line));
      await Promise.allSettled(version.value.lines.map(play));
      /** @type {{runs: OpenRun[]}} */
      const { runs } = await core.ask('stand');
      const run = /** @type {OpenRun} */ (runs.find(({ current }) => current));
      const { text } = await core.ask('draft', { id: run.id });
      core.close();
      if (text && !run.lab) new WorkingCopy(work, 'draft', version.name, version).save({ name: version.value.name, text });
      else work.delete(version);
    }
  },
};
