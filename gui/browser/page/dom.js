// Elements of the page: found, made, and with the window's icons.
//   used by: all that shows something    from: `look` (the icons' outlines, in the order of Icon)
'use strict';

const at = (id) => document.getElementById(id);

// make('button', {onclick, 'aria-label': 'Back'}, 'Back'): words are text, whatever is in them.
function make(tag, more = {}, ...inner) {
  const one = document.createElement(tag);
  for (const [name, value] of Object.entries(more)) {
    if (name.includes('-') || name === 'role') one.setAttribute(name, value);
    else one[name] = value;
  }
  one.append(...inner.filter((part) => part !== null && part !== undefined && part !== ''));
  return one;
}

// Like replaceChildren, but a child that is in its place already is not touched.
function arrangeChildren(parent, children) {
  const kept = new Set(children);
  for (const child of [...parent.children]) if (!kept.has(child)) child.remove();
  let next = parent.firstChild;
  for (const child of children) {
    if (child === next) next = next.nextSibling;
    else parent.insertBefore(child, next);
  }
}

const Icons = {
  names: ['', 'back', 'forward', 'down', 'up', 'check', 'cross', 'plus', 'minus', 'search', 'scissors', 'clock', 'logs',
    'disk', 'store', 'eye', 'lease', 'user', 'client', 'panels', 'folder', 'bolt', 'restart', 'pin', 'hand', 'warn',
    'copy', 'hold', 'people', 'branch', 'dots', 'menu', 'window', 'flag', 'zoom', 'question', 'play', 'pause', 'step',
    'goal', 'arrow'],
  look: null,

  // By name, or by the number that the core gives.
  make(which) {
    const number = Number(which) || Icons.names.indexOf(which);
    if (number < 1 || !Icons.look) return null;
    const drawing = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
    const line = document.createElementNS('http://www.w3.org/2000/svg', 'path');
    drawing.setAttribute('viewBox', '0 0 16 16');
    drawing.setAttribute('aria-hidden', 'true');
    drawing.setAttribute('class', number >= Icons.look.solid ? 'icon solid' : 'icon');
    line.setAttribute('d', Painter.svgPath(Icons.look.icons[number]));
    drawing.append(line);
    return drawing;
  },

  // Those that the page's own text asks for.
  fill(root = document) {
    for (const one of root.querySelectorAll('[data-icon]')) {
      one.querySelector(':scope > svg')?.remove();
      one.prepend(Icons.make(one.dataset.icon) ?? '');
    }
  },
};
