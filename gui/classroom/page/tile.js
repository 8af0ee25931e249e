// A student's tile: name, cluster, parts, and where he is or why he may need help.
//   used by: class.js
const TERMS = ["#56b4e9", "#e69f00", "#cc79a7", "#f0e442"];
const SVG = "http://www.w3.org/2000/svg";

export function made(name, className = "", text = "") {
  const out = document.createElement(name);
  out.className = className;
  out.textContent = text;
  return out;
}

function drawn(name, attributes, text = "") {
  const out = document.createElementNS(SVG, name);
  for (const [key, value] of Object.entries(attributes)) out.setAttribute(key, value);
  out.textContent = text;
  return out;
}

// The cluster as the student's window shows it, small: each member in its term's colour, the leader with a ring.
function stage(members) {
  const out = drawn("svg", { viewBox: "0 0 140 66", "aria-hidden": "true" });
  const at = members.map((_, i) => {
    const turn = (2 * Math.PI * i) / members.length - Math.PI / 2;
    return [70 + 38 * Math.cos(turn), 33 + 20 * Math.sin(turn)];
  });
  at.forEach(([x, y], i) => at.slice(i + 1).forEach(([a, b], later) => {
    const j = i + 1 + later;
    const isCut = members[i].cut?.includes(j + 1) || members[j].cut?.includes(i + 1);
    out.append(drawn("line", { class: isCut ? "wire cut" : "wire", x1: x, y1: y, x2: a, y2: b }));
  }));
  members.forEach((member, i) => {
    const [cx, cy] = at[i];
    if (member.is === "down") {
      out.append(drawn("circle", { class: "down", cx, cy, r: 7 }));
      return;
    }
    if (member.is === "leader") out.append(drawn("circle", { class: "lead", cx, cy, r: 10 }));
    out.append(drawn("circle", { cx, cy, r: 7, fill: TERMS[(member.term + 3) % 4] }));
    out.append(drawn("text", { x: cx, y: cy + 3 }, String(member.term)));
  });
  return out;
}

function segments(student) {
  const out = made("div", "parts");
  student.done.forEach((done, i) => {
    out.append(made("i", done ? "done" : i + 1 === student.part ? "now" : ""));
  });
  return out;
}

// `onMore`: what else can be done about the student.
export function tile(student, onMore) {
  const out = made("div", `tile${student.help ? " help" : ""}${student.here ? "" : " away"}`);
  out.dataset.seat = student.seat;
  const look = made("a");
  look.href = `${student.seat}/`;
  const name = student.name || `Seat ${student.seat}`;
  const lab = student.lab ? `Lab ${student.number} \u00b7 ${student.lab}` : "\u00a0";
  look.append(made("b", "", name), made("span", "lab", lab), stage(student.members), segments(student), made("small", "", student.help || student.words));
  look.title = student.told ?? "";
  const more = made("button", "more", "\u22ef");
  more.setAttribute("aria-label", `${name}: link, seat`);
  more.addEventListener("click", onMore);
  out.append(look, more);
  return out;
}
