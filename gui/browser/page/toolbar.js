// The menus, the buttons for requests and faults, and the layout switcher. crank.js has the buttons that step.
/// <reference path="./globals.d.ts" />
/* global at, Files, FormDialog, make, PicturePanel, Sharing, showHelp */
/* exported Toolbar */
'use strict';

/** @type {(icon: string, words: string, act: () => unknown, key?: string) => MenuRow} */
const menuRow = (icon, words, act, key = '') => ({ icon, words, act, key });

class Toolbar {
  /**
   * @param {PageApi} page
   * @param {{layouts: {name: string, title: string, in_switcher: boolean}[], requests: {form: string, label: string}[]}} look
   */
  constructor(page, { layouts, requests }) {
    this.page = page;
    this.layouts = layouts;
    this.forms = new FormDialog(page.run, () => page.console.revealOutput());
    for (const button of at('actions').querySelectorAll('button')) button.onclick = () => this.openForm(button.dataset.form ?? '');
    at('request').onclick = () => page.menu.open('Request', requests.map(({ form, label }) => menuRow('', label, () => this.openForm(form))), at('request'));
    at('repair').onclick = () => page.menu.open('Repair', [menuRow('restart', 'Restart a member…', () => this.openForm('restart')),
      menuRow('hand', 'Heal all partitions', () => page.run.execute('heal'))], at('repair'));
    at('file-menu').onclick = () => page.menu.open('File', this.fileRows(), at('file-menu'));
    at('view-menu').onclick = async () => page.menu.open('View', await this.viewRows(), at('view-menu'));
    at('help').onclick = () => showHelp(page);
    at('layouts').append(...layouts.map(({ name, title, in_switcher: isListed }) => make('button',
      { type: 'button', id: `to-${name}`, className: isListed ? '' : 'unlisted', onclick: () => this.press(name) }, title)));
    page.run.addEventListener('layout', () => {
      for (const { name } of layouts) at(`to-${name}`).setAttribute('aria-pressed', String(name === page.host.layout?.name));
    });
  }

  /**
   * A phone has room only for the current layout's button, which lists the others.
   * @param {string} name
   */
  press(name) {
    if (!document.documentElement.classList.contains('narrow')) return this.switchTo(name);
    return this.page.menu.open('Layout', this.layoutRows(), at('layouts'));
  }

  /** @param {string} name */
  async switchTo(name) {
    // The code needs the room that an earlier command's output takes.
    if (name === 'source') at('hide-said').click();
    await this.page.host.showLayout(name);
    await this.page.crank.followLayout();
  }

  /** @param {string} id */
  openForm(id) {
    return this.forms.open(id);
  }

  fileRows() {
    const { page, page: { documents, router } } = this;
    const always = [menuRow('forward', 'Explore a cluster', () => page.beginFree()), menuRow('plus', 'Empty cluster', () => page.beginFree(true)),
      menuRow('people', 'New cluster with options…', async () => (!at('run').hidden || await page.beginFree(true)) && this.openForm('cluster')),
      menuRow('folder', 'Open a run or a script…', () => page.open(), 'Ctrl+O'),
      ...page.program ? [menuRow('logs', 'Your Raft program', () => page.program?.open())] : []];
    if (at('run').hidden) return always;
    return [menuRow('window', 'Start page', () => page.showStart()), ...always,
      ...documents.current.lab ? [] : [menuRow('', 'Rename the run…', () => documents.showRenameForm())],
      menuRow('disk', 'Save the run', () => documents.save(), 'Ctrl+S'), menuRow('logs', 'Save as script', () => documents.saveScript()),
      { icon: 'copy', words: 'Save a picture', more: this.pictureRows() }, ...router ? [menuRow('arrow', 'Share a link', () => router.showLink())] : [],
      menuRow('cross', 'Close the run', () => documents.close())];
  }

  pictureRows() {
    return this.page.host.optional.flatMap((panel) => (panel instanceof PicturePanel && panel.isVisible
      ? [menuRow('', panel.title, () => this.savePicture(panel))] : []));
  }

  /** @param {PicturePanel} panel */
  savePicture({ name, body, picture: shown }) {
    const { run, painter } = this.page;
    const question = { view: name, width: body.clientWidth, height: body.clientHeight, percent: painter.percent, pinned: run.pinned, at_rest: true };
    /** @type {(answer: {picture?: Picture}) => Promise<void>} */
    const deliver = async ({ picture }) => Files.savePicture(`${name}-${run.stand.step}.png`, painter, picture ?? shown);
    return new Sharing(run, 'Save a picture', 'shared_picture', question).send(deliver);
  }

  layoutRows() {
    return this.layouts.map(({ name, title }) => menuRow(name === this.page.host.layout?.name ? 'check' : '', title, () => this.switchTo(name)));
  }

  async panelRows() {
    const { host, run } = this.page;
    /** @type {{groups: {title: string, panels: string[]}[]} | null} */
    const menu = await run.wait(run.core.ask('panel_menu', { panels: host.optional.map(({ name }) => name) }));
    return (menu?.groups ?? []).map((group) => ({ words: group.title, more: group.panels.flatMap((name) => host.panels.get(name) ?? [])
      .map(({ name, title, isVisible }) => menuRow(isVisible ? 'check' : '', title, () => host.reveal(name))) }));
  }

  async viewRows() {
    const { look, host } = this.page;
    const panels = await this.panelRows();
    const inRun = [{ icon: 'window', words: 'Layout', more: this.layoutRows() }, { icon: 'panels', words: 'Show a panel', more: panels }];
    const isOne = host.wantsLargeView;
    const hasChoice = document.documentElement.classList.contains('wide') && !host.side.has('lab') && !host.layout?.has_program;
    const toggle = () => host.showOneLargeView(!isOne).then(() => this.page.crank.followLayout());
    const large = hasChoice ? [menuRow(isOne ? 'check' : '', 'One large view in Debugger', toggle)] : [];
    return [...at('run').hidden ? [] : [...inRun, ...large], menuRow('eye', look.mode === 'dark' ? 'Light' : 'Dark', () => look.turn()),
      menuRow('plus', 'Larger text', () => look.resize(1)), menuRow('minus', 'Smaller text', () => look.resize(-1))];
  }
}
