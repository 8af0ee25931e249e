// Writes and reads zip archives with the library fflate, which make_site.py bundles.
/// <reference path="./globals.d.ts" />
/* global fflate */
/* exported zipOf, unzipped */
'use strict';

/** @param {Record<string, string | Uint8Array>} files */
function zipOf(files) {
  const entries = Object.entries(files).map(([name, data]) => [name, typeof data === 'string' ? new TextEncoder().encode(data) : data]);
  // With a fixed date, the same files give the same bytes.
  return new Blob([fflate.zipSync(Object.fromEntries(entries), { mtime: new Date(1980, 0, 1) })]);
}

/**
 * Returns the files whose paths match. Throws if the archive is damaged, or if they have more than `limit` bytes.
 * @param {Blob} zip
 * @param {RegExp} wanted
 * @param {number} limit
 */
async function unzipped(zip, wanted, limit) {
  const pathOf = (/** @type {string} */ name) => name.replaceAll('\\', '/');
  let room = limit;
  const files = fflate.unzipSync(new Uint8Array(await zip.arrayBuffer()), {
    filter({ name, size, originalSize }) {
      if (!wanted.test(pathOf(name))) return false;
      room -= Math.max(size, originalSize);
      if (room < 0) throw new Error('too large');
      return true;
    },
  });
  return new Map(Object.entries(files).map(([name, bytes]) => [pathOf(name), new Blob([bytes])]));
}
