// Opens a lab that a teacher has written, from a zip archive of its folder or from its script alone. The browser keeps it for the next visit.
/// <reference path="./globals.d.ts" />
/* global Files, unzipped, WorkingCopy */
/* exported OwnLabs */
'use strict';

const kLargestLab = 4_000_000; // bytes

/**
 * Names a lab that has no folder. Students' records are kept under that name, so it must not change.
 * @param {Uint8Array} bytes
 */
function crc32(bytes) {
  let crc = ~0;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; ++bit) crc = crc >>> 1 ^ (crc & 1 ? 0xedb88320 : 0);
  }
  return ~crc >>> 0;
}

const OwnLabs = {
  /** @param {string} text */
  isLab: (text) => text.startsWith('PK') || (/^(task|ask) /m.test(text) && !/^\s*</.test(text)),

  /**
   * Returns the name of the lab's folder, if it has one, and its files by their paths in there.
   * @param {File} file
   * @param {string} text
   * @returns {Promise<[string, Record<string, string>]>}
   */
  async read(file, text) {
    if (!text.startsWith('PK')) return ['', { 'scenario.crank': text }];
    const all = await unzipped(file, /\.(crank|md)$|hand-out\/[^/]+$/, kLargestLab).catch(() => {
      throw new Error(`${file.name}: this archive is damaged, or its lab has more than 4 MB.`);
    });
    const [script] = [...all.keys()].filter((path) => /(^|\/)scenario\.crank$/.test(path)).sort((a, b) => a.length - b.length);
    if (!script) throw new Error(`${file.name}: expected a lab's folder with scenario.crank in this archive.`);
    const folder = script.slice(0, script.lastIndexOf('/') + 1);
    const inside = [...all].filter(([path]) => path.startsWith(folder));
    const files = await Promise.all(inside.map(async ([path, blob]) => [path.slice(folder.length), await Files.read(new File([blob], path))]));
    return [folder.split('/').at(-2) ?? file.name.replace(/\.zip$/i, ''), Object.fromEntries(files)];
  },

  /**
   * Hands the lab to the core, and returns the name under which it is graded.
   * @param {PageApi} page
   * @param {File} file
   * @param {string} text
   */
  async add({ run: { core }, work }, file, text) {
    if (document.body.dataset.class) throw new Error('A class has only the labs that its teacher serves. Choose All labs to see them.');
    const [folder, files] = await OwnLabs.read(file, text);
    const script = files['scenario.crank'];
    const given = script.match(/^# Lab: (\S+)/m)?.[1] ?? folder.replace(/^\d+-/, '');
    const name = given.replace(/[\s/]+/g, '-') || `own-${crc32(new TextEncoder().encode(script)).toString(16)}`;
    /** @type {{labs: {name: string, number: number}[]}} */
    const { labs } = await core.ask('labs');
    const number = labs.find((one) => one.name === name)?.number ?? files['lab.md']?.match(/^# \D*(\d{1,4})/)?.[1] ?? 99;
    files['lab.md'] ??= `# Lab ${number}: ${file.name}\n`;
    const placed = Object.fromEntries(Object.entries(files).map(([path, one]) => [`labs/${String(number).padStart(2, '0')}-${name}/${path}`, one]));
    await core.ask('keep', { files: placed });
    return { name, keep: () => new WorkingCopy(work, 'lab', name).save(placed) };
  },
};
