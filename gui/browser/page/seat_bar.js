// Says whose page this is, and lets them leave. A class server adds this script to every page that it serves for a seat.
'use strict';

{
  const { src } = /** @type {HTMLScriptElement} */ (document.currentScript);
  const seatLink = new URL('./', src);

  /** @type {(label: string, href: URL) => HTMLAnchorElement} */
  const link = (label, href) => Object.assign(document.createElement('a'), { textContent: label, href });

  /** @param {{name: string, seat: number, door?: string}} who Only students have the door, which is the join page. */
  const showSeat = ({ name, seat, door }) => {
    const bar = Object.assign(document.createElement('div'), { id: 'seat-bar' });
    bar.append(Object.assign(document.createElement('b'), { textContent: name, title: `This page belongs to ${name}. Keep its address to yourself.` }));
    if (!document.body.dataset.class) bar.append(link('Your work', seatLink));
    if (door) {
      // The browser sends its seats' cookies only to the join page.
      const joinPage = new URL(door, seatLink);
      const post = (/** @type {Record<string, string>} */ form) => fetch(joinPage, { method: 'POST', body: new URLSearchParams(form) });
      post({ renew: seatLink.pathname.split('/').at(-2) ?? '' }).catch(() => {});
      const leave = Object.assign(document.createElement('button'), { type: 'button', textContent: 'Leave', title: 'This browser forgets you. Your link still opens your work.' });
      leave.onclick = () => post({ forget: String(seat) }).then(() => location.replace(joinPage), () => { leave.textContent = 'Leave (the server is not responding)'; });
      bar.append(leave);
    } else bar.append(link('All students', new URL('../', seatLink)));
    (document.querySelector('body > header') ?? document.body).append(bar);
    if (document.body.dataset.class === 'work') document.title = `${name} – Orrery`;
  };

  fetch(new URL('who', seatLink)).then((answer) => answer.json()).then(showSeat).catch(() => {});
}
