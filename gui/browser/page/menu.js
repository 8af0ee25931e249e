// A menu at a thing, or on a small screen a sheet at the foot of the page.
//   used by: toolbar.js, picture_panel.js, crank.js    uses: dom.js
'use strict';

class Menu {
  constructor(place) {
    this.place = place;
    place.addEventListener('keydown', (event) => this.walk(event));
    document.addEventListener('pointerdown', ({ target }) => {
      if (!place.hidden && !place.contains(target)) this.close(false);
    });
  }

  // `rows`: words, and maybe icon, then, key; `act` does it, or `more` are the rows of a menu of its own.
  open(title, rows, anchor) {
    if (this.place.hidden) this.from = document.activeElement;
    this.rows = rows;
    this.anchor = anchor ?? this.anchor;
    const head = make('p', { className: 'title', id: 'menu-title' }, title);
    this.place.replaceChildren(head, ...rows.map((row) => this.button(row)));
    this.place.hidden = false;
    this.put(this.anchor.getBoundingClientRect(), !this.anchor.closest('.things'));
    Console.offerFocus(this.place.querySelector('button'));
  }

  button(row) {
    const words = make('span', {}, make('b', {}, row.words), row.then ? make('small', {}, row.then) : '');
    const act = () => {
      if (row.more?.length) return this.open(row.words, row.more);
      this.close();
      return row.act?.();
    };
    return make('button', { type: 'button', role: 'menuitem', onclick: act },
      Icons.make(row.icon) ?? make('i'), words, row.key ? make('kbd', {}, row.key) : '', row.more?.length ? Icons.make('forward') : '');
  }

  // Beside its thing, or below or above its button, and never out of the window.
  put(thing, drops) {
    const { offsetWidth: width, offsetHeight: height, style } = this.place;
    const beside = thing.right + 8 + width < innerWidth ? thing.right + 8 : thing.left - width - 8;
    const below = thing.top > innerHeight / 2 ? thing.top - height - 4 : thing.bottom + 4;
    style.left = `${Math.max(8, Math.min(drops ? thing.left : beside, innerWidth - width - 8))}px`;
    style.top = `${Math.max(8, Math.min(drops ? below : thing.top, innerHeight - height - 8))}px`;
  }

  close(goBack = true) {
    if (this.place.hidden) return false;
    this.place.hidden = true;
    if (goBack && this.from?.isConnected) this.from.focus({ preventScroll: true });
    return true;
  }

  walk(event) {
    const all = [...this.place.querySelectorAll('button')];
    const from = all.indexOf(document.activeElement);
    const to = { ArrowDown: from + 1, ArrowUp: from - 1, Home: 0, End: -1 }[event.key];
    if (event.key === 'Tab' || event.key === 'Escape') this.close();
    if (event.key === 'Escape') event.preventDefault();
    const letter = all[this.rows.findIndex(({ key }) => key?.toLowerCase() === event.key.toLowerCase())];
    if (to === undefined && (!letter || event.key === 'Enter' || event.ctrlKey)) return;
    event.preventDefault();
    event.stopPropagation();
    if (to === undefined) letter.click();
    else all.at(to % all.length).focus();
  }
}
