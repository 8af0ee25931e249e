// The run as the page's parts see it: acts go in, and each part hears how the run stands after them.
//   used by: every part of the page    uses: client.js
'use strict';

class Run extends EventTarget {
  constructor(core) {
    super();
    Object.assign(this, { core, stand: null, chosen: null, member: 1, pinned: 0, pending: 0 });
    this.beginAnew();
  }

  // Whoever waits for a core whose place another one takes is let go: letGo(null).
  beginAnew() {
    this.stopped = new Promise((resolve) => { this.letGo = resolve; });
  }

  // One of the core's acts. Resolves when the answer is there; false = it was refused.
  async act(name, more = {}) {
    const { core, chosen } = this;
    const requestedAt = performance.now();
    const answers = await this.wait(Promise.all([core.ask(name, more, InputQueue.label(name, more)),
      chosen && core.ask('outdated', { ref: chosen })]));
    const [stand, selection] = answers ?? [];
    if (!stand) return false;
    if (selection?.outdated && chosen === this.chosen && (stand.step !== this.stand.step || stand.branch !== this.stand.branch)) this.chosen = null;
    return this.hear({ ...stand, request: name, requestedAt });
  }

  execute(line) {
    return this.act('execute', { line });
  }

  // What the lab says to it; null = it can't.
  async lab(more) {
    const answer = await this.wait(this.core.ask('lab', more, InputQueue.label('lab', more)));
    if (!answer) return null;
    // Who stops a lab's act gets how the run stands.
    this.hear(answer.stand ?? answer);
    if (!answer.lab?.error) return answer.lab ?? null;
    this.complain(answer.lab.error);
    return null;
  }

  hear(stand) {
    // A selection belongs to one cluster.
    if (stand.generation !== this.stand?.generation) Object.assign(this, { chosen: null, pinned: 0, member: 1 });
    this.stand = stand;
    this.tell('stand');
    return !stand.refused;
  }

  // Laying out a picture's invisible buttons takes as long as painting it. After a step they wait for the next frame, so that the
  // picture comes first. A command takes longer than a frame anyway, and is spared the second one.
  get defersButtons() {
    return !this.stand.output && !document.hidden;
  }

  choose(ref, pins = true) {
    this.chosen = ref;
    if (ref?.[1] > 0) this.member = ref[1];
    if (pins && ref?.[0] === 1) this.pinned = ref[1];
    this.tell('chosen');
  }

  // All panels show this member; with 0 they follow the steps.
  pin(member) {
    this.pinned = member;
    this.choose(member ? [1, member, '0', ''] : null);
  }

  async goToViolation(step) {
    if (await this.act('violation', { step })) this.choose(this.stand.chosen?.[0] ? this.stand.chosen : null);
  }

  complain(words) {
    this.tell('trouble', words);
  }

  tell(name, detail = null) {
    this.dispatchEvent(new CustomEvent(name, { detail }));
  }

  // Answers that are asked for at one time arrive at one time, so the headline and the pictures never show different steps.
  together(answer) {
    if (!this.batch) queueMicrotask(() => { this.batch = null; });
    const batch = this.batch ??= [];
    batch.push(answer);
    return this.wait(answer.finally(() => Promise.allSettled(batch)));
  }

  async wait(answer) {
    if (++this.pending === 1) this.tell('busy', true);
    try {
      return await Promise.race([answer, this.stopped]);
    } catch (error) {
      this.complain(error.message);
      return null;
    } finally {
      if (--this.pending === 0) this.tell('busy', false);
    }
  }
}
