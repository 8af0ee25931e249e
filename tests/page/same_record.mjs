#!/usr/bin/env node
// Gives the same answers and commands to every lab in the web app's core and in the terminal, and compares the two records.
//   use: same_record.mjs SITE ORRERY
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { startCore } from './core.mjs';

const [site, orrery] = process.argv.slice(2);
const folder = mkdtempSync(join(tmpdir(), 'orrery-records-'));
const ask = await startCore(site);
const env = { ...process.env, XDG_DATA_HOME: folder };
const kCommands = ['step', 'again', 'run 20ms', 'back'];

// Returns the lines that do the same in the terminal, and the `always` that the last of them has violated, if any.
function playPart(part) {
  const typed = [];
  let { lab } = ask('lab', { do: 'part', part });
  while (!lab.task && !lab.part_over && !lab.over) {
    if (lab.question && !('answered' in lab.question)) {
      const isTaken = (words) => 'answered' in ask('lab', { do: 'answer', words }).lab.question;
      typed.push(`answer ${['1', 'n1'].find(isTaken)}`);
    }
    ({ lab } = ask('lab', { do: 'on' }));
  }
  for (const line of lab.task ? [...lab.controls.hint ? ['hint'] : [], ...kCommands] : []) {
    typed.push(line);
    const { refused } = ask('execute', { line });
    if (refused.startsWith('always ')) return { typed, violation: refused };
    assert.equal(refused, '', line);
  }
  return { typed: [...typed, 'continue'], violation: '' };
}

// Piped input ends at a violation, so the terminal is started again for the parts that follow one.
function playInTerminal(name, parts, file) {
  let first = 0;
  for (const [last, { violation }] of parts.entries()) {
    if (!violation && last < parts.length - 1) continue;
    const input = `${parts.slice(first, last + 1).flatMap(({ typed }) => typed).join('\n')}\n`;
    const { status, stderr } = spawnSync(resolve(orrery), ['lab', name, '--part', first + 1, '--record', file], { input, encoding: 'utf8', env, cwd: folder });
    assert.deepEqual([status, stderr.replace(/^orrery: console:\d+:1: /, '').trim()], [violation ? 1 : 0, violation], name);
    first = last + 1;
  }
}

try {
  const { labs } = ask('labs');
  for (const { name } of labs) {
    const parts = ask('lab', { do: 'open', lab: name, record: '{}' }).lab.parts.map((_, part) => playPart(part));
    const { text } = ask('lab', { do: 'record' }).lab;
    ask('lab', { do: 'leave' });
    const file = join(folder, `${name}.json`);
    playInTerminal(name, parts, file);
    assert.match(text, new RegExp(`"${name} \\d+ lines": ".*run 20ms`), `the record of ${name} has the commands`);
    assert.equal(text, readFileSync(file, 'utf8'), name);
  }
  console.log(`The records of ${labs.length} labs are the same in the web app and in the terminal.`);
} finally {
  rmSync(folder, { recursive: true });
}
