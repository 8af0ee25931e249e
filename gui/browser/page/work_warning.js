// Tells the user at once about work that is not stored, and offers it as files.
/// <reference path="./globals.d.ts" />
/* global Documents, Files, Notice, zipOf */
/* exported WorkWarning */
'use strict';

class WorkWarning {
  /** @param {WorkStore} work */
  constructor(work) {
    const notice = Notice.abovePage('work-bar');
    const show = () => notice.say(...WorkWarning.about(work));
    work.addEventListener('status', show);
    show();
    addEventListener('beforeunload', (event) => {
      if (work.unsafe.length) event.preventDefault();
    });
  }

  /**
   * @param {WorkStore} work
   * @returns {[words: string, ...buttons: NoticeButton[]]}
   */
  static about(work) {
    const { unsafe, uploadTrouble } = work;
    if (unsafe.length && !work.isUploading) {
      const advice = uploadTrouble ? `${uploadTrouble} Download your work, or keep this page open.` : 'Download it before you close this page.';
      return [`Your latest work is not saved, because this browser's storage is full or blocked. ${advice}`, ...unsafe.map(WorkWarning.download)];
    }
    const unsent = work.unsent.filter(({ kind, value }) => kind !== 'note' && value !== null);
    return uploadTrouble ? [`${uploadTrouble} Keep working: this browser keeps your work, and uploads it as soon as it can.`, ...unsent.map(WorkWarning.download)] : [''];
  }

  /**
   * @param {Version} version
   * @returns {NoticeButton}
   */
  static download({ kind, name, value }) {
    /** @type {(file: string, contents: () => BlobPart | Promise<BlobPart>) => NoticeButton} */
    const button = (file, contents) => [`Download ${file}`, async () => Files.save(file, await contents())];
    if (kind === 'record') return button(`${name}.json`, () => value);
    if (kind === 'draft') return button(`${Documents.stem(value.name)}.orrery`, () => value.text);
    if (kind === 'function') return button(value.file, () => value.code);
    return button(`${name || 'labs'}.zip`, () => zipOf(value));
  }
}
