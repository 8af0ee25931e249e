// Finds a key, an entry, a message or a member by its words.
//   used by: page.js    uses: run.js, picture_panel.js
'use strict';

class Find {
  constructor(run, itemMenu) {
    Object.assign(this, { run, itemMenu });
    at('find').oninput = () => this.look();
    at('find').onkeydown = (event) => this.hearKey(event);
    at('found').onkeydown = (event) => this.hearKey(event);
    at('finder').addEventListener('focusout', ({ relatedTarget }) => {
      if (!at('finder').contains(relatedTarget)) at('found').hidden = true;
    });
  }

  async look() {
    const words = at('find').value.trim();
    const answer = words ? await this.run.core.ask('find', { words, member: this.run.member }) : { found: [], bugs: [], replays: [] };
    const found = [...answer.bugs, ...answer.replays.map((one) => ({ ...one, isReplay: true })), ...answer.found, ...answer.offers ?? []];
    if (at('find').value.trim() !== words) return;
    const none = words ? [make('p', {}, `Nothing matches "${words}".`)] : [];
    at('found').replaceChildren(...(found.length ? found.map((one) => this.row(one)) : none));
    at('found').hidden = !words;
    clearTimeout(this.timer);
    // Searching the steps replays the branch, so it waits for a pause in the typing.
    if (words) this.timer = setTimeout(() => this.lookInSteps(words, found.length > 0), 250);
  }

  async lookInSteps(words, hasItems) {
    const answer = await this.run.wait(this.run.core.ask('search', { words }));
    if (!answer?.matches?.length || at('find').value.trim() !== words) return;
    if (!hasItems) at('found').replaceChildren();
    const go = (step) => {
      at('found').hidden = true;
      return this.run.execute(`jump ${step}`);
    };
    at('found').append(make('p', { className: 'label' }, `${answer.matches.length} of ${answer.total} matching steps`),
      ...answer.matches.map(({ step, text }) => make('button', { type: 'button', onclick: () => go(step) }, make('small', {}, String(step)), text)));
  }

  row({ words, ref, bug, isReplay, action }) {
    if (action) return make('button', { type: 'button', onclick: () => this.itemMenu.page.scenario.apply(action) }, words);
    return make('button', { type: 'button', onclick: () => (bug ? this.showBug(bug, isReplay) : this.take(ref)) }, words);
  }

  async showBug(name, isReplay) {
    const { toolbar, host, start: { gallery } } = this.itemMenu.page;
    at('found').hidden = true;
    if (isReplay) return gallery.open(await gallery.find(name));
    await toolbar.switchTo('source');
    await host.panels.get('source').draw(`open ${name}`);
  }

  take(ref) {
    at('found').hidden = true;
    return this.itemMenu.open(ref, at('find'));
  }

  hearKey(event) {
    const all = [at('find'), ...at('found').querySelectorAll('button')];
    const from = all.indexOf(document.activeElement);
    if (event.key === 'Escape') {
      at('find').value = '';
      at('found').hidden = true;
      at('step').focus();
    } else if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
      all.at((from + (event.key === 'ArrowDown' ? 1 : -1)) % all.length).focus();
    } else if (event.key === 'Enter' && from === 0) {
      all[1]?.click();
    } else {
      return;
    }
    event.preventDefault();
    event.stopPropagation();
  }
}
