// Shows a run that is not the user's own work, such as the teacher's. It plays in a simulator of its own, from which nothing is
// stored. The user's simulator waits with all its runs until the visit ends.
/// <reference path="./globals.d.ts" />
/* global at, Notice */
/* exported Visit */
'use strict';

class Visit {
  /** @param {PageApi} page */
  constructor(page) {
    this.page = page;
    /** @type {{core: object, documents: ReturnType<Documents['setAside']>, stand: RunApi['stand'], layout: string, wasAtStart: boolean} | null} */
    this.own = null;
    /** Whose run it is, in a word. Empty unless a visit is going on. */
    this.host = '';
    /** For the caller, who says what the run is and how to get back. */
    this.notice = Notice.abovePage('visit-bar');
  }

  get isActive() {
    return this.own !== null;
  }

  /**
   * @param {string} host
   * @param {() => Promise<unknown>} play Sends the run's requests to the new simulator.
   * @param {object} [begin] What the simulator starts with, if that is not the usual module.
   */
  async begin(host, play, begin) {
    const { page, page: { run, run: { core }, documents } } = this;
    const [wasAtStart, layout] = [Boolean(at('run').hidden), page.host.layout?.name ?? 'overview'];
    page.showRun(true);
    await page.host.showLayout(layout, '');
    // The start page's figure would wait forever for an answer from the other simulator.
    await page.start.figure?.queue;
    if (!this.own) {
      await documents.drafts.keep();
      await core.idle();
    }
    this.own ??= { core: core.setAside(), documents: documents.setAside(), stand: run.stand, layout, wasAtStart };
    this.host = host;
    this.dropRun();
    core.restart(begin);
    await run.wait(play());
    await this.show();
  }

  /** Returns to the user's own runs. It shows nothing, because the caller goes on to another place. */
  leave() {
    const { own, page: { run, documents } } = this;
    if (!own) return;
    this.dropRun();
    run.core.takeBack(own.core);
    documents.takeBack(own.documents);
    run.stand = own.stand;
    Object.assign(this, { own: null, host: '' });
    this.notice.say('');
  }

  /** Returns to where the user was. */
  async end() {
    const { own, page } = this;
    if (!own) return;
    this.leave();
    await page.host.showLayout(own.layout, '');
    await (own.wasAtStart ? page.showStart() : this.show());
  }

  dropRun() {
    const { run, guide, documents, crank } = this.page;
    crank.pause();
    run.letGo(null);
    run.beginAnew();
    Object.assign(run, { chosen: null, pinned: 0, member: 1 });
    Object.assign(guide, { lab: null, runId: null });
    documents.forget();
  }

  async show() {
    const { guide } = this.page;
    if (!await guide.tell({ do: '' })) guide.show();
  }
}
