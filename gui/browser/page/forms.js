// Renders the debugger's forms (Put, Watch, Compact, ...) from the core's descriptions in gui/scene/actions/forms.h.
// The core also turns the values into commands, which the form shows before it runs them.
/// <reference path="./globals.d.ts" />
/* global at, Console, make */
/* exported FormDialog */
'use strict';

/**
 * @typedef {{value: string, label: string, hint: string}} FormOption
 * @typedef {{name: string, label: string, kind: 'text' | 'number' | 'toggle' | 'one' | 'many', value: string,
 *   options: FormOption[], placeholder: string, hint: string, applies: boolean}} FormField
 * @typedef {{title: string, summary: string, submit: string, fields: FormField[], values: Record<string, string>,
 *   commands: string[], invalid: string}} FormAnswer
 */

const kInlineOptions = 9;

class FormDialog {
  /**
   * @param {RunApi} run
   * @param {() => void} afterCommand Called after the commands, so that their output can be shown.
   */
  constructor(run, afterCommand) {
    this.run = run;
    this.afterCommand = afterCommand;
    this.dialog = /** @type {HTMLDialogElement} */ (at('form'));
    this.id = '';
    /** @type {Record<string, string>} */
    this.values = {};
    /** @type {Map<string, HTMLElement>} */
    this.rows = new Map();
    this.preview = make('pre', { id: 'form-commands', role: 'status' });
    this.button = make('button', { type: 'submit', className: 'first' });
  }

  /**
   * @param {{recall?: boolean, remember?: boolean}} [memory]
   * @returns {Promise<FormAnswer | null>}
   */
  ask(memory = {}) {
    return this.run.wait(this.run.core.ask('form', { id: this.id, chosen: this.run.chosen, values: this.values, ...memory }));
  }

  /** @param {string} id */
  async open(id) {
    this.id = id;
    this.values = {};
    if (this.run.stand.step < this.run.stand.steps) {
      this.run.core.ask('scenario_action', { action: 'scenario form' });
      await this.run.act('stand');
    }
    const form = await this.ask({ recall: true });
    const startsBranch = id !== 'cluster' && this.run.stand.step < this.run.stand.steps;
    await this.present(form && startsBranch ? { ...form, summary: `${form.summary} You are at an earlier step, so this starts a branch.` } : form);
  }

  /**
   * Opens the form of the scenario's line that the user is changing.
   * @param {(action: string) => unknown} apply Gets the one action that ends the change.
   */
  async openLine(apply) {
    this.id = 'line';
    this.values = {};
    const form = await this.ask();
    if (!form) return;
    this.dialog.returnValue = '';
    this.dialog.addEventListener('close', () => apply(this.dialog.returnValue || 'scenario cancel'), { once: true });
    await this.present(form, make('button', { type: 'button', className: 'link', onclick: () => this.dialog.close('scenario text') }, 'Edit as text'));
  }

  /**
   * @param {FormAnswer | null} form
   * @param {...HTMLElement} buttons They precede Cancel.
   */
  async present(form, ...buttons) {
    if (!form) return;
    this.values = form.values;
    await Console.typingEnded();
    this.rows = new Map(form.fields.map((field) => [field.name, this.row({ ...field, value: form.values[field.name] ?? field.value })]));
    this.button.textContent = form.submit;
    const cancel = make('button', { type: 'button', onclick: () => this.dialog.close() }, 'Cancel');
    this.dialog.replaceChildren(make('form', { onsubmit: (/** @type {Event} */ event) => this.submit(event) },
      make('h2', { id: 'form-title' }, form.title), make('p', { className: 'label' }, form.summary), ...this.rows.values(),
      this.preview, make('footer', {}, ...buttons, cancel, this.button)));
    this.show(form);
    if (!this.dialog.open) this.dialog.showModal();
  }

  /** @param {FormAnswer} form */
  show({ fields, commands, invalid }) {
    for (const { name, kind, applies } of fields) {
      const row = this.rows.get(name);
      // A check box keeps its place, so that the buttons below it stay under the pointer.
      if (kind === 'toggle') row?.querySelector('input')?.toggleAttribute('disabled', !applies);
      else row?.toggleAttribute('hidden', !applies);
    }
    this.preview.textContent = invalid || commands.map((line) => `> ${line}`).join('\n');
    this.preview.className = invalid ? 'invalid' : '';
    this.button.disabled = Boolean(invalid);
  }

  /**
   * @param {string} name
   * @param {string} value
   */
  async set(name, value) {
    this.values[name] = value;
    const form = await this.ask();
    if (form) this.show(form);
  }

  /** @param {Event} event */
  async submit(event) {
    event.preventDefault();
    // A double click must not run the commands twice.
    if (this.button.disabled) return;
    this.button.disabled = true;
    // The preview may be a keystroke behind.
    const form = await this.ask({ remember: this.id !== 'line' });
    if (!form) return;
    this.show(form);
    if (form.invalid) return;
    this.dialog.close(`scenario fix 1 ${form.commands.join('\n')}`);
    if (this.id === 'line') return;
    await this.run.act('attempt', { lines: form.commands });
    this.afterCommand();
  }

  /** @param {FormField} field */
  row(field) {
    const { name, label, kind, value, placeholder, hint } = field;
    if (kind === 'many') return this.checkList(field);
    if (kind === 'toggle') {
      const box = make('input', { type: 'checkbox', name, checked: Boolean(value) });
      box.onchange = () => this.set(name, box.checked ? '1' : '');
      return make('label', { className: 'check', title: hint }, box, label);
    }
    const options = field.options.map((one) => make('option', { value: one.value, selected: one.value === value }, one.label));
    const control = kind === 'one' ? make('select', { name }, ...options) : make('input', { name, value, placeholder,
      type: kind === 'number' && value.length < 10 ? 'number' : 'text', min: 0, autocomplete: 'off', autocapitalize: 'off', spellcheck: false });
    control.oninput = () => this.set(name, control.value);
    return make('label', { title: hint }, make('span', {}, label), control);
  }

  /** @param {FormField} field */
  checkList({ name, label, value, options, placeholder, hint }) {
    const boxes = options.map((one) => make('input', { type: 'checkbox', name, value: one.value,
      checked: value.split(',').includes(one.value) }));
    const onchange = () => this.set(name, boxes.filter((box) => box.checked).map((box) => box.value).join(','));
    const labels = options.map((one, i) => make('label', { className: 'check', title: one.hint }, boxes[i], one.label));
    return make('fieldset', { onchange, title: hint }, make('legend', {}, placeholder ? `${label} (default: ${placeholder})` : label),
      make('div', { className: options.length > kInlineOptions ? 'long' : '' }, ...labels));
  }
}
