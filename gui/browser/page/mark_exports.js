// Downloads a run's marks as pictures, a report or a page, and prints them as slides.
/// <reference path="./globals.d.ts" />
/* global Documents, Files, make, Painter, zipOf */
/* exported MarkExports */
'use strict';

// Where the web app's single file takes a shared run. A script must not contain the comment itself.
const kSharedPlace = /<!-{2} shared -{2}>/;
const kSlideSharpness = 2;

class MarkExports {
  /** @param {PageApi} page */
  constructor(page) {
    this.page = page;
  }

  /** @param {string} form pdf, svg, png, page or report */
  async save(form) {
    const { run, documents } = this.page;
    const title = documents.current.name;
    const stem = Documents.stem(title);
    /** @type {{files: Record<string, string>, pictures: Record<string, Picture>, section: string} | null} */
    const made = await run.wait(run.core.ask('export_marks', { form, title }));
    if (!made) return;
    if (form === 'pdf') await MarkExports.print(title, Object.values(made.files));
    else if (form === 'page') await this.savePage(`${stem}.html`, title, made.section);
    else Files.save(`${stem}-${form}.zip`, zipOf(form === 'png' ? await this.paint(made.pictures) : made.files));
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

  /** @type {(name: string, title: string, section: string) => Promise<void>} */
  async savePage(name, title, section) {
    const app = await fetch('orrery.html').then((answer) => answer.text()).catch(() => '');
    if (!kSharedPlace.test(app)) {
      this.page.run.complain('This copy of Orrery cannot read orrery.html, which the page is made from. Save the run, and use `orrery share`.');
      return;
    }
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
