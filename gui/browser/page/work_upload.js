// Exchanges versions between the page's work store and the class server, until each has all of the other's.
/// <reference path="./globals.d.ts" />
/* global Versions */
/* exported WorkUpload */
'use strict';

const kLongestUpload = 2_000_000; // characters in one message
const kSlowServerMillis = 5000;
const kLostRequestMillis = 60_000;

/** @typedef {{work: Version[], since: string, refused?: Record<string, string>}} WorkNews */

class WorkUpload {
  /**
   * @param {WorkStore} work
   * @param {WorkNews} news All that the server has.
   */
  constructor(work, news) {
    this.work = work;
    this.since = news.since;
    /** @type {Map<string, string>} Why the server does not take a version, by the version's key. */
    this.refused = new Map();
    work.isUploading = true;
    work.confirm(news.work);
  }

  /** The smallest first, so that a large draft holds up nothing else. */
  get waiting() {
    return this.work.unsent.filter((one) => !this.refused.has(Versions.keyOf(one)))
      .map((version) => ({ version, size: JSON.stringify(version).length })).sort((a, b) => a.size - b.size);
  }

  get isBehind() {
    return this.waiting.length > 0;
  }

  /**
   * Resolves when the server has all the work, or cannot be reached.
   * @param {() => Promise<unknown>} tell Sends the next message, unless one is under way.
   */
  async flushed(tell) {
    for (const end = Date.now() + kSlowServerMillis; this.isBehind && !this.work.uploadTrouble && Date.now() < end;) {
      await Promise.all([tell(), new Promise((resolve) => { setTimeout(resolve, 50); })]);
    }
  }

  message() {
    let total = 0;
    const work = this.waiting.filter(({ size }, i) => (total += size) <= kLongestUpload || i === 0).map(({ version }) => version);
    return { work, since: this.since };
  }

  /**
   * Resolves to the server's answer, or to null if there is none.
   * @template {WorkNews} Answer
   * @param {{work: Version[]}} message
   * @param {(signal: AbortSignal) => Promise<Answer>} send
   */
  async exchange(message, send) {
    const slow = setTimeout(() => this.report('The classroom server is not responding.'), kSlowServerMillis);
    try {
      const answer = await send(AbortSignal.timeout(kLostRequestMillis));
      for (const [key, why] of Object.entries(answer.refused ?? {})) this.refused.set(key, why);
      this.since = answer.since;
      this.work.confirm([...message.work.filter((one) => !this.refused.has(Versions.keyOf(one))), ...answer.work]);
      this.report(this.work.unsent.map((one) => this.refused.get(Versions.keyOf(one))).find(Boolean) ?? '');
      return answer;
    } catch (error) {
      const { isLinkGone, message: why } = /** @type {Error & {isLinkGone?: boolean}} */ (error);
      this.report(isLinkGone ? 'This link no longer works. Ask your teacher for your new one, and open it in this browser.' : why);
      return null;
    } finally {
      clearTimeout(slow);
    }
  }

  /** @param {string} trouble */
  report(trouble) {
    Object.assign(this.work, { uploadTrouble: trouble, isUploading: !trouble });
    this.work.announce('status');
  }
}
