// Moves the prompt between the bottom of the page and the last row of Scenario. There it lies over the panel and is no
// child of it, because the panels' elements move when the layout changes, which would take the caret away.
/// <reference path="./globals.d.ts" />
/* global at */
/* exported PromptPlace */
'use strict';

class PromptPlace {
  /**
   * @param {RunApi} run
   * @param {HTMLElement} scenario The panel's body.
   */
  constructor(run, scenario) {
    this.run = run;
    this.scenario = scenario;
    // In the next frame, because each of the two changes the size that the other observes.
    new ResizeObserver(() => requestAnimationFrame(() => this.place())).observe(scenario);
    new ResizeObserver(() => requestAnimationFrame(() => scenario.style.setProperty('--prompt-height', `${at('command').offsetHeight - 1}px`))).observe(at('command'));
    for (const event of ['stand', 'view', 'fit']) run.addEventListener(event, () => this.showHint());
    run.addEventListener('view', () => this.place());
  }

  get isInScenario() {
    return at('run').classList.contains('in-scenario');
  }

  showHint() {
    const isNarrow = document.documentElement.classList.contains('narrow');
    const usual = isNarrow ? 'put hello world' : 'put hello world, or help; Tab completes';
    const hint = this.isInScenario ? this.run.stand?.scenario.hint ?? usual : usual;
    if (at('line').getAttribute('placeholder') !== hint) at('line').setAttribute('placeholder', hint);
  }

  /** Where the panels share one stack, the bottom of the page is already below Scenario. */
  place() {
    const isIn = this.scenario.clientWidth > 0 && document.documentElement.classList.contains('wide');
    at('run').classList.toggle('in-scenario', isIn);
    const { style } = at('command');
    style.cssText = '';
    this.showHint();
    if (!isIn || !this.scenario.parentElement) return;
    const [card, ground] = [this.scenario.parentElement, at('run')].map((one) => one.getBoundingClientRect());
    Object.assign(style, { left: `${card.left - ground.left + 1}px`, width: `${card.width - 2}px`, bottom: `${ground.bottom - card.bottom + 1}px` });
  }
}
