#!/usr/bin/env node
// How fast the page is in Chromium: to its first picture, from a press of Step to its picture, and in steps a second. On a machine
// that has nothing else to do; it takes half a minute there.
//   use: measure.mjs CHROMIUM SITE [MEGABITS]        SITE: a folder, or an address that a server has
//   MEGABITS: the folder comes from a server, over a line that carries so many a second
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Browser } from './browser.mjs';
import { serve } from './server.mjs';

const [program, site, megabits] = process.argv.slice(2);
const server = megabits && await serve(site, '/', Number(megabits));
const address = server ? `${server.address}index.html` : site.startsWith('http') ? site : pathToFileURL(resolve(site, 'orrery.html')).href;
const kPresses = 300;
const kSteps = 200_000;

const share = (all, part) => Math.round(all.toSorted((a, b) => a - b)[Math.floor(all.length * part)]);

const page = await Browser.open(program, address);
try {
  const first = [];
  for (let i = 0; i < 5; ++i) {
    await page.go(address);
    await page.until('performance.getEntriesByName("first-picture").length > 0');
    first.push(await page.ask('performance.getEntriesByName("first-picture")[0].startTime'));
  }
  console.log(`First picture after ${share(first, 0.5)} ms`);
  await page.explore();
  await page.click('#to-overview');
  // From the press to the first thing that is painted in the cluster view.
  const pressed = await page.ask(`(async () => {
    const { show } = Painter.prototype;
    let painted = () => {};
    Painter.prototype.show = function (canvas, picture) {
      show.call(this, canvas, picture);
      if (canvas.closest('#panel-cluster')) painted();
    };
    const out = [];
    const pause = (millis) => new Promise((resolve) => { setTimeout(resolve, millis); });
    for (let i = 0; i < ${kPresses}; ++i) {
      // There is always something to tell.
      if (i % 8 === 0) {
        at('line').value = 'put hello world &';
        at('command').requestSubmit();
        await pause(400);
      }
      const began = performance.now();
      const done = new Promise((resolve) => { painted = resolve; });
      at('step').click();
      await done;
      out.push(performance.now() - began);
      await pause(20);
    }
    return out;
  })()`);
  console.log(`Step to its picture: ${share(pressed, 0.5)} ms, ${share(pressed, 0.95)} ms at the 95th percentile`);
  const steps = await page.ask(`(async () => {
    const core = Core.ofPage(() => {});
    await core.ask('execute', { line: 'cluster 3' });
    const began = performance.now();
    await core.ask('execute', { line: 'step ${kSteps}' });
    return ${kSteps} / (performance.now() - began) * 1000;
  })()`);
  console.log(`${Math.round(steps)} steps a second`);
} finally {
  await page.close();
  server?.close();
}
