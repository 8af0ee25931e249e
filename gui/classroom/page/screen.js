// A display in the page: connected again whenever the network comes back, and as sharp as the browser's screen.
import RFB from "../novnc/core/rfb.js";

const SLOWEST = 8000; // milliseconds between two tries

// noVNC asks for as many pixels as the page has; a fine screen has more of them.
class SharpScreen extends RFB {
  pixels = 1;

  _screenSize() {
    const size = super._screenSize();
    return { w: size.w * this.pixels, h: size.h * this.pixels };
  }

  _requestRemoteResize() {
    this.pixels = this.fineness ?? 1;
    super._requestRemoteResize();
    this.pixels = 1;
  }
}

export function address(name) {
  const url = new URL(name, document.baseURI);
  url.protocol = url.protocol.replace("http", "ws");
  return url;
}

// `told`: says a sentence in the place of the picture, or takes it away. `setUp`: what differs between who works and who looks.
export function keepConnected(place, told, setUp) {
  let failures = 0;
  let rfb = null;

  const connect = () => {
    const url = address("screen");
    url.searchParams.set("scale", window.devicePixelRatio);
    rfb = new SharpScreen(place, url.href, { shared: true });
    rfb.background = "transparent";
    rfb.scaleViewport = true;
    rfb.qualityLevel = 9;
    setUp(rfb);
    rfb.addEventListener("connect", () => {
      failures = 0;
      told("");
      rfb.focus();
    });
    rfb.addEventListener("disconnect", async () => {
      failures += 1;
      told(await whyNot(failures));
      setTimeout(connect, Math.min(SLOWEST, 500 * 2 ** failures));
    });
  };

  if (!("WebSocket" in window)) {
    told("This browser does not support WebSockets. Use a current Chrome, Edge, Firefox or Safari.");
    return () => null;
  }
  connect();
  // A browser may keep a page that was left, with its connection; whoever comes back to it begins anew.
  window.addEventListener("pagehide", () => rfb.disconnect());
  window.addEventListener("pageshow", (event) => { if (event.persisted) location.reload(); });
  return () => rfb;
}

async function whyNot(failures) {
  try {
    const news = await (await fetch("news")).json();
    if (news.trouble) return news.trouble;
  } catch {
    return "The connection is lost. Your work is kept, and Orrery reconnects when the network is back.";
  }
  if (failures < 4) return "One moment\u2026";
  return "The page loaded, but something between this browser and the classroom server blocks WebSockets. " +
    "Try another network, or an address that begins with https.";
}
