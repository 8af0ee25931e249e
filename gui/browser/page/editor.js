// The code editor, which is CodeMirror. The library is loaded when the first editor opens.
/// <reference path="./globals.d.ts" />
/* global at, make */
/* exported Editor */
'use strict';

/** @type {Record<string, string>} CodeMirror's names of languages, by file extension. */
const kEditorModes = { py: 'python', js: 'javascript', cjs: 'javascript', go: 'go', rs: 'rust', java: 'text/x-java', cc: 'text/x-c++src',
  cpp: 'text/x-c++src', h: 'text/x-c++src' };

class Editor {
  /** @param {CoreApi} core The single-file page has the library among its compressed texts. */
  static async load(core) {
    if ('CodeMirror' in window) return;
    const path = 'codemirror.js';
    const src = at('core-code') ? URL.createObjectURL(new Blob([(await core.ask('file', { path })).text], { type: 'text/javascript' })) : path;
    await new Promise((onload, reject) => {
      const onerror = () => reject(new Error(`The editor (${path}) could not be loaded. Check your connection and try again.`));
      document.head.append(make('script', { src, onload, onerror }));
    });
  }

  /**
   * @param {string} file Its extension selects the syntax colors.
   * @param {string} text
   * @param {() => void} onChange
   */
  constructor(file, text, onChange) {
    const mode = kEditorModes[file.split('.').at(-1) ?? ''] ?? 'null';
    this.place = make('div', { className: 'editor' });
    this.isReplacing = false;
    const indent = () => this.view.execCommand(this.view.somethingSelected() ? 'indentMore' : 'insertSoftTab');
    const width = ['javascript', 'text/x-c++src'].includes(mode) ? 2 : 4;
    /** @type {any} */
    this.view = Reflect.get(window, 'CodeMirror')(this.place, { value: text, mode, theme: 'orrery', lineNumbers: true, lineWrapping: true,
      indentUnit: width, tabSize: width, screenReaderLabel: 'Your code', extraKeys: { Tab: indent, 'Shift-Tab': 'indentLess' } });
    this.view.on('change', () => this.isReplacing || onChange());
    this.letTabLeaveAfterEscape();
  }

  /** Tab indents, which would trap the keyboard. A second Escape closes the dialog. */
  letTabLeaveAfterEscape() {
    let isAfterEscape = false;
    this.place.addEventListener('keydown', (event) => {
      if (event.key === 'Shift') return;
      if (isAfterEscape && ['Tab', 'Escape'].includes(event.key)) event.stopPropagation();
      else if (event.key === 'Escape') event.preventDefault();
      isAfterEscape = event.key === 'Escape';
    }, true);
  }

  /** @returns {string} */
  get text() {
    return this.view.getValue();
  }

  /** @param {string} text Replaces the code, and leaves the cursor and the scroll position where they are. */
  set text(text) {
    const [cursor, { top }] = [this.view.getCursor(), this.view.getScrollInfo()];
    this.isReplacing = true;
    this.view.setValue(text);
    this.isReplacing = false;
    // Undo would bring the other version back as an edit of this one.
    this.view.clearHistory();
    this.view.setCursor(cursor);
    this.view.scrollTo(0, top);
  }

  /** Call this once the editor is visible, because CodeMirror measures its lines. */
  begin() {
    this.view.refresh();
    new ResizeObserver(() => this.place.offsetParent && this.view.refresh()).observe(this.place);
  }
}
