"""Limits: what each student may take of the machine.

used by: desk.py, start.py
ideas:   memory and the size of a file are the kernel's to refuse. The processor has an account for each student: who
         never lets go of it, because a run doesn't end, is stopped for moments so short that he gets his share and no
         more. None of this needs root's rights or a certain system around it.
"""

from __future__ import annotations

import os
import resource
import signal
from dataclasses import dataclass
from pathlib import Path

TICKS = os.sysconf("SC_CLK_TCK")
MORE_TASKS = 1024  # processes and threads


def task_limit() -> int:
    """The kernel counts all of the user's tasks, so the limit begins at the number that the system has now."""
    running = int(Path("/proc/loadavg").read_text("ascii").split()[3].partition("/")[2])
    _, most = resource.getrlimit(resource.RLIMIT_NPROC)
    return running + MORE_TASKS if most == resource.RLIM_INFINITY else min(running + MORE_TASKS, most)


@dataclass(frozen=True)
class Limits:
    memory_mb: int = 1024
    disk_mb: int = 100
    processor: float = 0.5  # of one, while it is wanted all the time
    idle_minutes: float = 20.0  # without a browser; then the programs end
    display_mb: int = 512

    def around(self, command: list[str], memory_mb: int) -> list[str]:
        """The command, with these limits."""
        most = memory_mb << 20
        return [
            "prlimit",
            f"--data={most}",
            f"--fsize={self.disk_mb << 20}",
            f"--nproc={task_limit()}",
            "--core=0",
            *command,
        ]


def seconds_used(process: int) -> float:
    """On the processor, in all; what has ended uses none."""
    try:
        facts = Path(f"/proc/{process}/stat").read_text("ascii", "replace")
    except OSError:
        return 0.0
    behind_name = facts.rpartition(")")[2].split()
    return (int(behind_name[11]) + int(behind_name[12])) / TICKS


class Account:
    """How much of the processor a program may still use at once. It fills up at the rate of its share."""

    SAVED = 5.0  # seconds of a processor at most

    def __init__(self, share: float, now: float) -> None:
        self._share = share
        self._left = self.SAVED
        self._seen = now
        self._used = 0.0
        self.is_stopped = False

    def look(self, now: float, used: float) -> bool:
        """True = it may compute. `used`: seconds on the processor since it began."""
        self._left = min(
            self.SAVED,
            self._left + (now - self._seen) * self._share - (used - self._used),
        )
        self._seen, self._used = now, used
        # Not on and off with every look.
        self.is_stopped = self._left < (0.25 if self.is_stopped else 0.0)
        return not self.is_stopped

    def settle(self, process: int, now: float) -> None:
        was_stopped = self.is_stopped
        if self.look(now, seconds_used(process)) == was_stopped:
            os.kill(process, signal.SIGCONT if was_stopped else signal.SIGSTOP)
