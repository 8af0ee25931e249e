// The headline narrates the last step and links to its code. Below it, a banner stays while an invariant is violated.
/// <reference path="./globals.d.ts" />
/* global at, Icons, make */
/* exported Headline */
'use strict';

const kTones = ['', 'safe', 'lost'];

class Headline {
  /** @param {PageApi} page */
  constructor(page) {
    const { run, host, documents } = page;
    this.page = page;
    this.requests = 0;
    /** The step of the violation that the banner shows. */
    this.since = 0;
    /** The step that the source link belongs to, which may lie before the cursor. */
    this.sourceStep = 0;
    this.isChecking = false;
    run.addEventListener('stand', () => this.show());
    at('source-link').onclick = () => this.showSource();
    at('invariants').onclick = () => host.reveal('checks');
    at('to-violation').onclick = () => run.goToViolation(this.since);
    at('shrink').onclick = () => documents.shrink();
    at('save-violation').onclick = () => documents.saveScript(true);
  }

  async show() {
    const { run, run: { stand: { told } } } = this.page;
    const request = ++this.requests;
    const answers = await run.together(Promise.all([run.core.ask('source_link'), run.core.ask('claims')]));
    if (request !== this.requests || !answers?.[1].claims) return;
    // The sentence waits for its link and the banner, so that they never describe different steps.
    const [link, { claims, summary, violated }] = answers;
    at('headline').className = kTones[told.tone];
    // A screen reader repeats the sentence whenever it is set.
    if (at('told').textContent !== told.text) at('told').textContent = told.text;
    at('matters').textContent = told.why;
    at('told').title = at('matters').title = [told.text, told.why, ...told.more.map((one) => one.text)].filter(Boolean).join(' ');
    Object.assign(at('source-link'), { textContent: link.label, title: link.tooltip, hidden: !link.text });
    Object.assign(at('moment'), { textContent: told.moment, hidden: !told.moment, onclick: () => run.execute(`jump ${told.step}`) });
    this.showBookLink(link.section);
    at('waiting').replaceChildren(...told.offers.map(({ words, command }) => (
      make('button', { type: 'button', className: 'link', onclick: () => run.execute(command) }, words))));
    this.sourceStep = link.step;
    at('headline').classList.toggle('long', at('told').scrollHeight > 1.5 * at('told').clientHeight);
    this.showInvariants(summary, violated);
    this.showViolation(this.page.guide.keepsSecret || run.stand.why.of_violation ? [] : claims);
    if (run.stand.checking && !this.isChecking) this.catchUp();
  }

  /** @param {string} section */
  showBookLink(section) {
    const origin = this.page.router?.origin;
    // Only the site has the book.
    Object.assign(at('book-link'), origin ? { textContent: 'Back to the text', title: origin.title, href: origin.url, target: '', hidden: false }
      : { textContent: 'Book', title: 'Read the section of the book that explains this step', href: `book/${section.replace('.md', '.html')}`,
        target: '_blank', hidden: !section || !document.getElementById('texts') });
  }

  /** Each slice is a request of its own, so that the user's requests are answered in between. */
  async catchUp() {
    const { run, host, timeline } = this.page;
    const slice = () => Promise.race([run.core.ask('check'), run.stopped]).catch(() => null);
    this.isChecking = true;
    let state = await slice();
    for (; state?.checking; state = await slice()) at('invariants').title = state.progress;
    this.isChecking = false;
    at('invariants').title = '';
    if (!state) return;
    Object.assign(run.stand, state);
    await Promise.all([this.show(), host.refresh(), timeline.draw()]);
  }

  async showSource() {
    const { run, host, toolbar } = this.page;
    if (this.sourceStep !== run.stand.step) await run.execute(`jump ${this.sourceStep}`);
    if (!run.stand.why.open) await run.wait(run.core.ask('source_action', { panel: 'source', action: 'home' }));
    await (host.why.featured.includes('source') && !host.cover.answer ? host.reveal('source') : toolbar.switchTo('source'));
    await host.refresh();
  }

  /**
   * @param {string} words
   * @param {boolean} violated
   */
  showInvariants(words, violated) {
    const icon = violated ? 'warn' : this.page.run.stand.checking ? 'clock' : 'check';
    if (at('invariants').dataset.shown === `${icon} ${words}`) return;
    at('invariants').dataset.shown = `${icon} ${words}`;
    at('invariants').replaceChildren(Icons.make(icon) ?? '', make('span', {}, violated ? words : 'Invariants'));
    at('invariants').setAttribute('aria-label', words);
    at('invariants').classList.toggle('violated', violated);
  }

  /**
   * Shows the earliest violation, because later ones are usually its consequences.
   * @param {Invariant[]} all
   */
  showViolation(all) {
    const { step } = this.page.run.stand;
    const [first] = all.filter(({ promise }) => promise).sort((a, b) => (a.since ?? step) - (b.since ?? step));
    at('promise').hidden = !first;
    if (!first?.promise) return;
    const { text, why } = first.promise;
    this.since = first.since ?? step;
    at('to-violation').hidden = this.since === step;
    const words = at('promise').children[0];
    if (words.textContent !== `${text} ${why}`) words.replaceChildren(make('b', {}, text), ' ', why);
  }
}
