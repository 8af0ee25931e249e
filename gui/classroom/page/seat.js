// A student's own page: the window, its keys, and the clipboard.
import { keepConnected } from "./screen.js";

const words = document.getElementById("words");
const bar = document.getElementById("teacher");
const letAct = document.getElementById("let-act");
const KEY_V = 0x76;

function told(sentence) {
  words.hidden = !sentence;
  words.textContent = sentence;
}

told("Orrery is starting\u2026");
const screen = keepConnected(document.getElementById("screen"), told, (rfb) => {
  rfb.resizeSession = true;
  rfb.fineness = window.devicePixelRatio;
  rfb.addEventListener("clipboard", (event) => copy(event.detail.text));
});

// What was copied in the window. Without https a browser lets a page write to the clipboard only in the old way.
function copy(text) {
  if (navigator.clipboard) {
    navigator.clipboard.writeText(text).catch(() => {});
    return;
  }
  const area = document.createElement("textarea");
  area.value = text;
  document.body.append(area);
  area.select();
  document.execCommand("copy");
  area.remove();
  screen().focus();
}

// The browser shall see this key, for only then it hands over what is on its clipboard; the window gets it afterwards.
window.addEventListener("keydown", (event) => {
  const pastes = (event.ctrlKey || event.metaKey) && !event.altKey && event.key.toLowerCase() === "v";
  if (pastes) event.stopImmediatePropagation();
}, true);

document.addEventListener("paste", (event) => {
  const rfb = screen();
  if (!rfb) return;
  rfb.clipboardPasteFrom(event.clipboardData.getData("text/plain"));
  rfb.sendKey(0xffe3, "ControlLeft", true);
  rfb.sendKey(KEY_V, "KeyV");
  rfb.sendKey(0xffe3, "ControlLeft", false);
});

// In full screen some browsers hand over all keys, also those that open and close windows.
document.addEventListener("fullscreenchange", () => navigator.keyboard?.lock?.());

letAct.addEventListener("click", async () => {
  await fetch("let-act", { method: "POST", body: letAct.value });
  await look();
});

async function look() {
  const news = await (await fetch("news")).json();
  document.title = `${news.title} \u2013 Orrery`;
  bar.hidden = !news.teacher;
  const acts = news.teacher === "acts";
  document.getElementById("teacher-words").textContent =
    acts ? "Your teacher can use this window too." : "Your teacher is viewing this window.";
  letAct.textContent = acts ? "View only" : "Give your teacher control";
  letAct.value = acts ? "no" : "yes";
}

setInterval(() => look().catch(() => {}), 2000);
look().catch(() => {});
