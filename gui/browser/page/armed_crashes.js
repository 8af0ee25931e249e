// Says which crashes wait for their failpoint, and offers to bring the member there or to cancel (gui/session/armed_crash_offers.h).
/// <reference path="./globals.d.ts" />
/* global at, Icons, make */
/* exported ArmedCrashes */
'use strict';

class ArmedCrashes {
  /** @param {RunApi} run */
  constructor(run) {
    this.run = run;
    this.shown = '[]';
    run.addEventListener('stand', () => this.show(run.stand.armed));
  }

  /** @param {ArmedCrash[]} all */
  show(all) {
    if (this.shown === JSON.stringify(all)) return;
    this.shown = JSON.stringify(all);
    at('armed').hidden = !all.length;
    at('armed').replaceChildren(...all.flatMap(({ words, tooltip, run_to_crash: runToCrash, send_put: sendPut, cancel }) => [
      this.button([runToCrash], { title: tooltip }, Icons.make('bolt') ?? '', words),
      sendPut.length ? this.button(sendPut, { className: 'link' }, 'Send a put') : '',
      this.button([cancel], { className: 'link' }, 'Cancel')]));
  }

  /**
   * @param {string[]} lines
   * @param {Record<string, string>} look
   * @param {...(Node | string)} content
   */
  button(lines, look, ...content) {
    return make('button', { type: 'button', ...look, onclick: () => this.run.act('attempt', { lines }) }, ...content);
  }
}
