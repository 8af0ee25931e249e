// The teacher's page: a tile for each student, who may need help first. Names are text wherever they stand.
import { made, tile } from "./tile.js";

const byId = (id) => document.getElementById(id);
let news = { students: [], freed: [], door: "", own: "", titles: {} };
let shownResults = null;
const progress = () => JSON.stringify(news.students.map(({ seat, name, lab, part, done, over, code }) => [seat, name, lab, part, done, over, code]));
const kNoServer = "The classroom server is not responding. This page will update when it is back.";
const kNoLink = "This link no longer works. Open the teacher's link that the server printed when it started.";
const titleOf = (lab) => news.titles[lab] ?? lab;

function countWords(students) {
  const help = students.filter((one) => one.help).length;
  const done = students.filter((one) => one.over && !one.help).length;
  const work = students.filter((one) => one.here && !one.over && !one.help).length;
  const all = `${students.length} student${students.length === 1 ? "" : "s"}`;
  return `${all}: ${help} may need help, ${work} working, ${done} done`;
}

// The lab that they have open, or the numbers of their labs if these differ.
function labWords(students) {
  const open = students.filter((one) => one.number && one.lab);
  const numbers = [...new Set(open.map((one) => one.number))].sort((a, b) => a - b);
  if (numbers.length > 1) return `Labs ${numbers.join(", ")}`;
  return open.length ? `Lab ${numbers[0]} \u00b7 ${open[0].lab[0].toUpperCase()}${open[0].lab.slice(1)}` : "";
}

function show() {
  const { students } = news;
  byId("lab").textContent = labWords(students) || byId("lab").textContent;
  byId("count").textContent = students.length
    ? countWords(students) : "Nobody is here yet. Send the link for students to your class.";
  byId("freed").hidden = news.freed.length === 0;
  byId("finder").hidden = students.length < 2;
  const wanted = byId("find").value.trim().toLowerCase();
  const found = students.filter(({ name, seat }) => `${name} seat ${seat}`.toLowerCase().includes(wanted));
  // Who moves with the keyboard stays where he is.
  const { activeElement } = document;
  const focus = activeElement?.closest?.(".tile") && [activeElement.tagName, activeElement.closest(".tile").dataset.seat];
  byId("students").replaceChildren(...found.map((one) => tile(one, () => showSeat(one))));
  if (focus) byId("students").querySelector(`[data-seat="${focus[1]}"] ${focus[0]}`)?.focus();
}

async function look() {
  news = await asked("news");
  show();
  if (shownResults && shownResults.progress !== progress()) await showResults(shownResults.lab);
}

async function asked(address, options) {
  const answer = await fetch(address, options).catch(() => { throw new Error(kNoServer); });
  if (answer.ok) return answer.json();
  if (answer.status === 404 && address === "news") throw new Error(kNoLink);
  const page = new DOMParser().parseFromString(await answer.text(), "text/html");
  throw new Error(page.querySelector("p")?.textContent ?? kNoServer);
}

const post = (address, body = "") => asked(address, { method: "POST", body });

function say(words) {
  byId("said").textContent = words;
}

async function doing(what) {
  say("One moment\u2026");
  try {
    say(await what());
  } catch (error) {
    say(error.message);
  }
}

async function copied(link) {
  const has = await navigator.clipboard?.writeText(link).then(() => true, () => false);
  return has ? `Copied: ${link}` : link;
}

// A few words, and what can be done about them. Escape changes nothing.
function askFor(title, ...inner) {
  const sheet = byId("sheet");
  const close = made("button", "", "Close");
  close.addEventListener("click", () => sheet.close());
  sheet.replaceChildren(made("h2", "", title), ...inner, close);
  if (!sheet.open) sheet.showModal();
}

function deed(words, act, className = "") {
  const out = made("button", className, words);
  out.addEventListener("click", () => {
    byId("sheet").close();
    doing(act);
  });
  return out;
}

