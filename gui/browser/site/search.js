// The site's search box. It loads search-index.js on first use, as a script because a page opened from disk cannot fetch.
'use strict';

/** @typedef {{url: string, page: string, heading: string, text: string}} Section */

const kMostResults = 12;
const kSiteRoot = new URL('.', /** @type {HTMLScriptElement} */ (document.currentScript).src);
const searchBox = /** @type {HTMLInputElement} */ (document.getElementById('search'));
const searchResults = /** @type {HTMLElement} */ (document.getElementById('search-results'));
/** @type {Promise<Section[]> | undefined} */
let searchIndex;

/** @returns {Promise<Section[]>} */
function loadSearchIndex() {
  return new Promise((resolve, reject) => {
    const element = document.createElement('script');
    element.src = new URL('search-index.js', kSiteRoot).href;
    element.onload = () => resolve(Reflect.get(globalThis, 'orrerySearchIndex'));
    element.onerror = reject;
    document.head.append(element);
  });
}

/**
 * Returns 0 unless the section has every word. A word counts most in a heading.
 * @param {Section} section
 * @param {string[]} words
 */
function relevance({ page, heading, text }, words) {
  const scores = words.map((word) => (heading.toLowerCase().includes(word) ? 10 : 0) + (page.toLowerCase().includes(word) ? 3 : 0)
    + Math.min(5, text.toLowerCase().split(word).length - 1));
  return scores.includes(0) ? 0 : scores.reduce((sum, score) => sum + score, 0);
}

/**
 * @param {Section} section
 * @param {string} word
 */
function resultLink({ url, page, heading, text }, word) {
  const link = document.createElement('a');
  const excerpt = document.createElement('small');
  const start = Math.max(0, text.toLowerCase().indexOf(word) - 40);
  link.href = new URL(url, kSiteRoot).href;
  excerpt.textContent = `${start > 0 ? '…' : ''}${text.slice(start, start + 120)}…`;
  link.append(heading === page ? page : `${page}: ${heading}`, excerpt);
  return link;
}

async function showSearchResults() {
  searchIndex ??= loadSearchIndex();
  const sections = await searchIndex.catch(() => null);
  if (!sections) searchIndex = undefined;
  const words = searchBox.value.toLowerCase().split(/\s+/).filter(Boolean);
  const found = (sections ?? []).map((section) => ({ section, score: relevance(section, words) })).filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score).slice(0, kMostResults);
  const none = sections ? 'No page has all of these words.' : 'The search index could not be loaded.';
  searchResults.replaceChildren(...found.length ? found.map(({ section }) => resultLink(section, words[0])) : [none]);
  searchResults.hidden = words.length === 0;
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
