// Tells whether the browser has a font for the letters of a text, such as a teacher's lab in Chinese.
/// <reference path="./globals.d.ts" />
/* exported missingFontNotice */
'use strict';

/** @type {Map<string, string>} */
const drawnLetters = new Map();

/** @param {string} letter */
function pixelsOfLetter(letter) {
  if (!drawnLetters.has(letter)) {
    const pen = new OffscreenCanvas(20, 20).getContext('2d');
    if (!pen) return letter;
    pen.font = `16px ${getComputedStyle(document.body).fontFamily}`;
    pen.fillText(letter, 1, 16);
    drawnLetters.set(letter, pen.getImageData(0, 0, 20, 20).data.join());
  }
  return drawnLetters.get(letter);
}

/**
 * A letter without a font is drawn like a code point that no font has. Firefox draws its number instead, and so gets no notice.
 * @param {string} text
 */
function missingFontNotice(text) {
  const letters = new Set(text.match(/(?!\p{ASCII})\p{L}/gu));
  const missing = [...letters].find((letter) => pixelsOfLetter(letter) === pixelsOfLetter('\u{10fffd}'));
  const code = missing?.codePointAt(0)?.toString(16).toUpperCase();
  return code ? `No installed font has the letters of this text, such as U+${code}. Install one, for example Noto Sans CJK.` : '';
}
