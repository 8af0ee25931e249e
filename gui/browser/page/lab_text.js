// Shows a lab's text to a student in a browser, who has no shell. What needs one is folded away at the end of its section.
/// <reference path="./globals.d.ts" />
/* global make, Words */
/* exported LabText */
'use strict';

const LabText = {
  /** @type {(block: string) => boolean} */
  isShellCommand: (block) => /^(?: {4}|```.*\n)(?:\S*orrery\b|\.\/labs\/|cp |python3 )/.test(block),

  /** @type {(passage: string) => boolean} */
  namesShellCommand: (passage) => /`(?:orrery[ -]|python3 |--see\b)/.test(passage),

  /**
   * Returns the blocks of Markdown that need no shell, and those that do.
   * @param {string} section
   * @returns {[string[], string[]]}
   */
  divide(section) {
    const blocks = section.replaceAll('\r\n', '\n').trim().match(/```.*\n[^]*?\n```|(?:.+\n?)+/g) ?? [];
    /** @type {[string[], string[]]} */
    const [here, inShell] = [[], []];
    for (const [i, block] of blocks.map((one) => one.trimEnd()).entries()) {
      const introduces = block.endsWith(':') && LabText.isShellCommand(blocks[i + 1] ?? '');
      const items = /^(\d+\.|-) /.test(block) ? block.split(/\n(?=(?:\d+\.|-) )/) : [block];
      /** @type {(item: string) => boolean} */
      const needsShell = (item) => introduces || LabText.isShellCommand(item) || LabText.namesShellCommand(item);
      here.push(items.filter((one) => !needsShell(one)).join('\n'));
      inShell.push(items.filter(needsShell).join('\n'));
    }
    return [here.filter(Boolean), inShell.filter(Boolean)];
  },

  /**
   * @param {string} markdown
   * @returns {HTMLElement[]}
   */
  page(markdown) {
    return markdown.split(/^(?=## )/m).flatMap((section) => {
      const [here, inShell] = LabText.divide(section);
      const folded = inShell.length ? [make('details', {}, make('summary', {}, 'If you have Orrery installed'), ...Words.page(inShell.join('\n\n')))] : [];
      return [...Words.page(here.join('\n\n')), ...folded];
    });
  },
};
