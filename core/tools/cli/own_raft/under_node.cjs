// Runs a JavaScript program on recorded events, and probes its lines or stops it under node inspect (debuggers.h).
const fs = require("node:fs");
const inspector = require("node:inspector");
const path = require("node:path");
const url = require("node:url");

/** @type {{command: string[], event: number, file: string, line: number}} */
const plan = JSON.parse(fs.readFileSync(path.join(__dirname, "plan.json"), "utf8"));
const words = plan.command.slice(plan.command.findIndex((word, at) => at > 0 && !word.startsWith("-")));
const script = fs.realpathSync(words[0]);
const session = new inspector.Session();
/** @type {Map<string, string>} the program's own files, by script ID */
const files = new Map();
/** @type {Set<string>} */
const rows = new Set();
let event = 0;

/** @param {string} file @param {number} line counted from 1 */
function breakAt(file, line) {
  const names = [file, url.pathToFileURL(file).href].map((name) => name.replace(/\W/g, "\\$&"));
  session.post("Debugger.setBreakpointByUrl", { urlRegex: `^(${names.join("|")})$`, lineNumber: line - 1 });
}

function beginEvent() {
  if (plan.file) {
    if (event === plan.event) breakAt(plan.file, plan.line);
    return;
  }
  if (event === 1) {
    for (const file of files.values()) {
      fs.readFileSync(file, "utf8").split("\n").forEach((_, at) => breakAt(file, at + 1));
    }
  }
  session.post("Debugger.setBreakpointsActive", { active: event === 1 || event >= plan.event });
}

/** @param {string | Uint8Array} text @returns {boolean} */
function countReplies(text) {
  for (let left = Buffer.from(text).toString().split("\n").length - 1; left > 0; left--) {
    event++;
    beginEvent();
  }
  return true;
}

session.connect();
session.on("Debugger.scriptParsed", ({ params }) => {
  const file = params.url.startsWith("file:") ? url.fileURLToPath(params.url) : params.url;
  if (file.startsWith(path.dirname(script)) && !file.includes("node_modules")) files.set(params.scriptId, file);
});
if (!plan.file) {
  session.on("Debugger.paused", ({ params: { callFrames: [top] } }) => {
    const file = files.get(top.location.scriptId);
    const name = `${top.functionName}@${top.functionLocation?.lineNumber}`;
    if (file) rows.add(`${event}\t${file}\t${top.location.lineNumber + 1}\t${name}\n`);
    session.post("Debugger.resume");
  });
  process.on("exit", () => fs.writeFileSync(path.join(__dirname, "lines"), [...rows].join("")));
}
session.post("Debugger.enable");

// The lowest free descriptor is standard input's.
fs.closeSync(0);
fs.openSync(path.join(__dirname, "events"), "r");
const { writeSync } = fs;
Object.assign(process.stdout, { write: countReplies });
Object.assign(fs, {
  writeSync: (/** @type {number} */ to, /** @type {string} */ text, /** @type {never[]} */ ...rest) =>
    to === 1 && countReplies(text) ? Buffer.byteLength(text) : writeSync(to, text, ...rest),
});
process.argv = [process.argv[0], script, ...words.slice(1)];
beginEvent();
require("node:module").runMain();
