// A code editor: CodeMirror where a class's server provides it, and otherwise a text area with line numbers and indentation.
/// <reference path="./globals.d.ts" />
/* global make */
/* exported Editor */
'use strict';

class Editor {
  /**
   * @param {string} text
   * @param {() => void} onChange
   * @param {string} mode The language, as CodeMirror names it.
   */
  constructor(text, onChange, mode = 'text/x-c++src') {
    this.place = make('div', { className: 'editor' });
    this.indent = mode.endsWith('python') ? '    ' : '  ';
    this.plain = make('textarea', { value: text, spellcheck: false, wrap: 'off', autocapitalize: 'off', 'aria-label': 'Your code' });
    this.rich = Reflect.get(window, 'CodeMirror')?.(this.place, { value: text, mode, lineNumbers: true, inputStyle: 'contenteditable',
      extraKeys: { Tab: false, 'Shift-Tab': false }, screenReaderLabel: 'Your code' });
    if (this.rich) this.rich.on('change', onChange);
    else this.showPlain(onChange);
  }

  /** @param {() => void} onChange */
  showPlain(onChange) {
    const { plain } = this;
    const numbers = make('pre', { 'aria-hidden': 'true' });
    const count = () => { numbers.textContent = `${plain.value.split('\n').map((_, i) => i + 1).join('\n')}\n\n`; };
    plain.oninput = () => { count(); onChange(); };
    plain.onscroll = () => { numbers.scrollTop = plain.scrollTop; };
    let tabLeaves = false; // after Escape, so that the keyboard is not trapped
    plain.onkeydown = (event) => {
      if (event.key === 'Shift' || event.ctrlKey || event.metaKey || event.isComposing) return;
      const wasLeaving = tabLeaves;
      tabLeaves = event.key === 'Escape';
      if (event.key === 'Enter') this.breakLine();
      else if (event.key === 'Tab' && !wasLeaving) this.shiftLines(event.shiftKey);
      else if (!tabLeaves || wasLeaving) return;
      event.preventDefault();
    };
    this.place.append(numbers, plain);
    count();
  }

  get lineStart() {
    return this.plain.value.slice(0, this.plain.selectionStart).lastIndexOf('\n') + 1;
  }

  breakLine() {
    const line = this.plain.value.slice(this.lineStart, this.plain.selectionStart);
    // Unlike an assignment to `value`, this keeps the undo history.
    document.execCommand('insertText', false, `\n${line.match(/^[ \t]*/)?.[0]}${/[:{[(]\s*$/.test(line) ? this.indent : ''}`);
  }

  /** @param {boolean} isLeft */
  shiftLines(isLeft) {
    const { plain, lineStart, plain: { selectionStart, selectionEnd } } = this;
    if (!isLeft && selectionStart === selectionEnd) return void document.execCommand('insertText', false, this.indent);
    const lines = plain.value.slice(lineStart, selectionEnd);
    const shifted = isLeft ? lines.replace(new RegExp(`^ {1,${this.indent.length}}`, 'gm'), '') : lines.replace(/^(?=.)/gm, this.indent);
    if (shifted === lines) return undefined;
    plain.setSelectionRange(lineStart, selectionEnd);
    document.execCommand(shifted ? 'insertText' : 'delete', false, shifted);
    return selectionStart === selectionEnd ? undefined : plain.setSelectionRange(lineStart, lineStart + shifted.length);
  }

  /** @returns {string} */
  get text() {
    return this.rich ? this.rich.getValue() : this.plain.value;
  }

  /** Call this once the editor is visible, because CodeMirror measures its lines. */
  begin() {
    this.rich?.refresh();
  }
}