function showSeat(student) {
  const name = student.name || `Seat ${student.seat}`;
  const linkOf = async (how) => {
    const { link } = await post(`${student.seat}/link`, how);
    return copied(new URL(`../../${link}`, document.baseURI).href);
  };
  const free = async () => {
    await post(`${student.seat}/free`);
    await look();
    return `The seat of ${name} is free. Their work stays in Results and in the exports.`;
  };
  const confirmFree = made("button", "", "Free the seat");
  confirmFree.addEventListener("click", () => askFor(`Free the seat of ${name}?`,
    made("p", "", "Their link stops working, and somebody else can join. Their work stays in Results and in the exports, and you can give them a seat again."),
    deed("Free the seat", free, "main")));
  askFor(
    name,
    made("p", "", "If the student has lost the link, send it again. It opens all of the student's work, so do not share it with others."),
    deed("Copy the student's link", () => linkOf("same"), "main"),
    deed("Make a new link and revoke the old one", () => linkOf("new")),
    confirmFree,
    idField(student, name),
  );
}

byId("freed").addEventListener("click", () => {
  const seatAgain = (seat) => async () => {
    const { link } = await post(`${seat}/again`);
    await look();
    return copied(new URL(`../../${link}`, document.baseURI).href);
  };
  askFor("Students without a seat", made("p", "", "A student who gets a seat again has all their work. Send them the new link."),
    ...news.freed.map(({ seat, name }) => deed(`Give ${name} a seat again`, seatAgain(seat))));
});

// Whoever came in without it has no line in a platform's gradebook.
function idField(student, name) {
  const out = made("form");
  const label = made("label", "field", "For grades: e-mail address or student number");
  const input = made("input");
  input.value = student.id;
  input.maxLength = 60;
  const save = async () => {
    const { id } = await post(`${student.seat}/id`, input.value);
    await look();
    return id ? `${name} is now identified as ${id} in grade exports.` : `${name} now has no e-mail address or student number in grade exports.`;
  };
  out.addEventListener("submit", (event) => {
    event.preventDefault();
    byId("sheet").close();
    doing(save);
  });
  label.append(input);
  out.append(label, made("button", "", "Save the ID"));
  return out;
}

byId("copy-link").addEventListener("click", () => doing(() => copied(new URL(`../../join/${news.door}`, document.baseURI).href)));

byId("gather").addEventListener("click", () => {
  if (news.own === "") return say("Open a lab or a cluster in your own window first: its run is what the students will see.");
  const here = news.students.filter((one) => one.here).length;
  const bring = async () => {
    const { gathered } = await post("gather");
    return `${gathered} student${gathered === 1 ? " sees" : "s see"} your state now. Their own runs are kept, one click away.`;
  };
  const where = news.own ? `Your window is at ${news.own}. ` : "";
  return askFor("Bring everyone to the state of your window?",
    made("p", "", `${where}${here} student${here === 1 ? " is" : "s are"} here now, and will switch to your run. Their own runs are kept.`),
    deed("Bring everyone", bring, "main"));
});

// A lab's points as a learning platform takes them, and pages for the students.
function forPlatform(way, words, lab) {
  const out = made("button", "", words);
  out.addEventListener("click", () => doing(async () => {
    const answer = await post(`back/${way}?lab=${encodeURIComponent(lab)}`);
    const link = made("a");
    link.href = answer.file;
    link.download = "";
    link.click();
    if (way === "html") return "The report ends with the groups of submissions that are suspiciously similar.";
    const remedy = "Add an ID under \u2026 on the student's card, or export with orrery grade --roster.";
    const included = answer.left_out ? `Not included: ${answer.left_out.replaceAll("\n", "; ")}. ${remedy}` : "All students are included.";
    return answer.warnings ? `${included} Check before importing: ${answer.warnings.replaceAll("\n", "; ")}.` : included;
  }));
  return out;
}

