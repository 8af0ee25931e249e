// The panels of the Source workspace. The core keeps their shared state (gui/scene/source/source_workspace.h), so a view
// action on one of them may change all four, and may come back with a console command to run.
/// <reference path="./globals.d.ts" />
/* global at, PicturePanel */
/* exported SourcePanels */
'use strict';

const kSourcePanels = [['step-functions', 'This step'], ['source', 'Source'], ['safety-rules', 'Safety rules'],
  ['counterexample', 'Without this rule']];

class SourcePicture extends PicturePanel {
  /**
   * @param {string} name
   * @param {string} title
   * @param {SourcePanels} owner
   */
  constructor(name, title, owner) {
    super(name, title, owner.run, () => null);
    this.owner = owner;
    this.element.classList.add('of-source');
  }

  draw(viewAction = '') {
    return viewAction ? this.owner.apply(this.name, viewAction) : super.draw();
  }
}

class SourcePanels {
  /** @param {RunApi} run */
  constructor(run) {
    this.run = run;
    this.panels = kSourcePanels.map(([name, title]) => new SourcePicture(name, title, this));
    this.timer = 0;
  }

  /** @param {string} name */
  has(name) {
    return this.panels.some((panel) => panel.name === name);
  }

  /**
   * @param {string} panel
   * @param {string} action
   */
  async apply(panel, action) {
    /** @type {{command: string, tick_after: number} | null} */
    const answer = await this.run.wait(this.run.core.ask('source_action', { panel, action }));
    if (!answer) return;
    // A command redraws every panel when it ends.
    await (answer.command ? this.run.execute(answer.command) : Promise.all(this.panels.map((one) => one.draw())));
    if (!answer.tick_after || this.timer) return;
    this.timer = setTimeout(() => {
      this.timer = 0;
      this.apply('counterexample', at('debugger').offsetParent ? 'tick' : 'pause');
    }, answer.tick_after);
  }

  /** Points the link beside the step's sentence at its code. */
  async showLink() {
    /** @type {{text: string, tooltip: string} | null} */
    const link = await this.run.wait(this.run.core.ask('source_link'));
    Object.assign(at('source-link'), { textContent: link?.text ?? '', title: link?.tooltip ?? '', hidden: !link?.text });
  }
}
