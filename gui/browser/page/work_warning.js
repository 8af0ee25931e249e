// Tells the user at once about work that is not stored, and offers it as files. Asks the browser not to evict what is stored.
/// <reference path="./globals.d.ts" />
/* global Documents, Files, Notice, WorkStore, zipOf */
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
    this.work = work;
    this.isPersistent = false;
    /** @type {Promise<unknown> | null} */
    this.request = null;
    // Firefox asks the user, so the request waits until there is something to keep.
    work.addEventListener('saved', () => work.versions.all.some(WorkStore.isWork) && this.persist());
    navigator.storage?.persisted?.().then((isSo) => { this.isPersistent ||= isSo; }, () => {});
  }

  persist() {
    // A class server keeps the work instead.
    if (document.body.dataset.class) return;
    this.request ??= navigator.storage?.persist?.().then((isSo) => { this.isPersistent ||= isSo; }, () => {});
  }

  /** Empty unless the browser may delete work that is nowhere else. */
  get evictionNote() {
    if (this.isPersistent || document.body.dataset.class || !this.work.versions.all.some(WorkStore.isWork)) return '';
    return 'Your work is stored only in this browser, which has not promised to keep it. Safari deletes it after a week without a visit. Download what you need.';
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
    const unsent = work.unsent.filter(WorkStore.isWork);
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
