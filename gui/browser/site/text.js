// A text page's own part: the cluster beside it, at the moment that the text speaks of.
//   used by: text.html    uses: index.html in a frame (page/beside.js has its side of the talk)
'use strict';

const script = document.currentScript;
const isWide = matchMedia('(min-width: 68rem)');
const at = (id) => document.getElementById(id);

class Beside {
  constructor() {
    addEventListener('message', ({ data, source }) => {
      if (!this.frame || source !== this.frame.contentWindow || data?.orrery !== 'ready') return;
      this.isReady = true;
      this.tell();
    });
    at('close').onclick = () => this.show(false);
    addEventListener('keydown', (event) => event.key === 'Escape' && !isWide.matches && this.show(false));
  }

  // One core for all moments: it is loaded when the first is looked at.
  open(run) {
    this.wanted = run;
    if (!this.frame) {
      this.frame = document.createElement('iframe');
      this.frame.title = 'The cluster';
      // From a disk only the page that holds everything can start.
      this.frame.src = `${script.dataset.up}${location.protocol === 'file:' ? 'orrery' : 'index'}.html`;
      at('beside').append(this.frame);
    }
    this.show(true);
    if (this.isReady) this.tell();
  }

  tell() {
    at('moment').textContent = this.wanted.title;
    this.frame.contentWindow.postMessage({ orrery: 'open', ...this.wanted, title: 'The cluster' }, '*');
  }

  show(isShown) {
    at('beside').hidden = !isShown;
    document.body.classList.toggle('with-cluster', isShown);
    if (isShown && !isWide.matches) at('close').focus();
    else if (!isShown) this.last?.focus({ preventScroll: true });
  }
}

const beside = new Beside();

// A defect is called by its card and its name, a script by its own.
function titleOf(place) {
  const cells = [...place.querySelectorAll('td')].map((one) => one.firstChild);
  if (!cells.length) return (place.querySelector('h2') ?? document.querySelector('h1')).textContent;
  return cells[1]?.nodeName === 'CODE' ? `${cells[0].textContent} ${cells[1].textContent}` : cells[0].textContent;
}

// The run up to one of its lines; without a line up to the moment that it is about.
function play(place, line = null) {
  const runs = JSON.parse(at('runs').textContent);
  const { text, at: moment, view } = runs[place.dataset.run];
  for (const one of document.querySelectorAll('[aria-current="step"]')) one.removeAttribute('aria-current');
  line?.setAttribute('aria-current', 'step');
  const count = line ? Number(line.dataset.line) : Infinity;
  const title = line?.textContent ?? titleOf(place);
  beside.last = line ?? place.querySelector('.play');
  beside.open({ title, name: `${place.dataset.run}.crank`, text: text.split('\n').slice(0, count).join('\n'), at: line ? '' : moment, view });
}

function addWays(place) {
  const button = document.createElement('button');
  Object.assign(button, { type: 'button', className: 'play', textContent: 'Open the run', onclick: () => play(place) });
  if (place.matches('tr')) place.firstElementChild.append(' ', button);
  else if (place.querySelector('h2')) place.querySelector('h2').after(button);
  else place.prepend(button);
  for (const line of place.querySelectorAll('[data-line]')) {
    Object.assign(line, { tabIndex: 0, title: 'Show the cluster after this line', onclick: () => play(place, line) });
    line.setAttribute('role', 'button');
    line.onkeydown = (event) => {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      play(place, line);
    };
  }
}

// What doesn't fit becomes a card for each row.
function fitTables() {
  for (const table of document.querySelectorAll('table')) {
    table.classList.remove('wide-table');
    table.classList.toggle('wide-table', table.scrollWidth > table.parentElement.clientWidth || innerWidth < 600);
  }
}

function begin() {
  const places = [...document.querySelectorAll('[data-run]')];
  places.forEach(addWays);
  const first = places.find((one) => one.id && location.hash === `#${one.id}`) ?? places[0];
  if (first && isWide.matches) play(first);
  fitTables();
  document.body.dataset.ready = 'yes';
}

// Another text comes beside the same cluster: its core stays loaded.
async function turnTo(address) {
  const answer = await fetch(address);
  const next = new DOMParser().parseFromString(await answer.text(), 'text/html');
  if (!answer.ok || !next.getElementById('runs')) throw new Error('no text');
  if (address !== location.href) history.pushState(null, '', address);
  document.title = next.title;
  script.dataset.up = next.querySelector('script[data-up]').dataset.up;
  for (const part of ['main', 'nav', 'body > header > .home', '#runs']) document.querySelector(part).replaceWith(next.querySelector(part));
  begin();
  (document.getElementById(location.hash.slice(1)) ?? document.body).scrollIntoView();
}

// The way home leads to the cluster's own page.
function isText(link) {
  const place = link?.href.split(/[?#]/)[0];
  return place?.endsWith('.html') && link.origin === location.origin && place !== document.querySelector('.home')?.href &&
    link.pathname !== location.pathname;
}

try {
  const { mode } = JSON.parse(localStorage.getItem('orrery')) ?? {};
  if (mode) document.documentElement.dataset.mode = mode;
} catch { /* the system's choice, then */ }

begin();
addEventListener('resize', fitTables);
addEventListener('popstate', () => turnTo(location.href).catch(() => location.reload()));
document.addEventListener('click', (event) => {
  const link = event.target.closest('a');
  const isPlain = event.button === 0 && !event.ctrlKey && !event.metaKey && !event.shiftKey && !event.altKey;
  if (!beside.frame || location.protocol === 'file:' || !isPlain || !isText(link)) return;
  event.preventDefault();
  turnTo(link.href).catch(() => { location.href = link.href; });
});
