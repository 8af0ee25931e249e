// What a thing says, field by field; and what the claims about the whole cluster say here.
//   used by: stage.js, page.js    uses: sheet.js, run.js
'use strict';

const kOpenDepth = 2;

const Thing = {
  async show(run, ref) {
    const thing = await run.wait(run.core.ask('thing', { ref }));
    if (!thing) return;
    const bytes = thing.bytes ? [make('h3', {}, 'Bytes'), make('pre', {}, thing.bytes)] : [];
    openSheet(thing.name, thing.value ? make('p', {}, thing.value) : '', ...thing.inside.map((one) => Thing.field(one, 1)), ...bytes);
  },

  field({ name, value, inside }, depth) {
    const words = [make('small', {}, name), ' ', value];
    if (!inside.length) return make('p', { className: 'field' }, ...words);
    return make('details', { className: 'field', open: depth < kOpenDepth }, make('summary', {}, ...words),
      ...inside.map((one) => Thing.field(one, depth + 1)));
  },

  async goToViolation(run, step) {
    if (await run.act('violation', { step })) run.choose(run.stand.chosen?.[0] ? run.stand.chosen : null);
  },

  async showClaims(run) {
    const answer = await run.wait(run.core.ask('claims'));
    const icons = { holds: 'check', broken: 'warn', mended: 'restart', unknown: 'dots' };
    const row = ({ name, meaning, state, sentence, since }) => make('section', { className: `claim ${state}` },
      make('h3', {}, Icons.make(icons[state]), ` ${name}`), make('p', {}, meaning), make('p', {}, sentence, ' ',
        since ? make('button', { type: 'button', className: 'link', onclick: () => at('sheet').close() || Thing.goToViolation(run, since) }, `Step ${since}`) : ''));
    if (answer) openSheet('Invariants', ...answer.claims.map(row));
  },
};
