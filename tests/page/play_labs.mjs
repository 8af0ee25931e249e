#!/usr/bin/env node
// Plays the labs' solutions in one sitting, without a reload. A correct cluster must show no violation, and no text may show
// raw Markdown.
//   use: play_labs.mjs CHROMIUM SITE [LAB NUMBER...]      By default it plays every lab.
import assert from 'node:assert/strict';
import { Browser } from './browser.mjs';
import { addProbe } from './probe.mjs';
import { serve } from './server.mjs';

const [program, site, ...numbers] = process.argv.slice(2);
const { address, close } = await serve(site);
const page = await Browser.open(program, `${address}index.html`);
const problems = new Set();
const counts = { parts: 0, faulty: 0 };

async function checkMarkdown(place, id) {
  const text = await page.ask(`{ const copy = at('${id}').cloneNode(true);
    for (const code of copy.querySelectorAll('code, pre, .code')) code.remove();
    copy.textContent; }`);
  const raw = text.match(/.{0,30}(`|\*\w|\w\*|\]\(|\|---).{0,30}/);
  if (raw) problems.add(`${place} shows raw Markdown: ${raw[0]}`);
}

// Returns whether a violation is shown for a cluster that has a bug on or a safety rule off.
async function act(place, expression) {
  await page.ask(`Promise.resolve(${expression}).then(idle)`);
  await checkMarkdown(place, 'guide');
  if (!await page.ask('at("invariants").matches(".violated") || !at("promise").hidden')) return false;
  const { text } = await page.ask('app.run.core.ask("run")');
  const isFaulty = /^set (quirk|without) |^ {2}rule \w+ off/m.test(text);
  const { claims } = await page.ask('app.run.core.ask("claims")');
  // A lab's own `always` is a condition of its task, which a student can violate on a correct cluster.
  const violated = claims.filter(({ state }) => ['broken', 'mended'].includes(state));
  const isOfTask = violated.length > 0 && violated.every(({ name }) => name.startsWith('always '));
  if (!isFaulty && !isOfTask) problems.add(`${place} shows a violation: ${violated.map(({ name }) => name)}`);
  return isFaulty;
}

async function playPart(place, part) {
  await act(place, `app.guide.tell({ do: 'part', part: ${part} })`);
  for (let lab = await page.ask('app.guide.lab'); !lab.task && !lab.part_over && !lab.over && lab.part === part; lab = await page.ask('app.guide.lab')) {
    const isOpen = lab.question && !('answered' in lab.question);
    await act(place, isOpen ? `app.guide.answer('${lab.question.choices.length ? 1 : '?'}')` : 'app.guide.goOn()');
  }
  counts.parts += 1;
  if (!await page.ask('app.guide.lab.task')) return;
  await act(place, 'app.run.execute("run 1s")');
  if (await act(place, 'app.guide.tell({ do: "show" })')) counts.faulty += 1;
}

try {
  await addProbe(page);
  await page.click('#ways button', 'All labs');
  const { labs } = await page.ask('app.run.core.ask("labs")');
  for (const lab of labs.filter(({ number }) => numbers.length === 0 || numbers.includes(String(number)))) {
    assert(await page.ask(`app.beginLab(${JSON.stringify(lab)})`), `lab ${lab.number} opens`);
    assert(await page.ask('at("guide").contains(document.activeElement)'), `lab ${lab.number} has the focus`);
    const parts = await page.ask('app.guide.lab.parts.length');
    for (let part = 0; part < parts; ++part) await playPart(`lab ${lab.number}, part ${part + 1}`, part);
    await page.ask('app.guide.showText()');
    await checkMarkdown(`the text of lab ${lab.number}`, 'sheet');
    await page.ask('at("sheet").close()');
  }
  assert.deepEqual([...problems, ...page.faults], []);
} finally {
  await page.close();
  close();
}
console.log(`Of ${counts.parts} parts played in one sitting, ${counts.faulty} end in a violation, each with a bug on or a rule off.`);
