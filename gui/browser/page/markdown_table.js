// Renders a Markdown table from a lab's text as an HTML table.
/// <reference path="./globals.d.ts" />
/* global make */
/* exported markdownTable */
'use strict';

/**
 * @param {string} block The header line, the line of dashes, and the rows.
 * @param {(text: string) => (string | Node)[]} inline Renders the text of one cell.
 */
function markdownTable(block, inline) {
  const [head, , ...rows] = block.trim().split('\n').map((line) => line.trim().replace(/^\||\|$/g, '').split(/(?<!\\)\|/)
    .map((cell) => inline(cell.trim().replaceAll('\\|', '|'))));
  const header = make('tr', {}, ...head.map((cell) => (cell.length ? make('th', { scope: 'col' }, ...cell) : make('td'))));
  const body = rows.map((row) => make('tr', {}, ...row.map((cell) => make('td', {}, ...cell))));
  // A table that is wider than a phone scrolls by itself, and must be focusable to scroll by keyboard.
  return make('div', { className: 'table', tabIndex: 0 }, make('table', {}, make('thead', {}, header), make('tbody', {}, ...body)));
}
