// Texts of labs as elements: paragraphs, headings, lists, tables and code. Whatever else is in them stays text.
//   used by: guide.js    uses: dom.js
'use strict';

const Words = {
  // `code` between backticks and *stress*; `onCode(line)`: a command is touched.
  line(text, onCode = null) {
    return text.split(/(`[^`]+`|\*[^*\s][^*]*\*|\[[^\]]+\]\([^)]+\))/).filter(Boolean).map((part) => {
      if (/^\*.+\*$/.test(part)) return make('em', {}, part.slice(1, -1));
      const link = part.match(/^\[([^\]]+)\]\(([^)]+)\)$/);
      if (link) return link[1];
      if (!/^`.+`$/.test(part)) return part;
      const code = part.slice(1, -1);
      if (!onCode) return make('code', {}, code);
      return make('button', { type: 'button', className: 'code', title: 'Copy to the command line', onclick: () => onCode(code) }, code);
    });
  },

  paragraphs(text, onCode = null) {
    return text.split('\n\n').filter(Boolean).map((one) => (/^\|.*\n\|/.test(one) ? markdownTable(one, Words.line)
      : make('p', {}, ...Words.line(one, onCode))));
  },

  // A page as it stands in the repository.
  page(text) {
    return text.replaceAll('\r\n', '\n').split(/\n{2,}/).filter((block) => block.trim()).map((block) => {
      const head = block.match(/^(#+) (.*)$/s);
      if (head) return make(`h${Math.min(head[1].length + 1, 4)}`, {}, ...Words.line(head[2]));
      if (block.startsWith('|')) return markdownTable(block, Words.line);
      if (/^( {4}|```)/.test(block)) return make('pre', {}, block.replace(/^ {4}/gm, ''));
      const rows = block.split(/\n(?=(?:\d+\.|-) )/);
      if (!/^(\d+\.|-) /.test(block)) return make('p', {}, ...Words.line(block.replaceAll('\n', ' ')));
      const items = rows.map((row) => make('li', {}, ...Words.line(row.replace(/^(\d+\.|-) /, '').replaceAll('\n', ' '))));
      return make(/^\d/.test(block) ? 'ol' : 'ul', {}, ...items);
    });
  },
};
