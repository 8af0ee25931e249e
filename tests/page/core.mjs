// The page's core in node, as a worker has it.
import { readFileSync } from 'node:fs';

// `site`: the folder that labs/page fills. Returns ask(name, more), which gives the answer or throws the refusal.
export async function startCore(site) {
  const code = readFileSync(`${site}/core.js`, 'utf8');
  const worker = new Function('postMessage', `${code}; return { start, ask };`)(() => {});
  const packed = (name) => ({ bytes: readFileSync(`${site}/${name}`) });
  await worker.start({ code: packed('orrery.wasm.gz'), texts: packed('texts.json.gz') });
  const ask = (name, more = {}) => {
    const answer = JSON.parse(worker.ask(JSON.stringify({ ask: name, ...more })));
    if (answer?.error) throw new Error(answer.error);
    return answer;
  };
  return ask;
}
