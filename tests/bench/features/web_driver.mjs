// Types lines into the web app for tests/bench/features/run, with the protocol of window_driver.cc.
//   use: web_driver.mjs CHROMIUM SITE
import { createInterface } from 'node:readline';
import { Browser } from '../../page/browser.mjs';
import { serve } from '../../page/server.mjs';

/**
 * Runs in the page. Its value is the line's own error, or an empty string. A request in the background may fail.
 * @param {string} line
 */
const typing = (line) => `(async () => {
  at('line').value = ${JSON.stringify(line)};
  at('command').requestSubmit();
  do await new Promise((resolve) => { setTimeout(resolve, 10); }); while (at('run').ariaBusy === 'true');
  return at('refused').textContent;
})()`;

const [program, site] = process.argv.slice(2);
const { address, close } = await serve(site, '/');
const page = await Browser.open(program, `${address}index.html`);
try {
  await page.explore();
  let error = '';
  for await (const line of createInterface({ input: process.stdin })) {
    if (line) error ||= await page.ask(typing(line));
    else console.log(error || 'done');
  }
} finally {
  await page.close();
  close();
}
