"""Display: a screen for one student: an X server that nobody reaches but through a file of the class's.

used by: desk.py
ideas:   TigerVNC's Xvnc takes the size that the browser asks for, sends sharp text, and keeps the two clipboards alike.
         It listens on no port. Its cookie lies where the windows of others can't read it.
"""

from __future__ import annotations

import asyncio
import os
import secrets
from pathlib import Path

from limits import Limits
from roster import Trouble

SLOW = 30  # seconds; a machine may be busy
# No port, neither for X nor for VNC. `-listen local` is what keeps two displays from taking the same number.
OPTIONS = (
    "-nolisten tcp -listen local -rfbport -1 -rfbunixmode 0600 -SecurityTypes None -AlwaysShared "
    "-geometry 1280x800 -depth 24 -FrameRate 30 -s 0"
)


def cookie_file(cookie: bytes) -> bytes:
    """As libXau reads it: for every display, by the rule MIT-MAGIC-COOKIE-1."""
    any_host = 0xFFFF

    def counted(words: bytes) -> bytes:
        return len(words).to_bytes(2) + words

    return (
        any_host.to_bytes(2)
        + counted(b"")
        + counted(b"")
        + counted(b"MIT-MAGIC-COOKIE-1")
        + counted(cookie)
    )


class Display:
    def __init__(self, folder: Path) -> None:
        """`folder`: this display's own; nobody else may look into it."""
        self.socket = folder / "screen"
        self.cookie = folder / "cookie"
        self.name = ""
        self._process: asyncio.subprocess.Process | None = None

    async def start(self, limits: Limits) -> None:
        self.socket.unlink(missing_ok=True)
        self.cookie.write_bytes(cookie_file(secrets.token_bytes(16)))
        self.cookie.chmod(0o600)
        told, tells = os.pipe()
        command = ["Xvnc", "-displayfd", str(tells), "-auth", str(self.cookie)]
        command += ["-rfbunixpath", str(self.socket), *OPTIONS.split()]
        log = os.open(
            self.socket.with_name("display.log"),
            os.O_WRONLY | os.O_CREAT | os.O_TRUNC,
            0o600,
        )
        self._process = await asyncio.create_subprocess_exec(
            *limits.around(command, limits.display_mb),
            pass_fds=[tells],
            env={"PATH": os.environ.get("PATH", os.defpath), "LC_ALL": "C.UTF-8"},
            stdout=log,
            stderr=log,
        )
        os.close(log)
        os.close(tells)
        number = await number_told(told)
        if not number:
            await self.stop()
            raise Trouble(
                f"No display could be started: {last_line(self.socket.with_name('display.log'))}"
            )
        self.name = f":{number}"

    @property
    def process(self) -> int:
        return self._process.pid if self._process else 0

    def is_up(self) -> bool:
        return self._process is not None and self._process.returncode is None

    async def stop(self) -> None:
        if self._process and self._process.returncode is None:
            self._process.terminate()
            await self._process.wait()
        self._process = None


async def number_told(told: int) -> str:
    """What the server writes when it is ready; empty = it has ended, or is far too slow."""
    loop = asyncio.get_running_loop()
    reader = asyncio.StreamReader()
    with os.fdopen(told, "rb") as pipe:
        transport, _ = await loop.connect_read_pipe(
            lambda: asyncio.StreamReaderProtocol(reader), pipe
        )
        try:
            return (await asyncio.wait_for(reader.readline(), SLOW)).decode().strip()
        except TimeoutError:
            return ""
        finally:
            transport.close()


def last_line(log: Path) -> str:
    lines = log.read_text("utf-8", "replace").split("\n")
    return next((line for line in reversed(lines) if line.strip()), "it printed no message")
