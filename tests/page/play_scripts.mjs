#!/usr/bin/env node
// Plays scripts in the page's core. Each must hold, and its run must be the native program's to the last byte, with the
// digest of every step.
//   use: play_scripts.mjs SITE ORRERY SCRIPT...        (in the checkout's folder)
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { startCore } from './core.mjs';

const [site, orrery, ...scripts] = process.argv.slice(2);
const folder = mkdtempSync(join(tmpdir(), 'orrery-page-'));
const ask = await startCore(site);
ask('keep', { files: Object.fromEntries(scripts.map((path) => [path, readFileSync(path, 'utf8')])) });

// The labs' keys violate invariants on purpose, for which `play` exits with 1. A script may write files, which `play` does not replace.
function natively(script) {
  const own = mkdtempSync(join(folder, 'play-'));
  const run = join(own, 'native.orrery');
  const { status, stderr } = spawnSync(resolve(orrery), ['play', resolve(script), '--save', run], { cwd: own, encoding: 'utf8', stdio: ['ignore', 'ignore', 'pipe'] });
  if (status !== 0 && !(status === 1 && stderr.includes('Failed: the script does not expect this.'))) throw new Error(stderr);
  return readFileSync(run, 'utf8');
}

// The first line that differs says most.
function difference(one, other) {
  const [a, b] = [one.split('\n'), other.split('\n')];
  const at = a.findIndex((line, i) => line !== b[i]);
  return `line ${at + 1}: ${a[at]} | natively: ${b[at]}`;
}

let steps = 0;
const wrong = [];
const began = performance.now();
let ours = 0;
for (const script of scripts) {
  try {
    const start = performance.now();
    const played = ask('play', { path: script });
    ours += performance.now() - start;
    if (!played.holds) throw new Error(played.why);
    steps += played.steps;
    const native = natively(script);
    if (played.run !== native) throw new Error(difference(played.run, native));
  } catch (error) {
    wrong.push(`${script}: ${error.message}`);
  }
}
rmSync(folder, { recursive: true });
console.log(`${scripts.length - wrong.length} of ${scripts.length} scripts hold in the page's core, ${steps} steps; ` +
  `${Math.round(ours)} ms there, ${Math.round(performance.now() - began)} ms with the native program`);
for (const one of wrong) console.log(one);
process.exit(wrong.length === 0 && scripts.length > 0 ? 0 : 1);
