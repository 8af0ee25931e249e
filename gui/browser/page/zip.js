// Writes and reads zip archives (PKWARE's APPNOTE, section 4.3). The core needs libarchive for that.
/* exported zipOf, unzipped */
'use strict';

/** @param {Uint8Array} bytes */
function crc32(bytes) {
  let crc = ~0;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; ++bit) crc = crc >>> 1 ^ (crc & 1 ? 0xedb88320 : 0);
  }
  return ~crc >>> 0;
}

/** @param {Record<string, string>} files */
function zipOf(files) {
  const two = (/** @type {number} */ number) => [number & 255, number >>> 8 & 255];
  const four = (/** @type {number} */ number) => [...two(number), ...two(number >>> 16)];
  const [version, utf8Names, january1980] = [20, 0x800, 0x21];
  const entries = [];
  const directory = [];
  let offset = 0;
  for (const [name, data] of Object.entries(files).map((file) => file.map((text) => new TextEncoder().encode(text)))) {
    const header = [...[version, utf8Names, 0, 0, january1980].flatMap(two), ...[crc32(data), data.length, data.length].flatMap(four),
      ...two(name.length), ...two(0)];
    const local = new Uint8Array([...four(0x04034b50), ...header, ...name]);
    entries.push(local, data);
    directory.push(...four(0x02014b50), ...two(version), ...header, ...[0, 0, 0].flatMap(two), ...four(0), ...four(offset), ...name);
    offset += local.length + data.length;
  }
  const count = Object.keys(files).length;
  const end = [...four(0x06054b50), ...[0, 0, count, count].flatMap(two), ...four(directory.length), ...four(offset), ...two(0)];
  return new Blob([...entries, new Uint8Array([...directory, ...end])]);
}

/**
 * Returns the files whose paths match. Throws if the archive is damaged, or if they have more than `limit` bytes.
 * @param {Blob} zip
 * @param {RegExp} wanted
 * @param {number} limit
 */
async function unzipped(zip, wanted, limit) {
  const view = new DataView(await zip.arrayBuffer());
  const two = (/** @type {number} */ place) => view.getUint16(place, true);
  const four = (/** @type {number} */ place) => view.getUint32(place, true);
  let end = view.byteLength - 22;
  while (four(end) !== 0x06054b50) end -= 1;
  let room = limit;
  const counted = () => new TransformStream({ transform: (chunk, next) => ((room -= chunk.length) < 0 ? next.error() : next.enqueue(chunk)) });
  /** @type {Map<string, Blob>} */
  const out = new Map();
  for (let entry = four(end + 16); four(entry) === 0x02014b50; entry += 46 + two(entry + 28) + two(entry + 30) + two(entry + 32)) {
    const path = (await zip.slice(entry + 46, entry + 46 + two(entry + 28)).text()).replaceAll('\\', '/');
    if (!wanted.test(path)) continue;
    const local = four(entry + 42);
    const start = local + 30 + two(local + 26) + two(local + 28);
    const stored = zip.slice(start, start + four(entry + 20)).stream();
    const plain = two(entry + 10) ? stored.pipeThrough(new DecompressionStream('deflate-raw')) : stored;
    out.set(path, await new Response(plain.pipeThrough(counted())).blob());
  }
  return out;
}
