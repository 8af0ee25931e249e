// The site's search box. It loads search-index.js on first use, and asks the core for the definitions of a name.
/// <reference path="./text.d.ts" />
/* global definitionsOf, loadSiteScript, siteRoot */
/* exported offerDefinitions */
'use strict';

/** @typedef {{url: string, page: string, heading: string, keywords?: string, text: string}} Section */

const kMostResults = 12;
const kMaxResultsOfPage = 3;
// The book explains a subject, where a lab or the reference only uses its words.
const kBookWeight = 2;
const searchBox = /** @type {HTMLInputElement} */ (document.getElementById('search'));
const searchResults = /** @type {HTMLElement} */ (document.getElementById('search-results'));
/** @type {Promise<Section[]> | undefined} */
let searchIndex;

/** @param {string} text */
function searchable(text) {
  return text.toLowerCase().replaceAll('-', ' ');
}

/**
 * Returns 0 unless the section has every word. A word counts most in a heading or among the keywords, and several
 * count more if they stand together.
 * @param {Section} section
 * @param {string[]} words
 */
function relevance(section, words) {
  const [page, heading, text] = [section.page, `${section.heading}, ${section.keywords}`, section.text].map(searchable);
  const scores = words.map((word) => (heading.includes(word) ? 10 : 0) + (page.includes(word) ? 3 : 0) + Math.min(5, text.split(word).length - 1));
  if (scores.includes(0)) return 0;
  const together = words.length > 1 && `${heading}, ${text}`.includes(words.join(' ')) ? 10 : 0;
  return scores.reduce((sum, score) => sum + score, together) * (section.url.startsWith('book/') ? kBookWeight : 1);
}

/**
 * @param {Section[]} sections
 * @param {string[]} words
 */
function bestSections(sections, words) {
  const ranked = sections.map((section) => ({ section, score: relevance(section, words) })).filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score);
  /** @type {Section[]} */
  const best = [];
  for (const { section } of ranked) {
    if (best.length < kMostResults && best.filter(({ page }) => page === section.page).length < kMaxResultsOfPage) best.push(section);
  }
  return best;
}

/**
 * @param {Section} section
 * @param {string} word
 */
function resultLink({ url, page, heading, text }, word) {
  const link = document.createElement('a');
  const excerpt = document.createElement('small');
  const start = Math.max(0, text.toLowerCase().indexOf(word) - 40);
  link.href = new URL(url, siteRoot).href;
  excerpt.textContent = `${start > 0 ? '…' : ''}${text.slice(start, start + 120)}…`;
  link.append(heading === page ? page : `${page}: ${heading}`, excerpt);
  return link;
}

async function showSearchResults() {
  searchIndex ??= loadSiteScript('search-index.js', 'orrerySearchIndex');
  const sections = await searchIndex.catch(() => null);
  if (!sections) searchIndex = undefined;
  const words = searchable(searchBox.value).split(/\s+/).filter(Boolean);
  const found = bestSections(sections ?? [], words);
  const none = sections ? 'No page has all of these words.' : 'The search index could not be loaded.';
  searchResults.replaceChildren(...found.length ? found.map((section) => resultLink(section, words[0])) : [none]);
  searchResults.hidden = words.length === 0;
  await showDefinitions(searchBox.value.trim(), found.length > 0);
}

/**
 * A name that looks like code comes before the pages, and a plain word after them.
 * @param {string} name
 * @param {boolean} hasPages
 */
async function showDefinitions(name, hasPages) {
  // A graded class does not serve the source.
  if (!/^[\w:]{4,}$/.test(name) || 'withholdsSource' in document.documentElement.dataset) return;
  const places = await definitionsOf(name).catch(() => []);
  if (places.length === 0 || searchBox.value.trim() !== name) return;
  const links = places.map(definitionLink);
  if (!hasPages) searchResults.replaceChildren(...links);
  else if (/[_:A-Z]/.test(name)) searchResults.prepend(...links);
  else searchResults.append(...links);
}

/** @param {{url: string, path: string, code: string}} place */
function definitionLink({ url, path, code }) {
  return resultLink({ url, page: path, heading: path, text: code }, '');
}

/**
 * For a name in a source page that several definitions have.
 * @param {string} name
 * @param {{url: string, path: string, code: string}[]} places
 */
function offerDefinitions(name, places) {
  searchBox.value = name;
  searchResults.replaceChildren(...places.map(definitionLink));
  searchResults.hidden = false;
  searchBox.focus();
}

searchBox.addEventListener('input', showSearchResults);
searchBox.parentElement?.addEventListener('keydown', (event) => {
  const stops = [searchBox, ...searchResults.querySelectorAll('a')];
  const from = stops.findIndex((stop) => stop === document.activeElement);
  if (event.key === 'Escape') searchResults.hidden = true;
  else if (event.key === 'Enter' && from === 0) stops[1]?.click();
  else if (event.key === 'ArrowDown' || event.key === 'ArrowUp') stops.at((from + (event.key === 'ArrowDown' ? 1 : -1)) % stops.length)?.focus();
  else return;
  event.preventDefault();
});
document.addEventListener('click', ({ target }) => {
  if (target !== searchBox) searchResults.hidden = true;
});
