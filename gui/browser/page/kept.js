// The reader's settings, which the browser keeps for the next visit. Their work is in work_store.js.
//   used by: start.js, look.js    from: localStorage; a browser that keeps nothing is no trouble
'use strict';

const kKept = 'orrery';

const Kept = {
  all() {
    try {
      const kept = JSON.parse(localStorage.getItem(kKept));
      return kept && typeof kept === 'object' ? kept : {};
    } catch {
      return {};
    }
  },

  get(name, otherwise = null) {
    return Kept.all()[name] ?? otherwise;
  },

  // False = there is no room for it; what was kept before stays.
  set(name, value) {
    try {
      const all = Kept.all();
      const serial = Math.max(Date.now(), (all.serial ?? 0) + 1);
      localStorage.setItem(kKept, JSON.stringify({ ...all, [name]: value, serial }));
      Kept.journal?.add({ name, value, serial });
      return true;
    } catch {
      return false;
    }
  },

  // Takes over the changes that a killed browser had not written yet.
  async recover() {
    Kept.journal = new KeptJournal('orrery-journal');
    const changes = await Kept.journal.read();
    const last = Kept.get('serial', Infinity);
    for (const { name, value, serial } of changes) if (serial > last) Kept.set(name, value);
  },
};