// Of a part its points, and a click away what was lost and typed. `at`: of its first column.
function partCell(row, at) {
  const out = made("td", "", `${row[at]} of ${row[at + 1]}`);
  const [, , , , lost, typed] = row.slice(at);
  if (!lost && !typed) return out;
  const more = made("details");
  more.append(made("summary", "", "more"), ...(lost ? [made("p", "", lost)] : []), ...(typed ? [made("pre", "", typed)] : []));
  out.append(more);
  return out;
}

// A lab's table has many columns: for a spreadsheet. Here each part is one.
function labTable([head, ...rows]) {
  const parts = head.flatMap((name, i) => (/^part \d+$|\.cc$|^program$/.test(name) ? [i] : []));
  const table = made("table");
  const line = (...cells) => table.insertRow().append(...cells);
  line(...["seat", "name", "points", ...parts.map((at) => head[at]), "remarks"].map((name) => made("th", "", name)));
  for (const row of rows) {
    const cells = parts.map((at) => (row[at] ? partCell(row, at) : made("td")));
    line(...row.slice(0, 2).map((cell) => made("td", "", cell)), made("td", "", `${row[2]} of ${row[3]}`), ...cells, made("td", "", row[4]));
  }
  return table;
}

function plainTable(rows) {
  const table = made("table");
  rows.forEach((row, i) => table.insertRow().append(...row.map((cell) => made(i ? "td" : "th", "", cell))));
  return table;
}

async function showResults(lab) {
  const isRefresh = shownResults?.lab === lab;
  const wanted = shownResults = { lab, progress: progress() };
  const rows = await asked(`results?lab=${encodeURIComponent(lab)}`);
  if (wanted !== shownResults) return "";
  const place = byId("results");
  place.hidden = rows.length === 0;
  if (rows.length === 0) return "Nobody has done anything in a lab yet.";
  const table = lab ? labTable(rows) : plainTable(rows);
  // The head of a column leads to what was lost in its lab, and back.
  for (const head of lab ? [] : table.rows[0].cells) {
    const name = head.textContent.match(/^(.*) \(of \d+\)$/)?.[1];
    if (!name) continue;
    const more = made("button", "link", titleOf(name) + head.textContent.slice(name.length));
    more.addEventListener("click", () => doing(() => showResults(name)));
    head.replaceChildren(more);
  }
  const file = made("a", "button", "For a spreadsheet (CSV)");
  file.href = `results.csv?lab=${encodeURIComponent(lab)}`;
  const back = made("button", "", "All labs");
  back.addEventListener("click", () => doing(() => showResults("")));
  const again = made("button", "", `Refresh (as of ${new Date().toLocaleTimeString()})`);
  again.addEventListener("click", () => doing(() => showResults(lab)));
  const close = made("button", "", "Close");
  close.addEventListener("click", () => {
    shownResults = null;
    place.hidden = true;
  });
  const platforms = [["html", "Report, with similar records"], ["moodle", "For Moodle"], ["canvas", "For Canvas"], ["feedback", "A page for each student"]];
  const ofLab = lab ? [...platforms.map(([way, words]) => forPlatform(way, words, lab)), back] : [];
  const parts = [made("h2", "", lab ? `Results of ${titleOf(lab)}` : "Results of all labs"), file, ...ofLab, again, close, table];
  const wasOpen = [...place.querySelectorAll("details")].map((one) => isRefresh && one.open);
  place.replaceChildren(...parts);
  place.querySelectorAll("details").forEach((one, i) => { one.open = wasOpen[i] ?? false; });
  if (!isRefresh) place.scrollIntoView();
  return "";
}

byId("see-results").addEventListener("click", () => doing(() => {
  shownResults = null;
  return showResults("");
}));
byId("find").addEventListener("input", show);

const keepLooking = () => look().then(() => byId("said").textContent === kNoServer && say(""), ({ message }) => say(message));
setInterval(keepLooking, 2000);
keepLooking();
