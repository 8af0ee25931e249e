// Keeps the page's state in the URL fragment, so that it can be shared and that reload, Back and Forward work.
//   #lab=NAME&part=N&view=LAYOUT      a lab; the student's record stays in the browser
//   #run=DATA&step=N&view=LAYOUT      a saved run (deflated, base64url) and the cursor
//   ...&source=FILE:LINE              the line that Source shows
//   ...&from=text                     the run comes from a page of this site, which has kept the reader's place
//   #kept=1&step=N                    a run too large for a URL, which only this browser has
//   #bug=19179, #bugs=QUERY, #labs    one bug at its harm, the gallery of bugs, the map of labs
//   #story=19179                      a bug's story; with `view`, its run in the debugger
// Links of earlier releases name a panel in `view`, and have breakpoints and pinned values in `do=LINE`.
// A link is data from a stranger. It can hold only a saved run, never a script, and only `break` and `pin` commands.
/* exported Address */
'use strict';

const kLongestLink = 60_000; // characters
const kLargestLinkedRun = 20_000_000; // bytes after inflating
const kMostLinkedCommands = 100;
// What `view` can be in a link that a user has kept, and today's layout or panel for it.
const kRenamedViews = new Map(Object.entries({ story: 'overview', engine: 'debugger', start: 'debugger', raft: 'debugger', watch: 'debugger',
  services: 'requests', diagnosis: 'evidence', hunt: 'evidence', 'cluster-overview': 'cluster', partition: 'cluster', logs: 'raft-logs',
  timeline: 'messages', following: 'stack' }));

/**
 * @typedef {object} PageState
 * @property {string} [bug]
 * @property {string} [story]
 * @property {string} [bugs] What the gallery searches for.
 * @property {boolean} [labs]
 * @property {string} [lab]
 * @property {number} [part] Counted from 1.
 * @property {string} [run] The text of a saved run.
 * @property {boolean} [kept]
 * @property {number} [step]
 * @property {string} [view] A layout or a panel; absent for Overview.
 * @property {string} [source] FILE:LINE, at which the Source layout opens.
 * @property {boolean} [isFromText]
 * @property {string[]} [setup]
 */

const Address = {
  /**
   * @param {PageState} state
   * @returns {Promise<string>} The fragment, with its "#".
   */
  async encode({ lab, part, run, step, view }) {
    const query = new URLSearchParams();
    if (lab) query.set('lab', lab);
    if (part) query.set('part', String(part));
    if (step !== undefined) query.set('step', String(step));
    if (view) query.set('view', view);
    const packed = run ? await Address.pack(run) : '';
    if (run === '' || packed.length > kLongestLink) query.set('kept', '1');
    else if (packed) query.set('run', packed);
    return `#${query}`;
  },

  /**
   * Throws an error with a sentence for the user if the link is damaged.
   * @param {string} fragment
   * @returns {Promise<PageState>}
   */
  async decode(fragment) {
    const query = new URLSearchParams(fragment.slice(1));
    /** @type {(name: string) => number | undefined} */
    const number = (name) => (/^\d{1,9}$/.test(query.get(name) ?? '') ? Number(query.get(name)) : undefined);
    const setup = query.getAll('do').map((line) => line.replace(/(?<=\b(?:n\d+|leader|m)\.)consistent\b/g, 'consistent_index').replace(/\.quirks\b/g, '.bugs'));
    if (setup.length > kMostLinkedCommands || setup.some((line) => !/^(break|pin) [^\r\n]+$/.test(line))) {
      throw new Error('This link was not opened: a link may only set breakpoints and pin values, and this one has other commands.');
    }
    const packed = query.get('run');
    const run = packed === null ? undefined : await Address.unpack(packed);
    if (run !== undefined && !/^orrery \d+\n/.test(run)) throw new Error('This link was not opened: it does not contain a saved run.');
    return { lab: query.get('lab') ?? undefined, part: number('part'), run, kept: query.has('kept'), step: number('step'),
      view: kRenamedViews.get(query.get('view') ?? '') ?? query.get('view') ?? undefined, setup,
      bug: query.get('bug') ?? undefined, bugs: query.get('bugs') ?? undefined, labs: query.has('labs'),
      story: query.get('story') ?? undefined, source: query.get('source') ?? undefined, isFromText: query.has('from') };
  },

  /** @param {string} text */
  async pack(text) {
    const stream = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate'));
    const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
    const binary = Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
    return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
  },

  /** @param {string} packed */
  async unpack(packed) {
    const pieces = [];
    let size = 0;
    try {
      const bytes = Uint8Array.from(atob(packed.replaceAll('-', '+').replaceAll('_', '/')), (letter) => letter.charCodeAt(0));
      const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate')).getReader();
      for (let read = await reader.read(); !read.done && size <= kLargestLinkedRun; read = await reader.read()) {
        pieces.push(read.value);
        size += read.value.length;
      }
    } catch {
      throw new Error('This link is damaged or incomplete. Ask for it again, or for the saved run as a file.');
    }
    if (size > kLargestLinkedRun) throw new Error('This link was not opened: its run is larger than 20 MB.');
    return new Blob(pieces).text();
  },
};
