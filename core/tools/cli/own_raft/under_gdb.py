"""Runs inside gdb: starts the program on recorded events, and probes its lines or stops it (debuggers.h)."""

from __future__ import annotations  # GDB 11 may embed Python 3.8

import contextlib
import json
import re
import shlex
from pathlib import Path

import gdb  # type: ignore[import-untyped,import-not-found,unused-ignore]

FOLDER = Path(__file__).parent
PLAN = json.loads((FOLDER / "plan.json").read_text())
REPLIES = (FOLDER / "replies").open("rb", buffering=0)
ROWS: dict[str, None] = {}
counted = 0


def current_event() -> int:
    global counted
    counted += REPLIES.read().count(b"\n")
    return counted


def quietly(command: str) -> str:
    return str(gdb.execute(command, to_string=True))


def suppress_notifications(state: str) -> None:
    """GDB before 12 lacks this setting, and then prints each stop on the way."""
    with contextlib.suppress(gdb.error):
        quietly(f"set suppress-cli-notifications {state}")


def is_running() -> bool:
    return bool(gdb.selected_inferior().pid)


def run_until(event: int) -> None:
    try:
        quietly("catch syscall write writev")
    except gdb.error:  # a GDB without its XML tables knows no system call by name
        quietly("catch syscall")
    while is_running() and current_event() < event:
        quietly("continue")
    quietly("delete $bpnum")


class Probe(gdb.Breakpoint):  # type: ignore[misc,unused-ignore]
    """Records that its line ran."""

    def __init__(self, file: str, line: int) -> None:
        super().__init__(source=file, line=line, internal=True)
        self.file = file

    def stop(self) -> bool:
        frame, event = gdb.selected_frame(), current_event()
        if event == 1 or event >= PLAN["event"]:
            ROWS[f"{event}\t{self.file}\t{frame.find_sal().line}\t{frame.name()}\n"] = None
        return False


def own_files() -> list[str]:
    """The sources under the working directory, except JSON libraries, whose many lines would take minutes."""
    paths = {Path(word.strip()) for word in re.split(r"[,\n]", quietly("info sources"))}
    return [str(one) for one in paths if Path.cwd() in one.parents and one.is_file() and "json" not in one.name
            and one != Path(gdb.current_progspace().filename)]


def probe() -> None:
    probes = []
    for file in own_files():
        for place in gdb.decode_line(f"'{file}':1")[1][:1]:
            entries = place.symtab.linetable()
            probes += [Probe(file, line) for line in sorted(entries.source_lines()) if line > 0]
    if not probes:
        return
    run_until(2)
    for one in probes:
        one.enabled = PLAN["event"] <= 2
    run_until(PLAN["event"])
    for one in probes:
        one.enabled = True
    if is_running():
        quietly("continue")


def main() -> None:
    for setting in ("pagination off", "confirm off", "print inferior-events off"):
        quietly("set " + setting)
    suppress_notifications("on")
    files = [shlex.quote(str(FOLDER / name)) for name in ("events", "replies")]
    quietly(f"starti {shlex.join(PLAN['command'][1:])} < {files[0]} > {files[1]}")
    if not PLAN["file"]:
        try:
            probe()
        finally:
            (FOLDER / "lines").write_text("".join(ROWS))
        gdb.execute("quit")  # after an error, GDB prints it and quits at the end of its input
    run_until(PLAN["event"])
    suppress_notifications("off")
    gdb.Breakpoint(source=PLAN["file"], line=PLAN["line"], temporary=True)
    gdb.execute("continue")


main()
