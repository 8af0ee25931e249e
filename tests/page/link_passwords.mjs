#!/usr/bin/env node
// The run that goes into the page's address holds no password that was typed into a simulated etcd 3.4.
//   use: link_passwords.mjs SITE
import assert from 'node:assert/strict';
import { startCore } from './core.mjs';

const ask = await startCore(process.argv[2]);
const type = (line) => assert.equal(ask('execute', { line }).refused, '', line);

['cluster 1 --as v3.4', 'settle', 'put a 1'].forEach(type);
assert.equal(ask('without_passwords').text, undefined);

type('user add alice:Tr0ub4dor');
assert.match(ask('save', { name: 'mine.orrery' }).text, /Tr0ub4dor/);
const { text } = ask('without_passwords');
assert.match(text, /user add alice/);
assert.doesNotMatch(text, /Tr0ub4dor/);
console.log('a link holds no typed password');
