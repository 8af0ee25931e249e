// The smallest member that elects a leader. It votes for everybody and keeps nothing: there your work begins.
const patience = { set: "wake", ms: [150, 300] }; // Orrery draws a number between the two
let me, traced; // the debugger shows every field of `me`
const tell = (type, to = me.others) => ({ send: { type, term: me.term }, to });

const on = {
  start({ me: name, members }) { // after a crash, too: nothing of before may be left
    me = { others: members.filter((other) => other !== name), role: "follower", term: 0, votes: 0 };
    return [patience];
  },
  timer() {
    if (me.role === "leader") return [tell("I lead"), { set: "wake", ms: 50 }];
    Object.assign(me, { role: "candidate", term: me.term + 1, votes: 1 });
    return [tell("vote?"), patience];
  },
  message: ({ sender, body }) => hears[body.type](body, sender),
  ask: () => [],
};
const hears = {
  "vote?"({ term }, sender) {
    me.term = Math.max(me.term, term);
    return [tell("vote", sender), patience];
  },
  vote() {
    me.votes += 1;
    if (me.role !== "candidate" || me.votes <= (me.others.length + 1) / 2) return [];
    me.role = "leader";
    return [{ set: "wake", ms: 0 }];
  },
  "I lead"({ term }) {
    Object.assign(me, { role: "follower", term });
    return [patience];
  },
};

require("readline").createInterface({ input: process.stdin }).on("line", (line) => {
  const event = JSON.parse(line);
  if (event.on === "start") traced = event.trace;
  const effects = [...on[event.on](event), { show: { role: me.role, term: me.term } }];
  if (traced) effects.push({ trace: { state: me } });
  console.log(JSON.stringify(effects, (_, one) => (one instanceof Set ? [...one] : one instanceof Map ? Object.fromEntries(one) : one)));
});
