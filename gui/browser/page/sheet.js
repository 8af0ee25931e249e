// A sheet over the page: something to read, closed by Escape.
//   used by: guide.js, keys.js, page.js    uses: dom.js
'use strict';

function openSheet(title, ...inner) {
  const close = make('button', { type: 'button', 'aria-label': 'Close', onclick: () => at('sheet').close() }, Icons.make('cross'));
  at('sheet').replaceChildren(make('header', {}, make('h2', { id: 'sheet-title' }, title), close), make('div', { className: 'text' }, ...inner));
  at('sheet').className = '';
  if (!at('sheet').open) at('sheet').showModal();
  at('sheet').scrollTop = 0;
}

// A sheet's form. OK closes the sheet and calls `apply`.
function sheetForm(apply, ...rows) {
  const onsubmit = (event) => {
    event.preventDefault();
    at('sheet').close();
    return apply();
  };
  return make('form', { className: 'sheet-form', onsubmit }, ...rows, make('button', { type: 'submit' }, 'OK'));
}
