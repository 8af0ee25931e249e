"""Serves the whole site below each seat's link, so that no relative link leads out of the seat.

The site's start page is the web app, which gets the scripts that keep its work on this server. Every page gets the bar that
says whose it is.
"""

from __future__ import annotations

import hashlib
import mimetypes
from pathlib import Path
from typing import NamedTuple

APP = "index.html"
APP_SCRIPTS = ("class.js", "function.js", "member.js", "work_upload.js", "unowned_work.js")


class Served(NamedTuple):
    content: bytes | Path
    kind: str


class SeatSite:
    def __init__(self, folder: Path, replaced: dict[str, bytes | None]) -> None:
        """`replaced`: files to serve instead of the site's, or None for those to withhold."""
        self._replaced = replaced
        self._files = {one.relative_to(folder).as_posix(): one for one in folder.rglob("*") if one.is_file()}
        digest = hashlib.sha256()
        for name in ("orrery.wasm.gz", "orrery.html", "texts.json.gz"):
            digest.update(self._bytes(name) if name in self._files else b"")
        # It changes with the core and the labs, which decide what a student's lines do.
        self.fingerprint = digest.hexdigest()[:16]

    def _bytes(self, name: str) -> bytes:
        return self._replaced.get(name) or self._files[name].read_bytes()

    def _html(self, text: str, root: str) -> Served:
        """`root` leads from the page to the seat's link."""
        style = f'<link rel="stylesheet" href="{root}class.css">'
        text = text.replace("</head>", f'{style}<script src="{root}seat_bar.js" defer></script></head>', 1)
        if any(one is None for one in self._replaced.values()):
            text = text.replace("<html", "<html data-withholds-source", 1)
        return Served(text.encode(), "text/html; charset=utf-8")

    def app(self, kind: str, base: str = "./") -> Served:
        """`kind`: "work", or "look" at a student's. `base` leads to the seat whose files and links the page uses."""
        text = self._bytes(APP).decode().replace("<head>", f'<head><base href="{base}">', 1)
        text = text.replace("<body>", f'<body data-class="{kind}">', 1)
        last = '<script src="page.js"></script>'
        scripts = "".join(f'<script src="{name}"></script>\n' for name in APP_SCRIPTS)
        return self._html(text.replace(last, scripts + last, 1), "")

    def withholds(self, name: str) -> bool:
        return name in self._files and self._replaced.get(name, b"") is None

    def file(self, name: str) -> Served | None:
        if name in ("", APP):
            return self.app("work")
        if name not in self._files or self.withholds(name):
            return None
        content = self._replaced.get(name) or self._files[name]
        # The web app in one file would keep its work in the browser. Scripts read it, for the core and for exports.
        if name == "orrery.html":
            return Served(content, "text/plain; charset=utf-8")
        if name.endswith(".html"):
            return self._html(self._bytes(name).decode(), "../" * name.count("/"))
        # What is packed stays so: the page unpacks it itself.
        kind = None if name.endswith(".gz") else mimetypes.guess_type(name)[0]
        return Served(content, kind or "application/octet-stream")
