#!/usr/bin/env node
// Gives the same answers and commands to every lab in the web app's core and in the terminal, and compares the two records.
//   use: same_record.mjs SITE ORRERY
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { startCore } from './core.mjs';

const [site, orrery] = process.argv.slice(2);
const folder = mkdtempSync(join(tmpdir(), 'orrery-records-'));
const ask = await startCore(site);
const kCommands = ['step', 'again', 'run 20ms', 'back'];

// Returns the lines that do the same in the terminal.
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
  const lines = lab.task ? [...lab.controls.hint ? ['hint'] : [], ...kCommands] : [];
  for (const line of lines) assert.equal(ask('execute', { line }).refused, '', line);
  return [...typed, ...lines, 'continue'];
}

try {
  const { labs } = ask('labs');
  for (const { name } of labs) {
    const { parts } = ask('lab', { do: 'open', lab: name, record: '{}' }).lab;
    const input = `${parts.flatMap((_, part) => playPart(part)).join('\n')}\n`;
    const { text } = ask('lab', { do: 'record' }).lab;
    ask('lab', { do: 'leave' });
    const file = join(folder, `${name}.json`);
    execFileSync(resolve(orrery), ['lab', name, '--record', file], { input, stdio: 'pipe' });
    assert.equal(text, readFileSync(file, 'utf8'), name);
  }
  console.log(`The records of ${labs.length} labs are the same in the web app and in the terminal.`);
} finally {
  rmSync(folder, { recursive: true });
}
