// Light or dark, and the size of the text: as the reader's system has it, or as was chosen here.
//   used by: page.js    uses: painter.js, kept.js
'use strict';

const kSizes = [80, 100, 125, 150, 175, 200];
// units: heights of a letter
const kRoomy = 80;
const kWide = 56;
const kNarrow = 44;
const kTall = 48;

class Look {
  constructor(onChange, onFit) {
    this.onChange = onChange;
    this.onFit = onFit;
    this.system = matchMedia('(prefers-color-scheme: dark)');
    this.system.addEventListener('change', () => this.apply());
    addEventListener('resize', () => this.fit());
  }

  // Larger text needs the same as a smaller screen.
  fit() {
    // What sticks out of a phone's page makes innerWidth larger.
    const { classList, clientWidth } = document.documentElement;
    const letter = parseFloat(getComputedStyle(document.documentElement).fontSize);
    const width = clientWidth / letter;
    // The start page's scroll bar is not part of clientWidth, and it disappears without a resize event.
    classList.toggle('roomy', width >= kWide && innerWidth / letter >= kRoomy);
    classList.toggle('wide', width >= kWide);
    classList.toggle('tall', innerHeight / letter >= kTall);
    classList.toggle('narrow', width < kNarrow);
    at('find').placeholder = width < kNarrow ? 'Search' : 'Search keys, messages, steps';
    this.onFit();
  }

  get mode() {
    return Kept.get('mode') ?? (this.system.matches ? 'dark' : 'light');
  }

  // Of the browser's own size of text, which the reader may have set, too.
  get percent() {
    return Math.round(parseFloat(getComputedStyle(document.documentElement).fontSize) / 0.16);
  }

  apply() {
    const root = document.documentElement;
    root.dataset.mode = this.mode;
    root.style.fontSize = `${Kept.get('size', 100)}%`;
    this.fit();
    this.onChange();
  }

  painter(look, percent = 100) {
    return new Painter(look, this.mode, Math.round(this.percent * percent / 100));
  }

  turn() {
    Kept.set('mode', this.mode === 'dark' ? 'light' : 'dark');
    this.apply();
  }

  resize(by) {
    const now = kSizes.indexOf(Kept.get('size', 100));
    Kept.set('size', kSizes[Math.max(0, Math.min(kSizes.length - 1, now + by))]);
    this.apply();
  }
}
