"""The recorded states of a run, read from `history` and `show`. None of it comes from narration or from Why?."""

import bisect
import re
from dataclasses import dataclass, field
from functools import cache, lru_cache
from itertools import compress, groupby

from console import Console

ROLES = {
    "StateFollower": "follower",
    "StatePreCandidate": "pre-candidate",
    "StateCandidate": "candidate",
    "StateLeader": "leader",
}
# The claims build more patterns than `re` remembers.
compiled = cache(re.compile)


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


@dataclass(frozen=True)
class Entry:
    term: int
    state: str  # such as "applied" or "on disk"
    text: str


@dataclass
class Call:
    step: int
    line: str
    number: int
    via: str = ""
    ended: int = 0  # the step; 0 = it still waits at the end of the run
    error: str = ""


@dataclass
class Watch:
    name: str
    step: int
    key: str
    start: int
    via: str
    line: str

    def covers(self, key: str) -> bool:
        return covers(self.line, key)


@dataclass(frozen=True)
class Change:
    key: str
    value: str | None  # None = deleted


@dataclass
class Store:
    revision: int = 0
    compacted: int = 0
    values: dict[str, str] = field(default_factory=dict)
    modified: dict[str, int] = field(default_factory=dict)


def covers(line: str, key: str) -> bool:
    """Whether the keys of a get, del or watch include this one."""
    first, *end = line.split(" --")[0].split()[1:]
    if "--prefix" in line or first.endswith("*"):
        return key.startswith(first.rstrip("*"))
    return first <= key < end[0] if end else key == first


def flag_in(line: str, name: str, otherwise: str = "") -> str:
    found = re.findall(rf"--{name}[ =](\S+)", line)
    return str(found[-1]) if found else otherwise


@lru_cache(maxsize=4096)
def members_in(table: str) -> dict[str, Member]:
    out = {}
    for name, rest in re.findall(r"^(n\d) +(.*)$", table, re.MULTILINE):
        row = [*rest.split(), "0", "0", "0"]  # a student's Raft has no store
        if row[0] in ROLES:
            out[name] = Member(ROLES[row[0]], int(row[1]), row[2], int(row[3]), int(row[4]), int(row[5]), int(row[7]))
        else:
            out.setdefault(name, Member())  # notes such as "n1 is paused" follow the rows
    return out


def faults_after(faults: frozenset[str], action: str) -> frozenset[str]:
    """A fault is spelled like the action that began it, such as "cut n1->n2" or "hold n2 apply"."""
    verb, _, rest = action.partition(" ")
    if verb == "disk":
        kept = {one for one in faults if not one.startswith(f"disk {rest.split()[0]}")}
        return frozenset(kept | {action} if re.search(r"fsync [1-9]", action) else kept)
    if verb in ("link", "clock"):
        kept = {one for one in faults if not one.startswith(f"{verb} {rest.split()[0]} ")}
        return frozenset(kept if re.search(r"latency 0ns loss 0 |clock n. 100$", action) else kept | {action})
    if verb in ("cut", "hold", "freeze"):
        return faults | {action}
    begun = {"mend": "cut", "release": "hold", "thaw": "freeze"}.get(verb)
    return faults - {f"{begun} {rest}"} if begun else faults


@cache
def gist(text: str) -> tuple[str, ...]:
    """One spelling for a command, a log entry and their descriptions: ("put", "a", "v1"), ("compact", "5")."""
    words = [
        word
        for word in text.replace("time to live", "timetolive").replace('"', "").replace("..", " ").split(" --")[0].split()
        if word not in ("lease", "at", "etcdctl")
    ]
    if words[1:2] == ["="]:
        return ("put", words[0], words[2].rstrip(","))
    if words[:2] == ["a", "transaction"]:
        return ("txn",)
    if words[:2] == ["a", "of"]:
        return ("grant", words[2])
    verb = {"delete": "del", "compaction": "compact", "keep-alive": "renew", "defragment": "defrag", "move-leader": "move"}.get(
        words[0], words[0]
    )
    if verb in ("txn", "move", "authenticate"):
        return (verb,)
    return (verb, *(word.rstrip(",*") for word in words[1 : 3 if verb == "put" else 2]))


