// The keys, as the window has them. Letters act while no text is being typed.
//   used by: page.js
'use strict';

const kKeys = [['N, Right', 'step'], ['P, Left', 'back'], ['Space', 'play, pause'], ['G', 'run to …'], ['Y', 'why?'],
  ['Tab, Up, Down', 'move between items'], ['Enter', 'select an item or open its menu'], ['1 to 9', 'select a message'],
  ['X, R, T', 'crash or restart the selected member, or fire its election timeout'], ['K', 'partition or heal the selected member or link'],
  ['D, U, H', 'drop, duplicate or hold the selected message'], ['C, W', 'send a request, start a watch'], ['L', 'continue the lab'],
  ['A, B, C …', 'answer a question, while it has the focus'], ['Home, End', 'go to the first or last step'], ['Ctrl+F', 'search'],
  ['F8, Shift+F8', 'continue or reverse continue to a breakpoint'], ['/, +, -, 0', 'filter or zoom the view that has the focus'],
  ['Ctrl+O, Ctrl+S, Ctrl+Z', 'open, save, undo'], ['Escape', 'back to the cluster'], ['?', 'keyboard shortcuts']];

// `deeds`: by the key's name, in the table's words.
function listenToKeys(deeds, pressThing) {
  document.addEventListener('keydown', async (event) => {
    const { target, key } = event;
    if (event.altKey || event.metaKey || event.defaultPrevented || document.querySelector('dialog[open]')) return;
    const isTyping = target.matches('input, textarea, select');
    const name = event.ctrlKey ? `Ctrl+${key.toLowerCase()}` : key.length === 1 ? key.toUpperCase() : key;
    if (isTyping && !event.ctrlKey) return;
    if (isTyping && name === 'Ctrl+z') return;
    if ((key === ' ' || key === 'Enter') && target.closest('button, a, summary')) return;
    const question = target.closest('.choices');
    if (question && !event.ctrlKey && /^[A-H]$/.test(name)) {
      question.querySelectorAll('button[aria-pressed]')[name.charCodeAt(0) - 65]?.click();
      return;
    }
    const isThings = !event.ctrlKey && /^([XRTKDUHCW]|Enter)$/.test(name);
    const deed = deeds[/^[1-9]$/.test(name) ? 'digit' : name];
    if (!deed && !isThings) return;
    event.preventDefault();
    if (isThings && await pressThing(name)) return;
    deed?.(key, event);
  });
}

function showKeys() {
  openSheet('Keyboard shortcuts', make('dl', {}, ...kKeys.flatMap(([key, does]) => [make('dt', {}, make('kbd', {}, key)), make('dd', {}, does)])));
}
