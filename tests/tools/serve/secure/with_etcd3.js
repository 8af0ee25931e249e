// npm's etcd3 over TLS, with users: what the people who run an etcd with both do from Node.
//   usage: node with_etcd3.js HOST:PORT CA-FILE      (NODE_PATH names the folder with etcd3)
'use strict';

const assert = require('node:assert');
const { readFileSync } = require('node:fs');
const { Etcd3 } = require('etcd3');

const [, , endpoint, authority] = process.argv;
const credentials = { rootCertificate: readFileSync(authority) };
const client = (username, password) => new Etcd3({
  hosts: `https://${endpoint.replace('127.0.0.1', 'localhost')}`, credentials, ...(username && { auth: { username, password } }),
});

async function main() {
  const openForAll = client();
  await openForAll.role('root').create();
  await openForAll.user('root').create('r');
  await openForAll.user('root').addRole('root');
  const hers = openForAll.role('hers');
  await hers.create();
  await hers.grant({ permission: 'Readwrite', range: openForAll.range({ prefix: 'alice/' }) });
  await openForAll.user('alice').create('a');
  await openForAll.user('alice').addRole('hers');
  await openForAll.auth.authEnable();

  const alice = client('alice', 'a');
  const heard = [];
  const watcher = await alice.watch().prefix('alice/').create();
  const both = new Promise((done) => watcher.on('put', (kv) => heard.push(kv.value.toString()) === 2 && done()));
  await alice.put('alice/x').value('1');
  const changed = await alice.if('alice/x', 'Value', '==', '1').then(alice.put('alice/x').value('2')).commit();
  assert.strictEqual(changed.succeeded, true);
  await both;
  assert.deepStrictEqual(heard, ['1', '2']);
  const lease = alice.lease(60);
  await lease.put('alice/leased').value('1');
  await lease.revoke();
  assert.strictEqual(await alice.get('alice/leased').string(), null);

  await assert.rejects(alice.put('bob/x').value('1'), /permission denied/);
  await assert.rejects(openForAll.put('alice/x').value('1'), /user name is empty/);
  await assert.rejects(client('alice', 'no').get('alice/x').string(), /authentication failed/);
  assert.strictEqual(await client('root', 'r').get('alice/x').string(), '2');
  console.log('it holds');
}

main().then(() => process.exit(0), (error) => {
  console.error(error);
  process.exit(1);
});
