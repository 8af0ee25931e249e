"""Runs a Python program on recorded events, and probes its lines or stops it under pdb (debuggers.h)."""

import bdb
import contextlib
import json
import os
import pdb
import runpy
import sys
from pathlib import Path
from types import FrameType
from typing import Any

FOLDER = Path(__file__).parent
PLAN = json.loads((FOLDER / "plan.json").read_text())


class Driver:
    """Follows the program's lines, and counts its replies to know the current event."""

    def __init__(self, home: Path) -> None:
        self.home = str(home)
        self.replies = (FOLDER / "replies").open("rb", buffering=0)
        self.event = 0
        self.rows: dict[str, None] = {}
        self.debugger = pdb.Pdb(stdin=os.fdopen(os.dup(0)), stdout=os.fdopen(os.dup(1), "w"))

    def on_call(self, frame: FrameType, _what: str, _argument: object) -> Any:
        name = frame.f_code.co_filename
        return self.on_line if name.startswith(self.home) and "site-packages" not in name else None

    def on_line(self, frame: FrameType, what: str, _argument: object) -> Any:
        self.event += self.replies.read().count(b"\n")
        code = frame.f_code
        if what != "line":
            return self.on_line
        if not PLAN["file"]:
            if self.event == 1 or self.event >= PLAN["event"]:
                self.rows[f"{self.event}\t{code.co_filename}\t{frame.f_lineno}\t{code.co_name}\n"] = None
        elif (self.event, code.co_filename, frame.f_lineno) == (PLAN["event"], PLAN["file"], PLAN["line"]):
            self.debugger.set_trace(frame)
            self.debugger.trace_dispatch(frame, "line", None)
            return frame.f_trace
        return self.on_line

    def on_breakpoint(self) -> None:
        if PLAN["file"]:
            self.debugger.set_trace(sys._getframe(1))


def main() -> None:
    arguments = sys.argv[1:]
    if not arguments or arguments[0].startswith("-"):
        sys.exit("Orrery can debug a script, but not -m or -c. Name its file, as in: -- python3 node.py")
    script = Path(arguments[0]).resolve()
    driver = Driver(script.parent)
    os.dup2(os.open(FOLDER / "events", os.O_RDONLY), 0)
    os.dup2(os.open(FOLDER / "replies", os.O_WRONLY), 1)
    sys.stdin = os.fdopen(0, encoding="utf-8", closefd=False)
    sys.argv, sys.path[0], sys.breakpointhook = arguments, str(script.parent), driver.on_breakpoint
    sys.settrace(driver.on_call)
    try:
        with contextlib.suppress(bdb.BdbQuit):
            runpy.run_path(str(script), run_name="__main__")
    finally:
        sys.settrace(None)
        (FOLDER / "lines").write_text("".join(driver.rows))


main()
