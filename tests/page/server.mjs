// A site on this machine's own address, as a web server has it.
//   used by: use_site.mjs, measure.mjs
import { createReadStream, existsSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import { extname, join } from 'node:path';

const kTypes = { '.html': 'text/html', '.css': 'text/css', '.js': 'text/javascript', '.svg': 'image/svg+xml' };
const kPiece = 16_384; // bytes

// `under`: the path that it lies below. `megabits`: what the line to it carries in a second, for all files together.
export async function serve(site, under = '/', megabits = Infinity) {
  const asked = [];
  let free = 0; // when the line is
  const carry = async (bytes) => {
    const now = performance.now();
    free = Math.max(now, free) + bytes * 8 / (megabits * 1000);
    if (free > now) await new Promise((resolve) => { setTimeout(resolve, free - now); });
  };
  const server = createServer(async ({ url }, answer) => {
    const { pathname } = new URL(url, 'http://x');
    const path = decodeURI(pathname).slice(under.length);
    asked.push(path);
    const file = join(site, path);
    const isThere = pathname.startsWith(under) && existsSync(file) && statSync(file).isFile();
    answer.writeHead(isThere ? 200 : 404, { 'content-type': kTypes[extname(path)] ?? 'application/octet-stream' });
    if (isThere) {
      for await (const piece of createReadStream(file, { highWaterMark: kPiece })) {
        await carry(piece.length);
        answer.write(piece);
      }
    }
    answer.end();
  });
  await new Promise((resolve) => { server.listen(0, '127.0.0.1', resolve); });
  const close = () => {
    server.closeAllConnections();
    server.close();
  };
  return { address: `http://127.0.0.1:${server.address().port}${under}`, asked, close };
}
