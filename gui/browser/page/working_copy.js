// A program or a run that is open in this tab. It knows which stored version it was made from, and replaces only that one.
/// <reference path="./globals.d.ts" />
/* global Versions */
/* exported WorkingCopy */
'use strict';

class WorkingCopy {
  /**
   * @param {WorkStore} work
   * @param {Version['kind']} kind
   * @param {string} name
   * @param {Version} [base] By default, the newest version.
   */
  constructor(work, kind, name, base = work.current(kind, name)[0]) {
    this.work = work;
    this.kind = kind;
    this.name = name;
    /** @type {Version | undefined} */
    this.base = base;
    this.writer = Versions.newId();
  }

  /** @param {Version} version */
  checkOut(version) {
    this.base = version;
    this.writer = Versions.newId();
  }

  /** Undefined if nothing is stored yet. */
  get value() {
    return structuredClone(this.base?.value ?? undefined);
  }

  /** @param {unknown} value */
  equals(value) {
    return JSON.stringify(value) === JSON.stringify(this.base?.value);
  }

  /** @param {unknown} value */
  save(value) {
    const { work, kind, name, writer, base } = this;
    if (this.equals(value)) return;
    const twins = work.current(kind, name).filter((one) => this.equals(one.value));
    this.base = Versions.successor({ kind, name, writer, value: structuredClone(value) }, base ? [base, ...twins] : []);
    work.add(this.base);
  }

  /** @param {Version} rival This copy replaces it, without a change. Two tabs that do so to each other's both keep their own. */
  supersede(rival) {
    const { work, kind, name, writer, base } = this;
    if (!base) return;
    this.base = Versions.successor({ kind, name, writer, value: base.value }, [base, rival]);
    work.add(this.base);
  }

  /** The version that someone else has made from this one. */
  get newer() {
    const current = this.work.current(this.kind, this.name);
    if (!this.base) return current.at(0);
    const id = Versions.idOf(this.base);
    return current.find((one) => Versions.idOf(one) !== id && Versions.includes(one, id));
  }

  /** The different versions that were made independently of this one. */
  get rivals() {
    const { newer } = this;
    return this.work.current(this.kind, this.name).filter((one) => one !== newer && !this.equals(one.value));
  }
}
