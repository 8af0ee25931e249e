// The keys, and the help that lists them. Whatever is typed outside a text box goes to the console, or to Why? if that has the focus.
//   used by: page.js
'use strict';

const kKeys = [['F10, Right', 'step'], ['Shift+F10, Left', 'back'], ['F11', 'one simulator step'],
  ['F10, F11, Shift+F11', 'in the Source layout: over a line, into it, or out'],
  ['Alt+Down, Alt+Up', 'go to the next or previous line in Source; with Shift, into a call or out of it'],
  ['F5, Shift+F5', 'continue or reverse continue to a breakpoint (also F8)'], ['Space', 'play, pause'], ['Home, End', 'go to the first or last step'],
  ['Tab, Up, Down', 'move between panels and their items'], ['Enter', 'select an item or open its menu'],
  ['/, +, -, 0', 'filter or zoom the panel that has the focus'], ['F4, Shift+F4', 'Why?, What could go wrong?'], ['Ctrl+Enter', 'continue the lab'], ['Ctrl+F', 'search'],
  ['Ctrl+M', 'mark this step'], ['Page Down, Page Up', 'in the Lecture layout: the next mark, or the previous one'],
  ['Ctrl+O, Ctrl+S', 'open, save'], ['Ctrl+Z, Ctrl+Shift+Z', 'undo, redo; the Edit menu has the keys for Scenario\'s lines'],
  ['Escape', 'stop a command, close Why?'], ['F1', 'help'], ['any text', 'goes to the console']];

// `deeds`: by the key's name, such as "Shift+F5" or "Ctrl+s". One that returns false leaves the key to the browser.
function listenToKeys(deeds) {
  document.addEventListener('keydown', (event) => {
    const { target, key } = event;
    if (event.defaultPrevented || document.querySelector('dialog[open]')) return;
    // AltGr types a character, although Windows reports it as Ctrl+Alt.
    const isControl = (event.ctrlKey || event.metaKey) && !event.getModifierState('AltGraph');
    const isLineStep = event.altKey && (key === 'ArrowUp' || key === 'ArrowDown');
    if (event.altKey && key.length > 1 && !isLineStep) return;
    const name = `${isControl ? 'Ctrl+' : ''}${isLineStep ? 'Alt+' : ''}${event.shiftKey && key.length > 1 ? 'Shift+' : ''}${key.length === 1 ? key.toLowerCase() : key}`;
    const isTyping = target.matches('input, textarea');
    // An empty console has no text to undo, so there Ctrl+Z undoes the last action.
    const isForControl = (isTyping && !(name === 'Ctrl+z' && target === at('line') && !target.value)) || target.matches('select') || (key === ' ' && target.closest('button, a, summary'));
    // A slide has no console, so a letter brings it back first.
    if (/^\p{L}$/u.test(key) && !isControl && document.body.classList.contains('on-slide')) deeds.typing();
    if (key.length === 1 && key !== ' ' && !isControl && !isTyping) (target.closest('#panel-why')?.querySelector('input:not([hidden])') ?? at('line')).focus();
    else if (isForControl && !/F\d|^Ctrl\+[^z]|Escape|^Page/.test(name)) return;
    else if (deeds[name] && deeds[name]() !== false) event.preventDefault();
  });
}

function showHelp({ host, run }) {
  const list = (rows) => make('dl', {}, ...rows.flatMap(([term, words]) => [make('dt', {}, term), make('dd', {}, words)]));
  const panels = [...host.panels.values()].filter(({ isVisible, help }) => isVisible && help).map(({ title, help }) => [make('b', {}, title), help]);
  const link = (words, onclick) => make('button', { type: 'button', onclick }, words);
  const commands = async () => {
    at('sheet').close();
    await run.execute('help');
    run.tell('output');
  };
  const licenses = async () => openSheet('Licenses', make('pre', {}, (await run.core.ask('file', { path: 'licences.txt' })).text));
  openSheet('Help', ...panels.length ? [make('h3', {}, 'Panels on screen'), list(panels)] : [], make('h3', {}, 'Keyboard shortcuts'),
    list(kKeys.map(([key, does]) => [make('kbd', {}, key), does])),
    make('div', { className: 'row' }, at('run').hidden ? '' : link('List the commands', commands), link('Licenses', licenses)));
}
