#!/usr/bin/env node
// Nothing that the web app makes for others has a password, a hash, a token, real data, a deleted line or another branch.
//   use: shared_forms.mjs SITE ORRERY
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { startCore } from './core.mjs';

const [site, orrery] = process.argv.slice(2);
const [kPassword, kReal, kDeleted, kAside] = ['MarkerPassw0rd', 'marker-real-data', 'marker-deleted', 'marker-aside'];
const kToken = 'MarkerTokenAbcde';
const kLogin = `--user=root:${kPassword}`;
const kUsers = [`user add root:${kPassword}`, 'role add root', 'user grant-role root root', 'auth enable'];
const kEnding = ['branch aside', `put ${kAside} 1 ${kLogin}`, 'switch main', 'mark own --title=Shown --view=raft-logs', 'crash n1', `put last 1 ${kLogin}`];

/**
 * The text, and what it has in base64, down to two levels.
 * @param {string} text
 */
function unpacked(text) {
  const levels = [text];
  for (let i = 0; i < 2; i += 1) {
    const words = levels[i].match(/[A-Za-z0-9+/]{16,}/g) ?? [];
    levels.push(words.flatMap((word) => [0, 1, 2, 3].map((at) => Buffer.from(word.slice(at), 'base64').toString('latin1'))).join('\n'));
  }
  return levels.join('\n');
}

/**
 * The web app cannot read a data directory, so the terminal saves the run that has one.
 * @param {string} release
 */
function runWithRealData(release) {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-forms-'));
  const lines = [`cluster 1 --as ${release}`, 'settle', `put ${kReal} ${kReal}`, ...kUsers, 'run 1s', 'stop n1', 'eject n1 d', 'open d', 'run 3s', 'save r.orrery'];
  try {
    execFileSync(resolve(orrery), ['console'], { cwd: folder, input: `${lines.join('\n')}\n`, env: { ...process.env, HOME: folder } });
    return readFileSync(join(folder, 'r.orrery'), 'utf8');
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/**
 * A recording of a real client that logs in, and then sends another cluster's token.
 * @param {string} release
 */
async function runWithToken(release) {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-forms-'));
  const options = ['--as', release, '--members', '1', '--control', '127.0.0.1:0', '--record', 'r.orrery'];
  const server = spawn(resolve(orrery), ['serve', ...options], { cwd: folder, stdio: ['ignore', 'pipe', 'ignore'] });
  const ended = once(server, 'exit');
  try {
    const { endpoints } = JSON.parse(String((await once(server.stdout, 'data'))[0]).split('\n')[0]);
    const call = (method, fields, token = '') =>
      fetch(`http://${endpoints.n1}/v3/${method}`, { method: 'POST', body: JSON.stringify(fields), headers: { Authorization: token } });
    await call('auth/user/add', { name: 'root', password: kPassword });
    await call('auth/role/add', { name: 'root' });
    await call('auth/user/grant', { user: 'root', role: 'root' });
    await call('auth/enable', {});
    await call('kv/range', { key: btoa(kReal) }, `${kToken}.1`);
  } finally {
    server.kill();
    await ended;
  }
  const text = readFileSync(join(folder, 'r.orrery'), 'utf8');
  rmSync(folder, { recursive: true });
  assert.ok(unpacked(text).includes(kToken), 'the recording has the token');
  return text;
}

const ask = await startCore(site);

/** @returns {Record<string, () => unknown>} */
function forms() {
  const marks = ['page', 'report', 'svg', 'png'].map((form) => [form, () => ask('export_marks', { form })]);
  const report = () => {
    ask('why_action', { action: 'open' });
    return ask('why_action', { action: 'why copy' }).report;
  };
  /** @type {(view: string) => [string, () => unknown]} */
  const picture = (view) => [`picture of ${view}`, () => ask('shared_picture', { view, width: 900, height: 700, pinned: 0 }).picture];
  return { ...Object.fromEntries([...marks, picture('raft-logs'), picture('scenario')]), report, 'link or broadcast': () => ask('share').text };
}

/** @type {(name: string, lines: string[], markers: string[]) => void} */
function check(name, lines, markers) {
  for (const line of lines) assert.equal(ask('execute', { line }).refused, '', line);
  const own = unpacked(ask('save', { name: 'mine.orrery' }).text);
  const secrets = [...markers, ...own.match(/(?<=\$2a\$\d\d\$)[\w./]{53}/g) ?? []];
  assert.ok(secrets.some((one) => one.length === 53) || own.includes(kPassword), 'the search finds what is there');
  for (const [form, make] of Object.entries(forms())) {
    const made = unpacked(JSON.stringify(make()) ?? '');
    assert.ok(made.length > 100, `${name}: there is no ${form}`);
    assert.deepEqual(secrets.filter((one) => made.includes(one)), [], `${name}: ${form}`);
  }
}

for (const release of ['v3.4.23', 'v3.6.0']) {
  const deleting = [`put ${kDeleted} ${kDeleted}`, 'mark gone --title=Gone', ...kUsers, 'scenario delete 3'];
  check(`typed into ${release}`, [`cluster 1 --as ${release}`, 'settle', ...deleting, ...kEnding], [kPassword, kDeleted, kAside]);
  ask('keep', { files: { 'real.orrery': runWithRealData(release) } });
  check(`a disk of ${release}`, ['load real.orrery', ...kEnding], [kPassword, kReal, kAside]);
  assert.ok(ask('share').pseudonyms);
  assert.ok(unpacked(ask('share', { real_data: true }).text).includes(kReal), 'the user can ask for the real data');
  ask('keep', { files: { 'client.orrery': await runWithToken(release) } });
  check(`a client of ${release}`, ['load client.orrery', ...kEnding], [kPassword, kToken, kReal, kAside]);
  assert.ok(!unpacked(ask('share', { real_data: true }).text).includes(kToken), 'the real data has no token either');
}
console.log('No form has a marker.');
