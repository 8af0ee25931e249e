// The Scenario panel and "What could go wrong?". The core keeps their state and draws them (gui/session/scenario_panels.h).
// This class passes actions on, lets the core work between repaints, and shows the panels that it asks for.
/// <reference path="./globals.d.ts" />
/* global at, Console, PicturePanel, Why */
/* exported Scenario */
'use strict';

const kShowSourceAction = 'outcomes source ';

class Scenario {
  /**
   * @param {PageApi} page
   * @param {Record<string, string>} help
   */
  constructor(page, help) {
    const { run, host } = page;
    this.page = page;
    this.panels = [['scenario', 'Scenario'], ['outcomes', 'What could go wrong?']].map(([name, title]) => {
      const panel = host.add(new PicturePanel({ name, title, help: help[name], of_one: false }, page));
      panel.onClose = () => this.apply(`${name} close`);
      return panel;
    });
    this.isAdvancing = false;
    this.isApplying = false;
    /** @type {number | null} The run in which the user has last deleted a line. */
    this.editedRun = null;
    /** Of the moves of a drag that arrive during an action, only the last one matters. */
    this.nextMove = '';
    run.addEventListener('stand', () => this.follow(run.stand.scenario));
    run.addEventListener('layout', () => !page.isOpening && this.showsMap && this.apply('outcomes close'));
    at('outcomes').onclick = () => this.toggleMap();
    this.panels[0].body.addEventListener('contextmenu', (event) => this.offerMarkActions(event));
  }

  /** @param {MouseEvent} event */
  offerMarkActions(event) {
    const row = /** @type {HTMLElement & {item?: {name: string, view_action?: string}}} */ (event.target);
    // The browser's own menu cannot wait for the core to say whether this is a mark.
    if (!/^\d+[a-z]+\. mark\b/i.test(row.item?.name ?? '')) return undefined;
    event.preventDefault();
    return this.page.marks.showMenu('Mark', { command: row.item?.view_action }, row);
  }

  get showsMap() {
    return Boolean(this.page.run.stand?.scenario.featured.length);
  }

  async toggleMap() {
    const [, map] = this.panels;
    // The console's output would take the room of the map's rows.
    if (!map.isVisible) at('hide-said').click();
    await this.apply(map.isVisible ? 'outcomes close' : 'outcomes open');
    Console.offerFocus(map.isVisible ? map.body : at('outcomes'));
  }

  /** @param {string} action A view action that starts with "scenario" or "outcomes", or escape or redo. */
  async apply(action) {
    const { run } = this.page;
    if (action.startsWith(kShowSourceAction)) return this.showSource(action.slice(kShowSourceAction.length));
    if (action.startsWith('scenario follow ')) await this.page.toolbar.switchTo('source');
    this.nextMove = this.isApplying && / drag .*over/.test(action) ? action : '';
    if (this.nextMove) return undefined;
    this.isApplying = true;
    if (action.startsWith('scenario delete')) this.editedRun = this.page.documents.current.id;
    /** @type {{script?: string, has_form: boolean} | null} */
    const answer = await run.wait(run.core.ask('scenario_action', { action }));
    if (answer?.script) await Why.copy(answer.script, 'Copy the scenario');
    await run.act('stand');
    if (/^(scenario why|outcomes (open|subject|ask))/.test(action)) await this.page.host.revealAnswer();
    this.isApplying = false;
    if (answer?.has_form && !document.querySelector('dialog[open]')) await this.showLineForm();
    if (this.nextMove) await this.apply(this.nextMove);
    return undefined;
  }

  showLineForm() {
    return this.page.toolbar.forms.openLine((last) => {
      // A line's text field does not take the focus from the prompt, to which the dialog may have returned it.
      this.panels[0].body.focus();
      return this.apply(last);
    });
  }

  /** @param {string} pasted Lines that the prompt has refused, which the panel shows with their errors. */
  markRefused(pasted) {
    this.panels[0].body.focus();
    return this.apply(`scenario draft ${pasted}`);
  }

  /** @param {string} place FILE:LINE */
  async showSource(place) {
    await this.page.toolbar.switchTo('source');
    const source = this.page.host.panels.get('source');
    if (source instanceof PicturePanel) await source.draw(`open ${place}`);
  }

  /** @param {ScenarioState} state */
  follow({ offered, working }) {
    const isPressed = String(this.showsMap && !this.page.run.stand?.why.open);
    at('outcomes').toggleAttribute('hidden', !offered);
    if (at('outcomes').ariaPressed !== isPressed) at('outcomes').ariaPressed = isPressed;
    if (working && !this.isAdvancing) this.advance();
  }

  /** Each slice is a request of its own, so that the user's requests are answered in between. */
  async advance() {
    const { run } = this.page;
    this.isAdvancing = true;
    for (let isWorking = true; isWorking;) {
      const before = run.stand;
      // The page must not look busy while the map fills in.
      const asked = run.core.ask('scenario_action', { action: 'advance' });
      /** @type {ScenarioState | null} */
      const state = await (this.showsMap ? Promise.race([asked, run.stopped]).catch(() => null) : run.wait(asked));
      await Promise.all(this.panels.filter(({ isVisible }) => isVisible).map((panel) => panel.draw()));
      if (state && run.stand === before && String(state.featured) !== String(before.scenario.featured)) await run.act('stand');
      isWorking = Boolean(state && (state.working || (run.stand !== before && run.stand.scenario.working)));
    }
    this.isAdvancing = false;
  }
}
