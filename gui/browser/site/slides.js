// Pages through the slides. On a slide with a cluster, Next first plays its commands one by one.
// The URL fragment names the slide. text.js runs the cluster.
/* global at, beside, play */
/// <reference path="./text.d.ts" />
'use strict';

const slides = [...document.querySelectorAll('main > section')];
let shown = slides[0];

/** @param {Element} slide */
const stepsOf = (slide) => [...slide.querySelectorAll('[data-line]')];

/** @param {Element} slide */
function showSlide(slide) {
  shown = slide;
  for (const one of slides) one.toggleAttribute('hidden', one !== slide);
  const position = slides.indexOf(slide) + 1;
  const track = slides.slice(0, position).reverse().find((one) => one.querySelector('h1'));
  at('place').textContent = `${track?.querySelector('h1')?.textContent}, slide ${position} of ${slides.length}`;
  history.replaceState(null, '', `#${slide.querySelector('[id]')?.id}`);
  const [start] = stepsOf(slide);
  if (start) play(slide, start);
  else beside.show(false);
}

/** @param {number} by 1 or -1 */
function advance(by) {
  const steps = stepsOf(shown);
  const step = steps[steps.findIndex((one) => one.hasAttribute('aria-current')) + by];
  const slide = slides[slides.indexOf(shown) + by];
  if (step) play(shown, step);
  else if (slide) showSlide(slide);
}

/** @param {string} fragment */
function showNamed(fragment) {
  showSlide(document.getElementById(fragment.slice(1))?.closest('section') ?? slides[0]);
}

at('previous').onclick = () => advance(-1);
at('next').onclick = () => advance(1);
addEventListener('keydown', (event) => {
  const by = { ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 }[event.key];
  if (!by || event.altKey || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  advance(by);
});
for (const link of document.querySelectorAll('a')) {
  link.onclick = (event) => {
    event.preventDefault();
    showNamed(link.hash);
  };
}
showNamed(location.hash);
