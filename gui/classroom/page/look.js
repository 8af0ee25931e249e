// The teacher looks over a student's shoulder. Whether keys and clicks arrive is the student's to say.
import { keepConnected } from "./screen.js";

const words = document.getElementById("words");

keepConnected(document.getElementById("screen"), (sentence) => {
  words.hidden = !sentence;
  words.textContent = sentence;
}, () => {});

async function look() {
  const news = await (await fetch("news")).json();
  document.title = `${news.title} \u2013 Orrery`;
  document.getElementById("looking").textContent = news.teacher === "acts"
    ? `${news.title} has given you control of the mouse and keyboard.`
    : `You are viewing ${news.title}'s window, read-only. ${news.title} can see that, and can give you control.`;
}

setInterval(() => look().catch(() => {}), 2000);
look().catch(() => {});
