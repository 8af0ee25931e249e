// Starts, joins and ends `orrery classroom` for the tests that use it in a browser.
import { spawn } from 'node:child_process';
import { once } from 'node:events';

// Returns the process, the students' link and the teacher's link.
export async function startClass(orrery, folder, port, { cwd, flags = [] } = {}) {
  const server = spawn(orrery, ['classroom', '--listen', `127.0.0.1:${port}`, '--folder', folder, ...flags], { cwd, stdio: ['ignore', 'pipe', 'inherit'] });
  let output = '';
  await new Promise((resolve, reject) => {
    server.once('exit', () => reject(new Error(`the classroom server did not start: ${output}`)));
    // The listener stays, because the server would block on a full pipe.
    server.stdout.on('data', (piece) => {
      output += piece;
      if (output.includes('Ctrl+C')) resolve();
    });
  });
  const [door, teacher] = [...output.matchAll(/http:\S+/g)].map(([link]) => link);
  return { server, door, teacher };
}

export async function end({ server }, signal) {
  if (server.kill(signal)) await once(server, 'exit');
}

// Joins the class as a student. `seat` is the student's link, or empty if the name was refused.
export async function come(door, name, id = '') {
  const answer = await fetch(door, { method: 'POST', body: new URLSearchParams({ name, id }), redirect: 'manual' });
  return { status: answer.status, seat: answer.status === 303 ? new URL(answer.headers.get('location'), door).href : '' };
}

// The values of the versions of one kind that the server has of a student.
export async function workAt(seat, kind) {
  const { work } = await (await fetch(`${seat}kept`)).json();
  return work.filter((one) => one.kind === kind && one.value !== null).map(({ value }) => value);
}
