// The command line: what is typed is completed, and what was printed stands below.
//   used by: page.js    uses: run.js
'use strict';

const kMostLines = 2000;

class Console {
  static get isTyping() {
    return document.activeElement === at('line') && at('line').value !== '';
  }

  // For an answer that arrives after long work: the rest of a half-typed command must not go to another control.
  static offerFocus(element) {
    if (!Console.isTyping) element?.focus({ preventScroll: true });
  }

  static async typingEnded() {
    while (Console.isTyping) await new Promise((resolve) => { setTimeout(resolve, 100); });
  }

  constructor(run, listsResults) {
    Object.assign(this, { run, listsResults, typed: [], back: 0, completion: null });
    run.addEventListener('stand', () => this.follow(run.stand));
    run.addEventListener('stand', () => this.complain(run.stand.refused));
    run.addEventListener('trouble', ({ detail }) => this.complain(detail));
    run.addEventListener('output', () => this.showSaid(true));
    // The goal and a hint need the whole height of a laptop's screen.
    run.addEventListener('hint', () => this.showSaid(false));
    at('command').onsubmit = (event) => {
      event.preventDefault();
      this.send();
    };
    at('line').oninput = () => this.offer();
    at('line').onpaste = (event) => this.paste(event);
    at('line').onkeydown = (event) => this.hearKey(event);
    at('line').onblur = () => setTimeout(() => { at('offers').hidden = true; }, 200);
    at('hide-said').onclick = () => this.showSaid(false);
    at('show-said').onclick = () => this.showSaid(at('said-box').hidden);
  }

  follow({ runs, steps, lines }) {
    const { id, name } = runs.find(({ current }) => current);
    if (id !== this.runId && at('said').childElementCount) this.print([{ kind: 'note', text: `--- ${name} ---` }]);
    if (lines.length) this.hasTakenSteps = steps > this.steps;
    Object.assign(this, { runId: id, steps });
    this.print(lines);
  }

  complain(words) {
    at('refused').replaceChildren(...Words.withCode(words));
  }

  showSaid(isShown) {
    at('said-box').hidden = !isShown;
    at('show-said').setAttribute('aria-expanded', isShown);
    at('said').scrollTop = at('said').scrollHeight;
  }

  // A line that may be changed before it is done.
  draft(line) {
    at('line').value = line;
    at('line').focus();
    at('line').scrollIntoView({ block: 'nearest' });
    const word = line.indexOf(' ') + 1;
    at('line').setSelectionRange(word, line.endsWith(' &') ? line.length - 2 : line.length);
  }

  // The field would join the lines of a paste into one, so they are entered at once, as in a terminal.
  paste(event) {
    const pasted = event.clipboardData.getData('text');
    if (!pasted.trim().includes('\n')) return;
    event.preventDefault();
    const { value, selectionStart, selectionEnd } = at('line');
    this.send(value.slice(0, selectionStart) + pasted + value.slice(selectionEnd));
  }

  async send(line = at('line').value.trim()) {
    if (!line) return;
    if (!line.includes('\n')) this.typed.push(line);
    this.back = 0;
    at('line').value = '';
    at('offers').hidden = true;
    this.completion = null;
    // A class keeps a line of plain words as it is, and such a line needs no reading.
    const isPlain = !/[^\w ./:-]|--|etcd|^(sleep|unset|export|echo|goreman|[A-Z])/.test(line);
    await this.run.act('execute', isPlain ? { line } : { line, typed: true });
    this.run.tell('typed');
    this.revealOutput();
  }

  revealOutput() {
    // What happened is told by the headline.
    const { lines } = this.run.stand;
    const isOutput = ({ kind, text }) => kind === 'output' && !/^\s*(\d+ +[\d.]+s |OK$|compacted revision \d+$|(Role|User|Permission) .*(created|updated|deleted|granted to|revoked from))/.test(text);
    // A refusal stands above the prompt, but etcd's errors do not.
    // The next command that waits would replace it at once.
    const isError = ({ kind }) => kind === 'error' && (!this.run.stand.refused || this.run.core.inputs.length > 0);
    const news = lines.filter((one) => isOutput(one) || isError(one));
    // Scenario has a request's short answer.
    const isListed = this.hasTakenSteps && this.listsResults() && news.map(({ text }) => text.trim()).join('\n').split('\n').length <= 2;
    if (news.length && !isListed) this.showSaid(true);
  }

  print(lines) {
    for (const { kind, text } of lines) {
      at('said').append(make('span', { className: kind }, `${kind === 'command' ? '> ' : ''}${text.replace(/\n$/, '')}\n`));
    }
    while (at('said').childElementCount > kMostLines) at('said').firstChild.remove();
    if (lines.length && !at('said-box').hidden) at('said').scrollTop = at('said').scrollHeight;
  }

  async offer() {
    const { value, selectionStart } = at('line');
    const before = value.slice(0, selectionStart);
    const completion = this.completion = { isWanted: false };
    const found = before ? await this.run.core.ask('complete', { line: before }) : { words: [] };
    if (this.completion !== completion) return;
    this.completion = null;
    if (at('line').value !== value) return;
    // The core counts bytes.
    const kept = new TextDecoder().decode(new TextEncoder().encode(before).slice(0, found.begin));
    const rest = value.slice(selectionStart);
    const isWhole = found.words.length === 1 && kept + found.words[0] === before;
    const words = isWhole ? [] : found.words.slice(0, 12);
    at('offers').replaceChildren(...words.map((word) => make('button',
      { type: 'button', tabIndex: -1, onclick: () => this.take(`${kept}${word} `, rest) }, word)));
    at('offers').hidden = words.length === 0;
    at('hint').textContent = words.length ? `Tab completes: ${words.slice(0, 4).join(', ')}` : found.hint ?? '';
    if (completion.isWanted) at('offers').firstChild?.click();
  }

  take(line, rest) {
    at('line').value = line + rest;
    at('line').focus();
    at('line').setSelectionRange(line.length, line.length);
    this.offer();
  }

  hearKey(event) {
    const isOffered = !at('offers').hidden;
    // The offers on screen are for an older text, and taking one would drop the keys typed since.
    if (event.key === 'Tab' && !event.shiftKey && this.completion) this.completion.isWanted = true;
    else if (event.key === 'Tab' && !event.shiftKey && isOffered) at('offers').firstChild.click();
    else if (event.key === 'Escape' && isOffered) at('offers').hidden = true;
    else if (event.key === 'Escape' && at('busy').hidden) at('step').focus();
    else if (event.key === 'ArrowUp' || event.key === 'ArrowDown') this.recall(event.key === 'ArrowUp' ? 1 : -1);
    else return;
    event.preventDefault();
    event.stopPropagation();
  }

  // What was typed before.
  recall(way) {
    this.back = Math.max(0, Math.min(this.typed.length, this.back + way));
    at('line').value = this.back ? this.typed.at(-this.back) : '';
  }
}
