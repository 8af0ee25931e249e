// A run that somebody has shared: its narration in a panel, each sentence the way to its step.
//   used by: page.js    from: core/school/lab/shared_page.cc (what stands in such a page)
'use strict';

class Shared {
  constructor(run, host) {
    this.run = run;
    this.host = host;
    this.told = at('shared');
  }

  static isThere() {
    return Boolean(at('shared') && at('orrery-run'));
  }

  get isLecture() {
    return 'mark' in this.told.dataset;
  }

  get title() {
    return this.told.querySelector('h1')?.textContent ?? document.title;
  }

  async open() {
    const held = at('orrery-run');
    await this.run.core.ask('keep', { files: { 'shared.html': `<!doctype html>${held.outerHTML}` } });
    if (!await this.run.execute('load shared.html')) return false;
    await this.run.execute(`jump ${this.told.dataset.mark ?? this.told.dataset.at}`);
    // A page that the web app has exported has no text of its own.
    if (this.told.querySelector('li')) this.show();
    this.told.hidden = true;
    return true;
  }

  show() {
    const events = [...this.told.querySelectorAll('li')].filter((one) => parseInt(one.querySelector('time')?.textContent, 10) > 0);
    const narration = [...this.told.querySelectorAll('.narration li')];
    // Marks alone tell no story.
    const isNarrated = narration.some((one) => !one.querySelector('span').textContent.startsWith('Mark: '));
    this.rows = (isNarrated ? narration : events).map((one) => this.row(one)).sort((a, b) => a.value - b.value);
    // What no claim says: the story can't tell it.
    const remarks = [...this.told.querySelectorAll('li.broken')].filter((one) => !one.querySelector('b'));
    const found = remarks.reverse().map((one) => make('p', {}, one.textContent));
    at('tale').replaceChildren(make('div', { className: 'found' }, ...found), make('ol', {}, ...this.rows),
      make('button', { type: 'button', className: 'link', onclick: () => this.showAll() }, 'Full report'));
    this.host.add(new Panel({ name: 'narration', title: 'What happened' }, at('tale')));
    this.host.side.add('narration');
    this.host.render();
    this.told.hidden = true;
    this.run.addEventListener('stand', () => this.mark());
    this.mark();
  }

  row(one) {
    const step = parseInt(one.querySelector('time').textContent, 10);
    const words = one.textContent.replace(one.querySelector('time').textContent, '').trim();
    const button = make('button', { type: 'button', onclick: () => this.run.execute(`jump ${step}`) }, make('small', {}, String(step)), make('span', {}, words));
    const passage = one.closest('.narration') && one.querySelector('span').cloneNode(true);
    if (passage && one.querySelector('details')) {
      button.lastChild.textContent = 'Show the answer';
      button.addEventListener('click', () => button.lastChild.replaceWith(passage), { once: true });
    } else if (passage) button.lastChild.replaceWith(passage);
    return make('li', { value: step }, button);
  }

  mark() {
    const here = this.rows.findLast((one) => one.value <= this.run.stand.step);
    for (const one of this.rows) one.firstChild.toggleAttribute('aria-current', one === here);
    // The list alone moves, not the page.
    if (here) at('tale').scrollTop = here.offsetTop - at('tale').clientHeight / 2;
  }

  showAll() {
    const copy = this.told.cloneNode(true);
    copy.hidden = false;
    copy.removeAttribute('id');
    openSheet(this.title, ...copy.childNodes);
  }
}
