// Downloads a run's marks as pictures, a report or a page, and prints them as slides.
/// <reference path="./globals.d.ts" />
/* global Documents, Files, make, Painter, Sharing, zipOf */
/* exported MarkExports */
'use strict';

// Where the web app's single file takes a shared run. A script must not contain the comment itself.
const kSharedPlace = /<!-{2} shared -{2}>/;
const kSlideSharpness = 2;
// A file on disk cannot fetch itself, so the single file keeps a copy of what it was before the app started.
const kUnstartedPage = document.getElementById('core-code') && /** @type {HTMLElement} */ (document.documentElement.cloneNode(true));

class MarkExports {
  /** @param {PageApi} page */
  constructor(page) {
    this.page = page;
  }

  /** @param {string} form pdf, svg, png, page or report */
  async save(form) {
    /** @type {(made: {title: string, files: Record<string, string>, pictures: Record<string, Picture>, section: string}) => Promise<void>} */
    const deliver = async (made) => {
      const stem = Documents.stem(made.title);
      if (form === 'pdf') await MarkExports.print(made.title, Object.values(made.files));
      else if (form === 'page') await MarkExports.savePage(`${stem}.html`, made.title, made.section);
      else Files.save(`${stem}-${form}.zip`, zipOf(form === 'png' ? await this.paint(made.pictures) : made.files));
    };
    await new Sharing(this.page.run, 'Export the marks', 'export_marks', { form }).send(deliver);
  }

  /** @param {Record<string, Picture>} pictures */
  async paint(pictures) {
    const painter = new Painter(this.page.painter.look, 'light', 100);
    const painted = Object.entries(pictures).map(async ([stem, picture]) => {
      const image = await Files.png(painter, picture, kSlideSharpness, '#fff');
      return [`${stem}.png`, new Uint8Array(await image.arrayBuffer())];
    });
    return Object.fromEntries(await Promise.all(painted));
  }

  /** The text of orrery.html, without the run that this page may have been made for. */
  static async singleFile() {
    if (!kUnstartedPage) return fetch('orrery.html').then((answer) => answer.text()).catch(() => '');
    const page = /** @type {HTMLElement} */ (kUnstartedPage.cloneNode(true));
    page.querySelector('#orrery-run')?.remove();
    page.querySelector('#shared')?.replaceWith(document.createComment(' shared '));
    // The parser had not reached these when the copy was made.
    const scripts = [...document.scripts];
    const last = [...page.querySelectorAll('script')].at(-1)?.text;
    page.querySelector('body')?.append(...scripts.slice(scripts.findIndex(({ text }) => text === last) + 1).map((one) => one.cloneNode(true)));
    return `<!doctype html>\n${page.outerHTML}`;
  }

  /** @type {(name: string, title: string, section: string) => Promise<void>} */
  static async savePage(name, title, section) {
    const app = await MarkExports.singleFile();
    if (!kSharedPlace.test(app)) throw new Error('No page was made, because orrery.html could not be loaded from this site. Check your connection, and try again.');
    Files.save(name, app.replace(/<title>.*?<\/title>/, () => make('title', {}, title).outerHTML).replace(kSharedPlace, () => section));
  }

  /**
   * The browser's print dialog makes the PDF, with a page for each picture.
   * @param {string} title
   * @param {string[]} pictures SVG
   */
  static async print(title, pictures) {
    document.getElementById('printed-slides')?.remove();
    const frame = make('iframe', { id: 'printed-slides', title: 'Slides', tabIndex: -1 });
    await new Promise((resolve) => {
      frame.onload = resolve;
      frame.srcdoc = '<!doctype html><style>@page { size: 896px 504px; margin: 0 } body { margin: 0 } img { display: block; width: 896px; height: 504px; object-fit: contain }</style>';
      document.body.append(frame);
    });
    const images = pictures.map((svg) => make('img', { alt: '', src: `data:image/svg+xml,${encodeURIComponent(svg)}` }));
    const printed = /** @type {Document} */ (frame.contentDocument);
    printed.title = title;
    printed.body.append(...images);
    await Promise.all(images.map((image) => image.decode()));
    frame.contentWindow?.print();
  }
}
