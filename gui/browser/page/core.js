// The core in a worker: starts the module and answers questions, one at a time, in the order in which they came.
//   used by: client.js    from: core/exports.cc (room, ask)
'use strict';
const fonts = typeof OffscreenCanvas === 'undefined' ? null : new OffscreenCanvas(1, 1).getContext('2d');
// The page paints without ligatures, and any spacing turns them off here too.
if (fonts) fonts.letterSpacing = '0.001px';
const utf8 = new TextDecoder();
let core = null; // the module's exports
let lookedUp = 0; // when the page heard last how far it has come
let isFull = false;
let lastFont = '';
const programs = new Programs(bytesAt); // make_site.py puts ../worker/*.js before this file

function bytesAt(from, size) {
  return new Uint8Array(core.memory.buffer, from, size);
}

function textAt(from) {
  const all = new Uint8Array(core.memory.buffer);
  return utf8.decode(all.subarray(from, all.indexOf(0, from)));
}

function setFont(pixels, weight, mono) {
  const family = mono ? '"DejaVu Sans Mono", monospace' : 'Inter, "DejaVu Sans", system-ui, sans-serif';
  const font = `${weight} ${pixels}px ${family}`;
  if (lastFont !== font) fonts.font = lastFont = font;
}

const page = {
  width(words, size, pixels, weight, mono) {
    const text = utf8.decode(bytesAt(words, size));
    if (!fonts) return text.length * pixels * (mono ? 0.6 : 0.55);
    setFont(pixels, weight, mono);
    return fonts.measureText(text).width;
  },
  height(pixels, weight, mono) {
    if (!fonts) return pixels * 1.21;
    setFont(pixels, weight, mono);
    const sizes = fonts.measureText('x');
    return sizes.fontBoundingBoxAscent + sizes.fontBoundingBoxDescent;
  },
  // Long work asks after each small piece of it; how often anybody looks up is this side's affair.
  goes_on(done, all) {
    if (performance.now() - lookedUp < 100) return 1;
    sendAnswers();
    postMessage({ done, all });
    if (canPause) return lookUp();
    lookedUp = performance.now();
    return 1;
  },
  // There is no room for what the module wants to remember; it ends right after.
  is_full() {
    isFull = true;
  },
};

// While the module waits for a promise, the worker hears what is said to it.
const canPause = typeof WebAssembly.Suspending === 'function' && typeof onmessage !== 'undefined';
let isStopped = false; // what goes on now

async function lookUp() {
  await new Promise((resolve) => { setTimeout(resolve, 0); });
  lookedUp = performance.now();
  return isStopped ? 0 : 1;
}

// The module has no files, no clock and no arguments: the C library's start asks for them all the same.
const nothing = new Proxy({}, {
  get: (_, name) => (...given) => {
    if (name === 'proc_exit') throw new Error('the core has ended');
    const isCount = name.startsWith('environ') || name.startsWith('args');
    if (!isCount) return name === 'fd_prestat_get' ? 8 : 52;
    for (const at of given) new DataView(core.memory.buffer).setUint32(at, 0, true);
    return 0;
  },
});

// Seven bits a letter, the highest first: make_site.py writes them. A character from 128 to 511 holds two letters.
function bytesOf(letters) {
  const out = new Uint8Array(2 * letters.length);
  let from = 0, to = 0, held = 0;
  const add = (letter) => {
    held = held << 7 | letter;
    const spare = 7 - from++ % 8;
    if (spare < 7) out[to++] = held >> spare;
  };
  for (let at = 0; at < letters.length; ++at) {
    const code = letters.charCodeAt(at);
    if (code >= 128 && code < 512) add('\0\r<'.charCodeAt((code >> 7) - 1));
    add(code & 127);
  }
  return out.subarray(0, to);
}

// The bundle has the core only there.
async function coreOfOneFile() {
  const found = / id="core-code"[^>]*>([^<]+)/.exec(await (await fetch('orrery.html')).text());
  if (!found) throw new Error('orrery.wasm.gz: 404');
  return found[1];
}

// What was packed with gzip: in letters in the page, or at an address.
async function unpacked({ packed, from, bytes = packed && bytesOf(packed) }) {
  if (!bytes) {
    const answer = await fetch(from);
    if (answer.status === 404 && from === 'orrery.wasm.gz') return unpacked({ packed: await coreOfOneFile() });
    if (!answer.ok) throw new Error(`${from}: ${answer.status}`);
    bytes = await answer.arrayBuffer();
  }
  return new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
}

// `code`: the module; `texts`: labs and scripts, an object of them by path, which figures do without.
async function start({ code, texts }) {
  const headers = { 'content-type': 'application/wasm' };
  const asked = canPause ? { ...page, goes_on: new WebAssembly.Suspending(page.goes_on) } : page;
  const made = await WebAssembly.instantiateStreaming(new Response(await unpacked(code), { headers }),
    { wasi_snapshot_preview1: nothing, page: asked, programs: programs.imports() });
  core = made.instance.exports;
  core._initialize();
  if (!texts) return;
  const files = await new Response(await unpacked(texts)).text();
  ask(`{"ask": "keep", "files": ${files}}`);
}

function put(question) {
  const words = new TextEncoder().encode(question);
  const room = core.room(words.length);
  bytesAt(room, words.length).set(words);
}

function ask(question) {
  put(question);
  return textAt(core.ask());
}

async function askPatiently(question) {
  put(question);
  return textAt(await WebAssembly.promising(core.ask)());
}

// Why the module has ended.
function reasonOf(error) {
  if (isFull) return 'The browser ran out of memory.';
  return `The simulator crashed (${error && error.message || 'an exception'}).`;
}

// A program that cannot be installed leaves the core as it was.
async function install(program) {
  try {
    await programs.install(program);
    return '{}';
  } catch (error) {
    return JSON.stringify({ error: `Python could not be loaded (${error.message}).` });
  }
}

async function answer({ id, begin, program, question }) {
  try {
    if (program) return { id, answer: await install(program) };
    programs.beginRequest();
    lookedUp = performance.now();
    isStopped = false;
    if (begin) await start(begin);
    const words = begin ? JSON.stringify({ stops: canPause }) : await (canPause ? askPatiently : ask)(question);
    return { id, answer: words };
  } catch (error) {
    return { id, broken: begin ? String(error && error.message || error) : reasonOf(error) };
  }
}

const unsent = [];

function sendAnswers() {
  if (unsent.length) postMessage({ answers: unsent.splice(0) });
}

// The page waits for all the views of a step, so their answers share a message. A student's program may never return,
// and the page must then know which request it was in.
async function answerAll(requests) {
  for (const [i, one] of requests.entries()) {
    const told = await answer(one);
    unsent.push(told);
    const mayWait = one.isView && requests[i + 1]?.isView && !told.broken && !Object.keys(programs.files).length;
    if (!mayWait) sendAnswers();
  }
}

let last = Promise.resolve();
if (typeof onmessage !== 'undefined') {
  onmessage = ({ data }) => {
    if (data.stop) isStopped = true;
    else last = last.then(() => answerAll(data.requests));
  };
}
