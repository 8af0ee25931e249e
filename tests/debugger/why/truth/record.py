"""The recorded states of a run, read from `history` and `show`. None of it comes from narration or from Why?."""

import re
from dataclasses import dataclass
from functools import cache

from console import Console


@dataclass(frozen=True)
class Member:
    role: str = "down"
    term: int = 0
    lead: str = ""
    last: int = 0
    commit: int = 0
    applied: int = 0
    revision: int = 0

    @property
    def is_up(self) -> bool:
        return self.role != "down"


class Record:
    """A position is the state after the step with that number. Times are in nanoseconds, to the microsecond."""

    def __init__(self, console: Console) -> None:
        self.console = console
        steps = re.findall(r"^ *\d+ +(\d+)\.(\d+)s  (.*)$", console.run("history 1000000"), re.MULTILINE)
        self.times = [0] + [int(whole + part) * 1000 for whole, part, _ in steps]
        self.actions: list[str] = [""] + [action for _, _, action in steps]
        self.end = len(steps)
        self.shown = cache(self.show)

    def show(self, position: int, what: str) -> str:
        return self.console.run_at(position, what if what.startswith("print ") else f"show {what}")

    def members(self, position: int) -> dict[str, Member]:
        out = {}
        for name, rest in re.findall(r"^(n\d) +(.*)$", self.shown(position, "members"), re.MULTILINE):
            row = [*rest.split(), "0", "0", "0"]  # a student's Raft has no store
            if row[0].startswith("State"):
                role = row[0].removeprefix("State").lower()
                out[name] = Member(role, int(row[1]), row[2], int(row[3]), int(row[4]), int(row[5]), int(row[7]))
            else:
                out.setdefault(name, Member())  # notes such as "n1 is paused" follow the rows
        return out

    def member(self, position: int, name: str) -> Member:
        return self.members(position).get(name, Member())

    def of(self, position: int, name: str, what: str) -> str:
        """`show n1 WHAT`, or nothing if the member is down, since the console would refuse that."""
        return self.shown(position, f"{name} {what}".strip()) if self.member(position, name).is_up else ""

    def detail(self, position: int, name: str, what: str) -> str:
        """A line of `show n1`, such as "vote" or "compacted"."""
        found = re.search(rf"^{name} {what}: (.*)$", self.of(position, name, ""), re.MULTILINE)
        return found[1] if found else ""

    def value(self, position: int, name: str, field: str) -> str:
        return self.shown(position, f"print {name}.{field}").strip() if self.member(position, name).is_up else ""

    def entry_term(self, position: int, name: str, index: int) -> int | None:
        found = re.search(rf"^ *{index} term (\d+) ", self.of(position, name, "log"), re.MULTILINE)
        return int(found[1]) if found else None

    def ttls(self, position: int, name: str) -> list[int]:
        return [int(one) for one in re.findall(r"^lease \w+: (\d+) s", self.of(position, name, "leases"), re.MULTILINE)]

    def is_cut(self, position: int, sender: str, receiver: str) -> bool:
        link = f"{sender}->{receiver}"
        changes = [one for one in self.actions[: position + 1] if one in (f"cut {link}", f"mend {link}")]
        return bool(changes) and changes[-1].startswith("cut")

    def has_violation(self) -> bool:
        return self.shown(self.end, "print violations").strip() != "0"

    def steps(self, pattern: str) -> list[int]:
        """The steps whose action begins with the pattern."""
        return [step for step, action in enumerate(self.actions) if re.match(pattern, action)]
