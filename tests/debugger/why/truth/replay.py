"""Follows the `without` command that an answer offers, as a user would, to see how the changed run ends."""

import bisect
import re
from collections.abc import Iterator
from dataclasses import dataclass

from record import Member, Record, members_in

# A changed run shifts every time, so its outcome may come after the question's. units: milliseconds
PAUSES = [2, 8, 90, 200, 300, 400, 1000, 1000, 1100]
# A remedy can add a retry, or lengthen a timeout.
PAUSES_OF_REMEDY = [*PAUSES, 2000, 4000, 10_000, 30_000, 60_000]


class Replay:
    def __init__(self, run: Record, command: str, step: int) -> None:
        self.console = run.console
        self.pauses = list(PAUSES_OF_REMEDY if "--remedy" in command else PAUSES)
        listed = self.console.run_at(step, command, "branches")
        self.branch, tip, fork = re.findall(r"^\* (\S+): (\d+) step.* (\d+)$", listed, re.MULTILINE)[0]
        self.console.branch = self.branch
        self.command, self.fork = command, int(fork)
        self.tip = int(tip)
        self.positions = [self.tip]
        if "--to-end" in command and step < run.end:
            times = self.times()
            later = (run.times[step] + sum(PAUSES[:count]) / 1000 for count in range(len(PAUSES)))
            self.positions = sorted({self.tip, *(bisect.bisect(times, time) for time in later)})

    def times(self) -> list[float]:
        history = self.console.run_at(self.tip, f"history {self.tip}", branch=self.branch)
        return [float(one) for one in re.findall(r"^ *\d+ +([\d.]+)s ", history, re.MULTILINE)]

    def moments(self, as_of: float = 0) -> Iterator[Moment]:
        """From the time of the question on. A sentence can also name an earlier time, which it has rounded down."""
        if as_of:
            yield from (Moment(self, at) for at, time in enumerate(self.times(), 1) if as_of <= time < as_of + 0.1)
        yield from (Moment(self, at) for at in self.positions)
        while self.pauses:
            output = self.console.run_at(self.positions[-1], f"run {self.pauses.pop(0)}ms", "print steps", branch=self.branch)
            self.positions.append(int(output.split()[-1]))
            yield Moment(self, self.positions[-1])


@dataclass
class Moment:
    replay: Replay
    at: int

    def output(self, command: str) -> str:
        return self.replay.console.run_at(self.at, command, branch=self.replay.branch)

    def value(self, expression: str) -> str:
        return self.output(f"print {expression}").strip().replace('"', "")

    def members(self) -> dict[str, Member]:
        return members_in(self.output("show members"))

    def furthest(self) -> str:
        return max((one.applied, name) for name, one in self.members().items() if one.is_up)[1]
