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

  // `shownScenario()`: null while that panel is not visible.
  constructor(run, shownScenario) {
    Object.assign(this, { run, shownScenario, offers: [], chosen: null, typed: [], back: 0, completion: null });
    run.addEventListener('stand', () => this.follow(run.stand));
    run.addEventListener('stand', () => this.showRefusal(run.stand));
    run.addEventListener('trouble', ({ detail }) => this.complain(detail));
    run.addEventListener('output', () => this.showSaid(true));
    // The goal and a hint need the whole height of a laptop's screen.
    run.addEventListener('hint', () => this.showSaid(false));
    at('command').onsubmit = (event) => {
      event.preventDefault();
      if (!at('offers').hidden && this.chosen !== null) this.take(this.chosen);
      else this.send();
    };
    at('line').oninput = () => {
      this.complain('');
      this.offer();
    };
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

  // The core reports its last refusal until the next command. A panel may have changed the run since, and that outdates it.
  showRefusal({ refused, request, lines, generation, branch, step, steps }) {
    const place = `${generation} ${branch} ${step} ${steps}`;
    const isRepeated = request === 'stand' && refused === this.refusal?.refused && !lines.some(({ kind }) => kind === 'error');
    if (!isRepeated) this.refusal = { refused, place };
    this.complain(place === this.refusal.place ? refused : '');
  }

  complain(words) {
    if (words || at('refused').firstChild) at('refused').replaceChildren(...Words.withCode(words));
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
    const scenario = this.shownScenario();
    if (scenario) this.run.core.ask('scenario_action', { action: `scenario prompt ${line}` });
    const went = await this.run.act('execute', isPlain ? { line } : { line, typed: true });
    this.run.tell('typed');
    // A refused line comes back selected, so that it can be corrected or typed over.
    if (!went && !this.hasTakenSteps && !line.includes('\n') && !at('line').value) {
      at('line').value = line;
      at('line').setSelectionRange(0, line.length);
    }
    if (scenario && !went && !this.hasTakenSteps && line.includes('\n')) await scenario.markRefused(line);
    else this.revealOutput();
  }

  // The core decides whether the output is worth its room (gui/session/transcript.h).
  revealOutput() {
    const { output, refused } = this.run.stand;
    const need = output?.[this.shownScenario() ? 'beside_scenario' : 'alone'];
    // A refusal stands above the prompt, but the next command that waits would replace it at once.
    if (need === 'short' || need === 'long' || (refused && this.run.core.inputs.length > 0)) this.showSaid(true);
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
    const found = before ? await this.run.core.ask('complete', { line: before }) : { suggestions: [] };
    if (this.completion !== completion) return;
    this.completion = null;
    if (at('line').value !== value) return;
    Object.assign(this, { offers: found.suggestions, chosen: null });
    at('offers').replaceChildren(...this.offers.map(({ line, meaning }, i) => make('button',
      { type: 'button', tabIndex: -1, className: i ? '' : 'chosen', onclick: () => this.take(i) }, make('code', {}, line), make('small', {}, meaning))),
    found.usage ? make('p', {}, found.usage) : '');
    at('offers').hidden = !this.offers.length && !found.usage;
    at('hint').textContent = this.offers.length ? `Tab completes: ${this.offers[0].line}` : found.hint ?? '';
    if (completion.isWanted && this.offers.length) this.take(0);
  }

  take(index) {
    const { line } = this.offers[index];
    at('line').value = line + at('line').value.slice(at('line').selectionStart);
    at('line').focus();
    at('line').setSelectionRange(line.length, line.length);
    this.offer();
  }

  choose(way) {
    this.chosen = ((this.chosen ?? 0) + way + this.offers.length) % this.offers.length;
    [...at('offers').children].forEach((one, i) => one.classList.toggle('chosen', i === this.chosen));
    at('hint').textContent = this.offers[this.chosen].line;
  }

  hearKey(event) {
    const isOffered = !at('offers').hidden && this.offers.length > 0;
    // The offers on screen are for an older text, and taking one would drop the keys typed since.
    if (event.key === 'Tab' && !event.shiftKey && this.completion) this.completion.isWanted = true;
    else if (event.key === 'Tab' && !event.shiftKey && isOffered) this.take(this.chosen ?? 0);
    else if (event.key === 'Escape' && !at('offers').hidden) at('offers').hidden = true;
    else if (event.key === 'Escape' && at('busy').hidden) at('step').focus();
    else if (isOffered && (event.key === 'ArrowUp' || event.key === 'ArrowDown')) this.choose(event.key === 'ArrowUp' ? -1 : 1);
    else if (event.key === 'ArrowUp' || event.key === 'ArrowDown') this.recall(event.key === 'ArrowUp' ? 1 : -1);
    else return;
    event.preventDefault();
    event.stopPropagation();
  }

  // What was typed before.
  recall(way) {
    at('offers').hidden = true;
    this.back = Math.max(0, Math.min(this.typed.length, this.back + way));
    at('line').value = this.back ? this.typed.at(-this.back) : '';
  }
}
