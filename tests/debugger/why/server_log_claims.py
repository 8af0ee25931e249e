"""Compares the members and the order of events in an answer of Why? with the members' own logs.

The logs are written by the simulated etcd, and Why? does not read them.
"""

import re
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from itertools import pairwise

ROLE = r"became (leader|follower|candidate|pre-candidate) at term (\d+)"


@dataclass(frozen=True)
class LogLine:
    step: int
    time: float
    member: str
    text: str


class ServerLog:
    def __init__(self, listing: str) -> None:
        rows = re.findall(r"^ *(\d+) +([\d.]+)s +(n\d) \w+ +(.*)", listing, re.MULTILINE)
        self.lines = [LogLine(int(step), float(time), member, text) for step, time, member, text in rows]

    def find(self, member: str, pattern: str) -> list[LogLine]:
        return [one for one in self.lines if re.fullmatch(member, one.member) and re.search(pattern, one.text)]

    def steps(self, member: str, pattern: str) -> list[int]:
        return [one.step for one in self.find(member, pattern)]

    def role(self, member: str, step: int) -> tuple[str, int]:
        """With its term. A member that is down or paused has the last one that it logged."""
        found = [re.search(ROLE, one.text) for one in self.find(member, ROLE) if one.step <= step]
        return (found[-1][1], int(found[-1][2])) if found and found[-1] else ("", 0)

    def leaders(self, step: int) -> list[str]:
        """In the order of their elections."""
        return [one.member for one in self.find("n.", "became leader") if one.step <= step]


@dataclass(frozen=True)
class Said:
    """A phrase. It is about its step if it is dated, and otherwise about that step or an earlier one."""

    log: ServerLog
    step: int
    is_dated: bool
    n: str
    words: dict[str, str]

    def logged(self, pattern: str, member: str = "") -> bool:
        steps = self.log.steps(member or self.n, pattern)
        return self.step in steps if self.is_dated else any(step <= self.step for step in steps)

    @property
    def leaders(self) -> list[str]:
        return self.log.leaders(self.step)

    def has_led(self) -> bool:
        """A row names the leader that a member knows, which may have been replaced."""
        return self.n in self.leaders

    def leads(self) -> bool:
        return self.leaders[-1:] == [self.n] and self.log.role(self.n, self.step)[0] == "leader"

    def times_out(self) -> bool:
        """The log has no line for a pre-candidate that tries again, since its role and term stay the same."""
        return self.logged("starting a new election") or self.log.role(self.n, self.step - 1)[0] == "pre-candidate"

    def has_votes(self) -> bool:
        voters = re.findall(r"n\d", self.words["voters"])
        term = int(self.words["term"])
        return self.n in voters and all(self.log.role(one, self.step)[1] >= term for one in voters)

    def campaigned_before_winner(self) -> bool:
        own, other = (self.log.steps(one, "starting a new election") for one in (self.n, self.words["m"]))
        return bool(own) and any(own[0] < step <= self.step for step in other)

    def restarts_in_time(self) -> bool:
        """The step is that of the crash, so the restart is the member's next one."""
        return any(step > self.step for step in self.log.steps(self.n, "restarting local member"))

    def was_elected_at(self) -> bool:
        """A new leader takes over the leases when it has committed an entry, which a slow disk can put off."""
        won = self.log.find(self.n, "became leader")
        return bool(won) and any(-0.1 < float(self.words["time"]) - one.time < 3 for one in won)


N = r"(?P<n>n\d)"
CLAIMS: list[tuple[str, Callable[[Said], bool]]] = [
    (rf"{N} becomes the leader of term (?P<term>\d+)", lambda s: s.logged(rf"became leader at term {s.words['term']}$")),
    (rf"{N} becomes the leader of term (?P<term>\d+), with the votes? of (?P<voters>[^.]*)", Said.has_votes),
    (rf"{N} becomes the leader\.", lambda s: s.logged("became leader")),
    (rf"{N} becomes the leader, and restarts the TTL", Said.leads),
    (rf"[Tt]he new leader {N} restarts", Said.leads),
    (rf"[Tt]he new leader {N} restarted", lambda s: s.n in s.leaders[1:]),
    (rf"At (?P<time>[\d.]+) s, {N} gave the lease another", Said.was_elected_at),
    (rf"Why did {N} become the leader of term (?P<term>\d+)", lambda s: s.logged(rf"became leader at term {s.words['term']}$")),
    (rf"Why did {N} replace (?P<m>n\d) as the leader", lambda s: s.leaders[-2:] == [s.words["m"], s.n]),
    (rf"Why did {N} stop being the leader of term (?P<term>\d+)", lambda s: s.logged(rf"leader at term {s.words['term']}$")),
    (rf"{N} won the (?:next )?election", lambda s: s.leaders[-1:] == [s.n]),
    (rf"Why is {N} the leader, and not", Said.leads),
    (rf"{N} is still the leader", Said.leads),
    (rf"{N}, the leader,", lambda s: s.log.role(s.n, s.step)[0] == "leader"),
    (rf"(?:[Tt]he leader|its leader is|forwarded the proposal to) {N}", Said.has_led),
    (rf"{N} (?:renews|receives the last keep-alive for|finds that) L\d", lambda s: s.log.role(s.n, s.step)[0] == "leader"),
    (rf"(?<!when ){N}'s election timeout(?: \([^)]*\))? fire[sd]", Said.times_out),
    (rf"{N} (?:has campaigned|campaigned|campaigns)", lambda s: s.logged("starting a new election")),
    (rf"{N} campaigned, but [^;]*; then (?P<m>n\d)'s election timeout", Said.campaigned_before_winner),
    (rf"{N} raised its term to (?P<term>\d+)", lambda s: s.logged(rf"became candidate at term {s.words['term']}$")),
    (rf"{N} (?:has not heard from a quorum, and steps|stepped) down", lambda s: s.logged("became follower")),
    (rf"{N} sees term (?P<term>\d+)", lambda s: s.logged(rf"became follower at term {s.words['term']}$")),
    (rf"{N} restarts [\d.]+ m?s later", Said.restarts_in_time),
]


def false_members(log: ServerLog, text: str, step: int, is_dated: bool, tally: Counter[str]) -> Iterator[str]:
    """To show that the claims can fail, each is also tried with the next member in the place of the named one."""
    for pattern, holds in CLAIMS:
        for match in re.finditer(pattern, text):
            member, words = match["n"], match.groupdict("")
            tally["members compared with the server logs"] += 1
            if not holds(Said(log, step, is_dated, member, words)):
                yield f"the server logs contradict {match[0]!r} at step {step}"
            other = f"n{int(member[1]) % 3 + 1}"
            tally["wrong members that the logs reject"] += not holds(Said(log, step, is_dated, other, words))


def false_order(log: ServerLog, events: list[tuple[int, int]], tally: Counter[str]) -> Iterator[str]:
    """Of the steps and times, in nanoseconds, in the order in which an answer lists them."""
    for earlier, later in pairwise(events):
        if earlier[0] > later[0] or earlier[1] > later[1]:
            yield f"step {earlier[0]} is listed before step {later[0]}"
    for step, time in events:
        tally["times compared with the server logs"] += 1
        before = [one.time for one in log.lines if one.step <= step]
        after = [one.time for one in log.lines if one.step >= step]
        if not max(before, default=0) - 1e-5 <= time / 1e9 <= min(after, default=time) + 1e-5:
            yield f"the server logs do not have step {step} at {time / 1e9} s"
