// The column beside the code editor: a lab's programming task and, for a Raft program, the node protocol.
/// <reference path="./globals.d.ts" />
/* global at, LabText, make, openSheet */
/* exported TaskText */
'use strict';

class TaskText {
  /** @param {CoreApi} core */
  constructor(core) {
    this.core = core;
    this.links = make('div', { className: 'row' });
    this.body = make('div', { id: 'task-text', tabIndex: 0, role: 'group', 'aria-label': 'Instructions' });
  }

  /**
   * @param {string} folder The lab's.
   * @param {boolean} hasProtocol
   */
  async load(folder, hasProtocol) {
    const task = this.link('Task', await this.sections(`${folder}/lab.md`, /^## Programming task/));
    const protocol = hasProtocol ? [this.link('Node protocol', await this.sections('docs/reference/node-protocol.md', /^## (Events|Effects|Requirements|Errors)\n/))] : [];
    this.links.replaceChildren(task, ...protocol);
    this.links.hidden = !hasProtocol;
    task.click();
  }

  /**
   * Returns the whole file if no heading matches, as in a teacher's own lab.
   * @param {string} path
   * @param {RegExp} heading
   */
  async sections(path, heading) {
    /** @type {{text: string}} */
    const { text } = await this.core.ask('file', { path });
    return text.split(/^(?=## )/m).filter((one) => heading.test(one)).join('') || text;
  }

  /**
   * @param {string} label
   * @param {string} markdown
   */
  link(label, markdown) {
    const button = make('button', { type: 'button' }, label);
    button.onclick = () => {
      for (const one of this.links.children) one.setAttribute('aria-pressed', String(one === button));
      this.body.replaceChildren(...LabText.page(markdown));
      this.body.scrollTop = 0;
    };
    return button;
  }

  /**
   * Fills the window with this text and, beside it, the editor and its controls.
   * @param {string} title
   * @param {...(Node | string)} work
   */
  openBeside(title, ...work) {
    const workspace = make('div', { className: 'workspace' }, make('div', {}, this.links, this.body), make('div', {}, ...work));
    openSheet(title, workspace);
    at('sheet').className = 'with-editor';
    return workspace;
  }
}
