"""Desk: a student's display and the window on it, from the first visit until nobody has looked for a while.

used by: windows.py
ideas:   the window tells what it shows, a line of JSON on its standard output, and is told what to do on its standard
         input. It keeps its run in the student's folder as it goes, so whatever ends it takes nothing along.
"""

from __future__ import annotations

import asyncio
import contextlib
import os
import time
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from bounded_json import parse_json
from display import Display, last_line
from limits import Account, Limits
from roster import Trouble

PATIENCE = 10  # seconds for a window to end by itself
CRASHES = 3  # within a minute; then it isn't started again by itself
LONGEST_LINE = 1 << 20


@dataclass
class Programs:
    """What a desk needs of the machine."""

    window: list[str]
    limits: Limits = field(default_factory=Limits)


class Desk:
    def __init__(self, home: Path, room: Path, programs: Programs) -> None:
        """`home`: what the window may write. `room`: the display's files, which it may not."""
        self.home = home
        self.programs = programs
        self.shown: dict[str, Any] = {}  # what the window has told last
        self.trouble = ""
        self.scale = 1.0
        self.browsers = 0
        self.lookers = 0  # the teacher's
        self.lets_teacher_act = False
        self.left_at = time.time()  # by the last browser
        self.acted_at = time.time()
        self.part_since = time.time()
        self.wrong_before = 0  # answers, when the part was begun
        self._display = Display(room)
        self._window: asyncio.subprocess.Process | None = None
        self._listener: asyncio.Task[None] | None = None
        self._accounts: dict[int, Account] = {}
        self._crashes: list[float] = []
        self._lock = asyncio.Lock()

    @property
    def screen(self) -> Path:
        return self._display.socket

    def processes(self) -> list[int]:
        window = (
            self._window.pid if self._window and self._window.returncode is None else 0
        )
        return [one for one in (self._display.process, window) if one]

    def is_up(self) -> bool:
        return (
            self._window is not None
            and self._window.returncode is None
            and self._display.is_up()
        )

    def is_here(self, _: float) -> bool:
        """Somebody has the window in a browser."""
        return self.browsers > 0

    async def open(self, scale: float = 1.0) -> None:
        """Starts what doesn't run. `scale`: pixels of the browser's screen for one of the page's."""
        async with self._lock:
            if self.is_up():
                return
            if not self._display.is_up():
                await self._display.stop()
                await self._display.start(self.programs.limits)
            self.scale = scale
            self.trouble = ""
            await self._open_window()

    async def _open_window(self) -> None:
        limits = self.programs.limits
        seat = ["--seat", str(self.home), "--disk-quota", str(limits.disk_mb)]
        log = os.open(self._log(), os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600)
        try:
            self._window = await asyncio.create_subprocess_exec(
                *limits.around([*self.programs.window, *seat], limits.memory_mb),
                stdin=asyncio.subprocess.PIPE,
                stdout=asyncio.subprocess.PIPE,
                stderr=log,
                cwd=self.home,
                env=self._environment(),
                limit=LONGEST_LINE,
                restore_signals=False,  # who writes too large a file is told so, not ended
            )
        finally:
            os.close(log)
        self._listener = asyncio.create_task(self._listen(self._window))

    def _log(self) -> Path:
        return self.screen.with_name("window.log")

    def _environment(self) -> dict[str, str]:
        return {
            "HOME": str(self.home),
            "PATH": "/usr/bin:/bin",
            "LC_ALL": "C.UTF-8",
            "DISPLAY": self._display.name,
            "XAUTHORITY": str(self._display.cookie),
            "QT_QPA_PLATFORM": "xcb",
            "QT_SCALE_FACTOR": f"{self.scale:g}",
            "DBUS_SESSION_BUS_ADDRESS": "disabled:",
        }

    async def _listen(self, window: asyncio.subprocess.Process) -> None:
        assert window.stdout
        with contextlib.suppress(ValueError):  # a line without end
            async for line in window.stdout:
                with contextlib.suppress(ValueError):
                    self._hear(parse_json(line))
        status = await window.wait()
        if status == 0 or window is not self._window:
            return
        now = time.time()
        self._crashes = [one for one in self._crashes if now - one < 60] + [now]
        if len(self._crashes) >= CRASHES:
            self.trouble = f"Orrery has crashed {CRASHES} times within a minute: {last_line(self._log())}"
        elif self.browsers and self._display.is_up():
            await self._open_window()

    def _hear(self, shown: dict[str, Any]) -> None:
        if [shown.get("lab"), shown.get("part")] != [
            self.shown.get("lab"),
            self.shown.get("part"),
        ]:
            self.part_since = time.time()
            self.wrong_before = int(shown.get("wrong", 0))
        self.shown = shown

    def tell(self, words: str) -> bool:
        """One line for the window; false = there is none."""
        if not self.is_up() or not self._window or not self._window.stdin:
            return False
        self._window.stdin.write(words.encode() + b"\n")
        return True

    def settle_accounts(self, now: float) -> None:
        running = self.processes()
        for gone in set(self._accounts) - set(running):
            del self._accounts[gone]
        for process in running:
            account = self._accounts.setdefault(
                process, Account(self.programs.limits.processor, now)
            )
            with contextlib.suppress(ProcessLookupError):
                account.settle(process, now)

    def is_left(self) -> bool:
        """Long enough to end its programs."""
        idle = time.time() - self.left_at > self.programs.limits.idle_minutes * 60
        return self.is_up() and self.browsers + self.lookers == 0 and idle

    async def close(self) -> None:
        """The window keeps its run and ends; who doesn't is ended."""
        async with self._lock:
            window, self._window = self._window, None
            if window and window.returncode is None:
                await end(window)
            if self._listener:
                await self._listener
            await self._display.stop()


async def end(window: asyncio.subprocess.Process) -> None:
    with contextlib.suppress(ProcessLookupError):
        os.kill(window.pid, 18)  # SIGCONT: it may have been stopped for a moment
    if window.stdin:
        window.stdin.close()  # the window takes that for a farewell
    try:
        await asyncio.wait_for(window.wait(), PATIENCE)
    except TimeoutError:
        window.kill()
        await window.wait()


def check_room(folder: Path) -> None:
    """A path of a socket may have 107 bytes."""
    if len(os.fsencode(folder / "screen")) > 107:
        raise Trouble(
            f"{folder}: this path is too long for a display's socket; set TMPDIR to a shorter one"
        )
