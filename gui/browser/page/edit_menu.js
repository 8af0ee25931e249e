// The Edit menu and its keys: Undo, Redo, and the commands on Scenario's selected line, which the core lists.
/// <reference path="./globals.d.ts" />
/* global at */
/* exported EditMenu */
'use strict';

class EditMenu {
  /** @param {PageApi} page */
  constructor(page) {
    this.page = page;
    /** @type {{label: string, key: string, action: string, opens_field: boolean}[]} */
    this.lineCommands = [];
    page.run.core.ask('line_commands').then(({ rows }) => { this.lineCommands = rows; });
    at('edit-menu').onclick = () => page.menu.open('Edit', this.rows(), at('edit-menu'));
    document.addEventListener('keydown', (event) => this.hearKey(event), { capture: true });
  }

  /** @returns {MenuRow[]} */
  rows() {
    const { run, scenario } = this.page;
    const undo = { icon: 'restart', words: 'Undo', key: 'Ctrl+Z', act: () => run.act('undo') };
    if (!run.stand?.scenario.offered) return [undo];
    return [undo, { icon: '', words: 'Redo', key: 'Ctrl+Shift+Z', act: () => scenario.apply('redo') },
      ...this.lineCommands.map(({ label, key, action, opens_field: opensField }) => ({ icon: '', words: label, key, act: () => this.apply(action, opensField) }))];
  }

  /**
   * @param {string} action
   * @param {boolean} opensField
   */
  async apply(action, opensField) {
    const { host, scenario } = this.page;
    const panel = host.panels.get('scenario');
    if (!panel?.isVisible) await host.reveal('scenario');
    if (opensField) panel?.body.focus();
    await scenario.apply(action);
  }

  /** @param {KeyboardEvent} event Ctrl+Z is among the page's own keys. */
  hearKey(event) {
    if (at('run').hidden || event.altKey || document.querySelector('dialog[open]')) return;
    const key = event.key.length === 1 ? event.key.toUpperCase() : event.key.replace('Arrow', '');
    const name = `${event.ctrlKey || event.metaKey ? 'Ctrl+' : ''}${event.shiftKey ? 'Shift+' : ''}${key}`;
    const { target } = event;
    const hasText = (target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement) && (target !== at('line') || target.value !== '');
    const row = hasText ? null : this.rows().slice(1).find((one) => one.key === name);
    if (!row) return;
    event.preventDefault();
    event.stopPropagation();
    row.act?.();
  }
}
