#!/usr/bin/env node
// The site's texts: every link leads to something that is there, and every figure and example opens in the page's core,
// and a page of the book or of a bug is small.
//   use: check_site.mjs SITE
import { existsSync, readFileSync, readdirSync, statSync } from 'node:fs';
import { dirname, join, normalize } from 'node:path';
import { startCore } from './core.mjs';

const kMostBytesBeforeCore = 300_000;
const [site] = process.argv.slice(2);
const pages = readdirSync(site, { recursive: true }).filter((one) => one.endsWith('.html') && one !== 'orrery.html');
const wrong = [];
let [links, runs] = [0, 0];

function checkLinks(page, text) {
  for (const [, target] of text.matchAll(/(?:href|src)="([^"]+)"/g)) {
    if (/^(https?|data|blob):/.test(target)) continue;
    links += 1;
    const [path, part] = target.split('#');
    const file = path ? normalize(join(dirname(page), path)) : page;
    if (file.startsWith('..') || !existsSync(join(site, file))) wrong.push(`${page}: ${target} leads nowhere`);
    else if (part && !part.includes('=') && !readFileSync(join(site, file), 'utf8').includes(`id="${part}"`)) {
      wrong.push(`${page}: ${target}: the page has no such part`);
    }
  }
}

const ask = await startCore(site);
for (const page of pages) {
  const text = readFileSync(join(site, page), 'utf8');
  checkLinks(page, text);
  for (const [, escaped] of text.matchAll(/ data-figure="([^"]+)"/g)) {
    runs += 1;
    const source = escaped.replace(/&(quot|#x27|lt|gt|amp);/g, (_, name) => ({ quot: '"', '#x27': "'", lt: '<', gt: '>', amp: '&' })[name]);
    const { path, text: definition, files } = JSON.parse(source);
    ask('keep', { files });
    try {
      ask('figure', { do: 'open', path, text: definition, width: 760 });
    } catch ({ message }) {
      wrong.push(`${page}: ${message}`);
    }
  }
  // A figure's page shows something before the core has loaded.
  const first = [...text.matchAll(/(?:href|src)="([^"#]+\.(?:css|js|svg))"/g)].map(([, path]) => join(dirname(page), path));
  const bytes = [page, ...first].reduce((sum, file) => sum + (statSync(join(site, file), { throwIfNoEntry: false })?.size ?? 0), 0);
  if ((/^(book|bugs)\//.test(page) || page === 'index.html') && bytes > kMostBytesBeforeCore) wrong.push(`${page} needs ${bytes} bytes before the core`);
}
console.log(`The site has ${pages.length} pages with ${links} links; ${runs} figures and examples open`);
for (const one of wrong) console.log(one);
process.exit(wrong.length === 0 && runs > 0 ? 0 : 1);
