// Downloads and reopens the one file that a student hands in for a lab: the lab record, or a zip archive of the record and the
// student's code. `orrery lab --hand-in` writes the same file.
/// <reference path="./globals.d.ts" />
/* global Files, kRaftLabs, make, unzipped, Versions, WorkingCopy, zipOf */
/* exported Submission */
'use strict';

const kLargestSubmission = 16_000_000; // bytes
/** @type {Record<string, string>} */
const kLanguageOfExtension = { py: 'python', js: 'javascript', go: 'go', rs: 'rust', java: 'java', cc: 'cpp', cpp: 'cpp' };

/** @typedef {{name: string, number: number}} LabName */

class Submission {
  /** @param {PageApi} page */
  constructor(page) {
    this.page = page;
  }

  /**
   * The file that students write in the lab, such as "vote.cc". Empty if it has none.
   * @param {LabName} lab
   */
  async functionOf({ name, number }) {
    const { files } = await this.page.run.core.ask('files', { folder: `labs/${String(number).padStart(2, '0')}-${name}/hand-out` });
    return Object.keys(files).find((one) => /^\w+\.cc$/.test(one)) ?? '';
  }

  /**
   * The student's code for the lab, by file name. Null if they have none.
   * @param {LabName} lab
   * @returns {Record<string, string> | null}
   */
  codeOf({ name, number }) {
    const { work, program } = this.page;
    if (number >= kRaftLabs.first && number <= kRaftLabs.last) return program?.store.versions.copy?.value ?? work.allOf('program')[0]?.value ?? null;
    const written = work.current('function', name)[0]?.value;
    return written ? { [written.file]: written.code } : null;
  }

  /**
   * @param {LabName} lab
   * @param {Record<string, string> | null} [code]
   */
  async download(lab, code = this.codeOf(lab)) {
    const { name } = lab;
    const record = await this.page.records.add(name, '');
    if (code) Files.save(`${name}.zip`, zipOf({ ...code, ...record ? { [`${name}.json`]: record } : {} }));
    else if (record) Files.save(`${name}.json`, record);
    else this.page.run.complain('There is nothing to hand in yet: answer a question, or do a task.');
  }

  /**
   * Says which file to hand in, and offers it.
   * @param {LabName} lab
   * @param {() => unknown} download
   */
  async offer(lab, download) {
    const file = await this.functionOf(lab);
    const words = make('p', { id: 'hand-in', role: 'status' });
    const describe = () => {
      const code = this.codeOf(lab);
      const missing = file ? ` If you have written ${file}, add it first.` : '';
      words.textContent = code ? `To hand in this lab, download ${lab.name}.zip and submit it. It has your answers and ${file ? `your ${file}` : 'your program'}.`
        : `To hand in this lab, download ${lab.name}.json and submit it. It has your answers.${missing}`;
    };
    /** @param {File} chosen */
    const add = async (chosen) => {
      const code = await this.page.run.wait(Files.read(chosen));
      if (code !== null) new WorkingCopy(this.page.work, 'function', lab.name).save({ file, code });
      describe();
    };
    describe();
    const chooser = make('input', { type: 'file', hidden: true, onchange: () => chooser.files?.[0] && add(chooser.files[0]) });
    return [words, make('div', { className: 'row' }, make('button', { type: 'button', className: 'first', onclick: download }, 'Download submission'),
      ...file ? [make('button', { type: 'button', onclick: () => chooser.click() }, `Add your ${file}`), chooser] : [])];
  }

  /**
   * Returns the text files at the top of an archive, and apart from them the lab record.
   * @param {File} zip
   */
  static async read(zip) {
    const blobs = await unzipped(zip, /^[^/]+$/, kLargestSubmission);
    /** @type {Record<string, string>} */
    const code = {};
    let record = '';
    for (const [name, blob] of blobs) {
      const text = await Files.read(new File([blob], name)).catch(() => '\0');
      if (name.endsWith('.json') && /"\S+ \d+ tried":/.test(text)) record = text;
      else if (!text.includes('\0')) code[name] = text;
    }
    return { code, record };
  }

  /**
   * Adds an archive's work to the student's, and opens its lab. Resolves to false if it is no submission.
   * @param {File} zip
   */
  async open(zip) {
    const { page, page: { run } } = this;
    /** @type {{code: Record<string, string>, record: string}} */
    const { code, record } = await Submission.read(zip).catch(() => ({ code: {}, record: '' }));
    const hasWork = record || Object.keys(code).some((name) => name === 'start' || name.endsWith('.cc'));
    if (!hasWork || 'scenario.crank' in code) return false;
    /** @type {{labs: LabName[]}} */
    const { labs } = await run.core.ask('labs');
    const name = record.match(/"(\S+) \d+ tried":/)?.[1] ?? zip.name;
    const lab = labs.find((one) => one.name === name) ?? labs.find((one) => name.startsWith(one.name))
      ?? labs.find(({ number }) => 'start' in code && number === kRaftLabs.first);
    if (!lab) return false;
    const other = record ? await run.wait(page.records.addFile(record)) : '';
    if (other === null) return true;
    if (!other) this.addCode(lab.name, code, await this.functionOf(lab));
    await (record ? page.openRecord(lab, record) : page.beginLab(lab));
    return true;
  }

  /**
   * The code becomes a version beside the student's own, so an older file replaces nothing.
   * @param {string} lab
   * @param {Record<string, string>} code
   * @param {string} file The lab's function.
   */
  addCode(lab, code, file) {
    const { work } = this.page;
    /** @type {(kind: Version['kind'], name: string, value: object) => void} */
    const add = (kind, name, value) => {
      const isThere = work.current(kind, name).some((one) => JSON.stringify(one.value) === JSON.stringify(value));
      if (!isThere) work.add(Versions.successor({ kind, name, writer: Versions.newId(), value }, []));
    };
    if (file in code) add('function', lab, { file, code: code[file] });
    const language = Object.keys(code).map((name) => kLanguageOfExtension[name.split('.').at(-1) ?? '']).find(Boolean);
    if (!('start' in code) || !language) return;
    add('program', language, code);
    work.note('language', language);
  }
}