class Record:
    """A position is the state after the step with that number."""

    def __init__(self, console: Console, script: list[str]) -> None:
        self.console = console
        self.script = script
        steps = re.findall(r"^ *\d+ +([\d.]+)s  (.*)$", console.run("history 1000000"), re.MULTILINE)
        self.times = [0.0] + [float(time) for time, _ in steps]
        self.actions: list[str] = [""] + [action for _, action in steps]
        self.end = len(steps)
        self.shown = cache(self.show)
        self.log = cache(self.read_log)
        self.store = cache(self.read_store)
        self.changes = cache(self.read_changes)
        self.steps = cache(self.find_steps)
        self.election_timeout = int(flag_in(script[0], "election-timeout", "1000")) / 1000
        self.faults = [frozenset[str]()]
        for action in self.actions[1:]:
            self.faults.append(self.faults[-1] if action[-1] == ")" else faults_after(self.faults[-1], action))
        self.names = sorted(members_in(self.shown(self.end, "members")))
        self.changed_at: list[int] = []
        self.tables: list[dict[str, Member]] = []
        self.read_tables()
        self.leaders: dict[int, tuple[str, int]] = {}  # by term, with the step of the election
        self.revisions: dict[int, int] = {}  # the step at which a member first reached it
        for step, table in zip(self.changed_at, self.tables, strict=True):
            for name, member in table.items():
                if member.role == "leader":
                    self.leaders.setdefault(member.term, (name, step))
                self.revisions.setdefault(member.revision, step)
        self.calls: list[Call] = []
        self.watches: dict[str, Watch] = {}
        self.read_clients()
        self.leases: dict[str, str] = {}
        self.granted: dict[str, int] = {}  # the step of the answer, by the ID
        self.read_leases()

    def changing_steps(self) -> list[int]:
        """Those that can change the table of the members. Most steps only write or send."""
        if self.steps("disk n. (errors|free)|failpoint.*panic|stop|.*member remove"):
            return list(range(1, self.end + 1))
        idle = re.compile(
            r"c\d|run n. (commit|read|stream|sync|handler.*admit|raft \((take|leader|wal-write))"
            r"|deliver (c|n.->c|.*HeartbeatResp)"
        )
        out, writing = [], set()
        for step, action in enumerate(self.actions[1:], 1):
            lane, _, phase = action.partition(" (")
            if phase == "take-ready)":
                writing.discard(lane)
            elif phase == "wal-sync)":
                writing.add(lane)
            if not idle.match(action) and (len(self.names) == 1 or lane in writing or phase not in ("append)", "advance)")):
                out.append(step)
        return out

    def read_tables(self) -> None:
        """Moves by single steps, because a longer jump starts at a checkpoint."""
        changing = [0, *self.changing_steps()]
        shown = set(changing)
        moves = ["jump 0\nshow", *("forward\nshow" if step in shown else "forward" for step in range(1, changing[-1] + 1))]
        output = "".join(self.console.run(*moves[at : at + 2000]) for at in range(0, len(moves), 2000))
        rows = dict(zip(changing, re.findall(r" role .*\n((?:n\d.*\n)+)", output), strict=True))
        for text, steps in groupby(rows, key=rows.__getitem__):
            members = dict.fromkeys(self.names, Member()) | members_in(text)
            if members not in self.tables[-1:]:
                self.changed_at.append(next(steps))
                self.tables.append(members)

    def read_clients(self) -> None:
        shown = self.shown(self.end, "clients")
        for name, via, line in re.findall(r"^c1 watch (\w+): .* at (n\d), \d+ event.s.: (.*)$", shown, re.MULTILINE):
            step, line = self.steps(rf"c1 .*watch .*--name={name}\b")[0], line.removeprefix("etcdctl ")
            self.watches[name] = Watch(name, step, line.split()[1], int(flag_in(line, "rev", "0")), via, line)
        for no, line, outcome, via in re.findall(r"^c1 call +(\d+) (.*?): (.*) by (n\d)$", shown, re.MULTILINE):
            if "watch " in line or f"c1 {line}" not in self.actions:
                continue  # the login of a watch
            step = self.actions.index(f"c1 {line}", self.calls[-1].step + 1 if self.calls else 0)
            call = Call(step, line.removeprefix("etcdctl "), int(no))
            self.calls.append(call)
            call.via, call.error = via, "" if outcome in ("answered", "waits") else outcome
            if outcome == "answered":
                call.ended = self.steps(rf"deliver n.->c1 .*answer to call {no}\)")[-1]
            elif outcome != "waits":
                waits = re.compile(rf"^c1 call +{no} .*: waits by", re.MULTILINE)
                steps = [step for step in range(call.step, self.end + 1) if "c1" in self.actions[step]]
                call.ended = steps[bisect.bisect(steps, False, key=lambda step: not waits.search(self.shown(step, "clients")))]

    def read_leases(self) -> None:
        """L1 is the first lease that was granted."""
        for step in self.steps(r"deliver c.*\(lease grant request"):
            client, name, call = re.findall(r"(c\d)->(n\d) .* (\d+)\)", self.actions[step])[0]
            for answered in self.steps(rf"deliver {name}->{client} .*answer to call {call}\)"):
                shown = self.shown(answered, f"{name} leases") if self.members(answered)[name].is_up else ""
                for lease in re.findall(r"^lease (\w+):", shown, re.MULTILINE):
                    if lease not in self.leases.values():
                        self.leases[f"L{len(self.leases) + 1}"] = lease
                        self.granted[lease] = answered

    def show(self, position: int, what: str) -> str:
        named = re.match(r"(?:print \[?)?(n\d)\b(?! log| disk|$)", what)
        if named and not self.members(position)[named[1]].is_up:
            raise LookupError(what)  # the console would refuse it, and a new one must load the run
        return self.console.run_at(position, what if what.startswith(("print ", "decode")) else f"show {what}")

    def members(self, position: int) -> dict[str, Member]:
        return self.tables[bisect.bisect(self.changed_at, position) - 1]

    def detail(self, position: int, name: str, what: str) -> str:
        """A line of `show n1`, such as "vote" or "durable"; empty if the member is down."""
        found = re.search(rf"^{name} {what}: (.*)$", self.shown(position, name), re.MULTILINE)
        return found[1] if found else ""

    def durable(self, position: int, name: str) -> int:
        """The last index on a running member's disk. `show` reports an fsync only once Raft has been told of it."""
        work = [
            step for step in self.steps(rf"run {name} raft \((take-ready|wal-sync|append)|restart {name}") if step <= position
        ]
        if work and self.actions[work[-1]].endswith("(wal-sync)"):
            return self.members(work[-2])[name].last
        return int(self.detail(position, name, "durable"))

    def read_log(self, position: int, name: str) -> dict[int, Entry]:
        rows = re.findall(r"^ *(\d+) term (\d+) +(.{9}) (.*)$", self.shown(position, f"{name} log"), re.MULTILINE)
        return {int(index): Entry(int(term), state, text) for index, term, state, text in rows}

    def read_store(self, position: int, name: str) -> Store:
        shown = self.shown(position, f"{name} store") if self.members(position)[name].is_up else ""
        head = re.match(r"revision (\d+), compacted at (-?\d+)", shown)
        out = Store(int(head[1]), int(head[2])) if head else Store()
        for key, value, modified in re.findall(r'^"(.*)" = "(.*)"  create \d+ mod (\d+)', shown, re.MULTILINE):
            out.values[key], out.modified[key] = value, int(modified)
        return out

    def read_changes(self, revision: int) -> list[Change]:
        """What the revision changed, on the member that reached it first."""
        step = self.revisions.get(revision, 0)
        if revision < 2 or step == 0:
            return []
        name = next(name for name, member in self.members(step).items() if member.revision == revision)
        begun = max(at for at in range(step) if at == 0 or self.actions[at] == f"run {name} apply (begin)")
        before, after = self.store(begun, name), self.store(step, name)
        puts = [Change(key, after.values[key]) for key, modified in after.modified.items() if modified == revision]
        return puts + [Change(key, None) for key in before.values if key not in after.values]

    def value_at(self, key: str, revision: int) -> str | None:
        values = [one.value for past in range(2, revision + 1) for one in self.changes(past) if one.key == key]
        return values[-1] if values else None

    def received(self, position: int, watch: str) -> list[int]:
        """The revisions of the watch's events."""
        shown = self.shown(position, f"print {watch}.revisions") if self.watches[watch].step <= position else ""
        return [int(one) for one in re.findall(r"\d+", shown)]

    def with_ids(self, text: str) -> str:
        return re.sub(r"\bL\d\b", lambda name: self.leases.get(name[0], name[0]), text)

    def find_steps(self, pattern: str) -> list[int]:
        """The steps whose action begins with the pattern."""
        return list(compress(range(self.end + 1), map(compiled(pattern).match, self.actions)))

    def steps_of_note(self, position: int) -> list[int]:
        """The steps up to the position that a sentence in the past tense may be about."""
        others = self.steps(r"(?!run|deliver).|.*(\(propose\)|\(serve\)|\(Msg(Pre)?Vote )")
        return sorted(step for step in {*self.changed_at, *others} if step <= position)

    def eventful_steps(self, position: int) -> list[int]:
        """The steps that change a member's role, term, log or store, or that a client or a fault takes part in."""
        outside = (step for step in range(1, position + 1) if "c1" in self.actions[step] or "(" not in self.actions[step])
        return sorted({*outside, *(step for step in self.changed_at if 0 < step <= position)})
