// Files in and out of the page.
//   used by: page.js, documents.js, toolbar.js, guide.js
'use strict';

const Files = {
  save(name, text) {
    const link = make('a', { href: URL.createObjectURL(new Blob([text])), download: name });
    document.body.append(link);
    link.click();
    link.remove();
    setTimeout(() => URL.revokeObjectURL(link.href), 10000);
  },

  // UTF-8, or UTF-16 with a byte-order mark. Throws an error with a sentence for the user if it is neither.
  async read(file) {
    const bytes = new Uint8Array(await file.arrayBuffer());
    const code = { '255,254': 'utf-16le', '254,255': 'utf-16be' }[bytes.slice(0, 2).join()] ?? 'utf-8';
    try {
      return new TextDecoder(code, { fatal: true }).decode(bytes);
    } catch {
      throw new Error(`${file.name} is not UTF-8 text. Save it as UTF-8, and open it again.`);
    }
  },

  choose(onFile) {
    const input = make('input', { type: 'file', accept: '.orrery,.html,.crank,.json,.txt,.zip' });
    input.onchange = () => input.files[0] && onFile(input.files[0]);
    input.click();
  },

  // For a slide: sharp on a large screen, and on the page's own ground.
  async savePicture(name, painter, picture) {
    Files.save(name, await Files.png(painter, picture, 3, getComputedStyle(document.documentElement).getPropertyValue('--card')));
  },

  png(painter, picture, scale, ground) {
    const canvas = make('canvas');
    painter.show(canvas, picture, scale);
    const context = canvas.getContext('2d');
    context.globalCompositeOperation = 'destination-over';
    context.fillStyle = ground;
    context.fillRect(0, 0, canvas.width, canvas.height);
    return new Promise((done) => { canvas.toBlob(done); });
  },
};
