// A picture whose things can be touched, reached by keys, and heard: each is a button above what is painted.
//   used by: picture_panel.js, timeline.js, start.js    uses: painter.js, dom.js
'use strict';

const kLeastTarget = 24; // pixels, for a finger
const kSmallest = 70; // percent of the usual size
const kMostThings = 600;
const sameNumbers = (a, b) => a?.length === b?.length && (!a || a.every((one, i) => one === b[i]));

class Board {
  // `onPress(item, button, event)`: one was clicked, or chosen by a key.
  constructor(place, onPress, smallest = kSmallest) {
    this.smallest = smallest;
    this.place = place;
    this.onPress = onPress;
    this.canvas = make('canvas', { 'aria-hidden': 'true' });
    this.things = make('div', { className: 'things' });
    this.sheet = make('div', { className: 'sheet' }, this.canvas, this.things);
    this.buttons = new Map();
    place.append(this.sheet);
    this.things.onclick = (event) => event.target.item && this.onPress(event.target.item, event.target, event);
    this.things.oncontextmenu = (event) => {
      if (!this.onMenu || !event.target.item?.ref) return;
      event.preventDefault();
      this.onMenu(event.target.item, event.target);
    };
    place.addEventListener('keydown', (event) => this.walk(event));
  }

  // Shrunk to `width` as long as its words are no smaller than small ones of usual text; then it is scrolled.
  show(painter, picture, width = Infinity, chosen = null, paints = true) {
    this.showPicture(painter, picture, width, paints);
    this.showThings(picture.items, chosen);
  }

  // `paints`: false = somebody else does, who shows how it came to be.
  showPicture(painter, picture, width, paints) {
    if (paints) painter.show(this.canvas, picture);
    const scale = Math.max(Math.min(1, width / picture.size[0]), this.smallest / Math.max(painter.percent, 100));
    this.sheet.style.transform = scale < 1 ? `scale(${scale})` : '';
    this.least = kLeastTarget / scale;
    // A shrunk sheet still takes its whole width, where there is nothing to scroll to.
    this.place.classList.toggle('fits', picture.size[0] * scale <= width + 1);
    this.place.style.setProperty('--drawn-width', `${picture.size[0] * scale}px`);
    this.place.style.setProperty('--drawn-height', `${picture.size[1] * scale}px`);
  }

  // A button stays the same one as long as its thing is there: the focus and a click in two steps don't get lost.
  showThings(all, chosenRef) {
    const [old, items, chosen] = [this.buttons, all.slice(0, kMostThings), JSON.stringify(chosenRef)];
    const isSameSize = this.least === this.placedLeast;
    this.placedLeast = this.least;
    this.buttons = new Map();
    // Lines lie below, so that what is on them can be touched.
    const inOrder = [...items.filter((one) => one.along), ...items.filter((one) => !one.along)];
    for (const item of inOrder) {
      const ref = item.ref && JSON.stringify(item.ref);
      let key = ref ?? item.name;
      while (this.buttons.has(key)) key += '+';
      const button = old.get(key) ?? this.makeButton();
      old.delete(key);
      this.buttons.set(key, button);
      const was = button.item;
      button.item = item;
      if (!isSameSize || !was || !sameNumbers(was.at, item.at) || !sameNumbers(was.along, item.along)) this.put(button, item);
      if (was?.name !== item.name) button.setAttribute('aria-label', button.title = item.name);
      const isChosen = ref === chosen;
      if (button.isChosen !== isChosen) button.setAttribute('aria-pressed', button.isChosen = isChosen);
    }
    const hadFocus = [...old.values()].includes(document.activeElement);
    arrangeChildren(this.things, [...this.buttons.values()]);
    if (hadFocus) this.place.focus();
  }

  // Items are reached by the arrows: there are many.
  makeButton() {
    const button = document.createElement('button');
    button.type = 'button';
    button.tabIndex = -1;
    return button;
  }

  put(button, { at: [left, top, width, height], along, ref }) {
    const style = button.style;
    button.classList.toggle('round', ref?.[0] === 1 && width === height);
    if (along) {
      const [x, y, toX, toY] = along;
      const length = Math.hypot(toX - x, toY - y);
      [width, height] = [length, this.least];
      [left, top] = [(x + toX - length) / 2, (y + toY - height) / 2];
      style.transform = `rotate(${Math.atan2(toY - y, toX - x)}rad)`;
    }
    const [wide, high] = [Math.max(width, this.least), Math.max(height, this.least)];
    style.left = `${left - (wide - width) / 2}px`;
    style.top = `${top - (high - height) / 2}px`;
    style.width = `${wide}px`;
    style.height = `${high}px`;
  }

  // Up and Down go from thing to thing.
  walk(event) {
    const way = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const all = [...this.things.children];
    if (!way || all.length === 0 || event.target.matches('input')) return;
    event.preventDefault();
    const from = all.indexOf(document.activeElement);
    all.at(from < 0 ? 0 : (from + way) % all.length).focus();
  }
}
