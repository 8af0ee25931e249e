"""Generates runs with random requests and faults, and random questions about them."""

import random
import re
from collections.abc import Iterable

from record import Record
from staged_runs import SHORTHANDS

KEYS = ["a", "b", "c", "d"]
# Wrong solutions of the labs, and the feature that each needs to do harm.
FUNCTIONS = {
    "allows-only-readable": "users",
    "catch_up-forgets": "",
    "commit-all": "",
    "countdown-milliseconds": "locks",
    "search-first": "",
    "survivors-exact": "",
}
# Rules that these runs often miss, so that there are violations to ask about.
RULES = [
    "election_quorum",
    "commit_quorum",
    "election_restriction",
    "save_consistent_index",
    "read_index_quorum",
    "revoke_deletes_keys",
    "watch_replays_history",
    "skip_applied_entries",
    "reply_after_apply",
]


def function_of(seed: int) -> str:
    """One run in twenty has a student's function."""
    return "" if seed % 20 else list(FUNCTIONS)[seed // 20 % len(FUNCTIONS)]


class ScriptWriter:
    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)
        self.seed = seed
        self.members = [f"n{no}" for no in range(1, self.random.choice([1, 3, 3, 3, 3, 3, 3, 3, 5]) + 1)]
        self.repairs: list[str] = []
        self.stopped: set[str] = set()
        self.values = 0
        self.watches = 0
        # Few features in one run meet each other more often than all of them would.
        self.features = {one for one in ("locks", "users", "operator") if self.random.random() < 0.35}
        self.features.add(FUNCTIONS.get(function_of(seed), ""))
        self.programs: list[str] = []
        self.contenders = 0

    def login(self, *others: str) -> str:
        return f" --user={self.random.choice(['root', *others])}:pw" if "users" in self.features else ""

    def contention(self) -> str:
        """With the mistakes of a lock inside another, a shared lease, a foreign key and a deleted key."""
        if self.contenders < 2 or (self.contenders < 4 and self.random.random() < 0.3):
            self.contenders += 1
            self.programs.append(f"p{self.contenders}")
            kind = self.random.choice(["lock d/m --ttl=2"] * 4 + ["lock d/m/x", "lock d/m --lease=L2", "elect d/m v0"])
            return f"as c{self.contenders + 1}: {kind} --name={self.programs[-1]}{self.login()} &"
        if self.programs and self.random.random() < 0.5:
            return self.random.choice(["pause {}", "cancel {}", "cancel {} --kill"]).format(self.programs.pop(0))
        return self.random.choice([f"put d/m/limit {self.value()}", "del d/ --prefix"]) + f"{self.login()} &"

    def administration(self) -> list[str]:
        lines = []
        if "users" in self.features:
            lines += ["user delete u", "user revoke-role u r", "role delete r", "role revoke-permission r a --prefix"]
        if "operator" in self.features:
            lines += [f"move-leader {self.random.choice(self.members)}", "defrag", "lease timetolive L1", "alarm list"]
            lines += ["member add n6 --learner --peer-urls=http://127.0.0.1:62380"]  # it never starts
        endpoint = self.random.choice(self.members)
        return [f"{self.random.choice(lines)}{self.login()} --endpoints={endpoint} &"] if lines else []

    def cluster(self) -> str:
        flags = [f"cluster {len(self.members)} --seed {self.seed} --election-timeout 500"]
        flags.append(self.random.choice(["", "", "--as v3.4", "--as v3.5"]))
        if self.random.random() < 0.4:
            flags.append("--snapshot-count 5 --snapshot-catchup-entries 2")
        if self.seed % 5 == 3:
            flags.append(f"--without {RULES[self.seed // 5 % len(RULES)]}")
        return " ".join(flags)

    def value(self) -> str:
        self.values += 1
        return f"v{self.values}"

    def watch(self) -> str:
        self.watches += 1
        start = self.random.choice(["", "", "", f" --rev={self.random.randint(1, 9)}"])
        start += self.random.choice(["", "", " --prefix"]) + self.login("u")
        return f"watch {self.random.choice(KEYS)}{start} --name=w{self.watches} --endpoints={self.random.choice(self.members)}"

    def request(self) -> str:
        key, lease = self.random.choice(KEYS), f"L{self.random.randint(1, 2)}"
        kinds = {
            f"put {key} {self.value()}": 8,
            f"put {key} {self.value()} --lease={lease}": 2,
            f"del {key}": 2,
            f"get {key}": 3,
            f"get {key} --consistency=s": 2,
            f"get {key} --rev={self.random.randint(1, 12)}": 1,
            f"compaction {self.random.randint(2, 8)}": 2,
            f"lease keep-alive {lease} --once": 1,
            f"lease revoke {lease}": 0.5,
        }
        line = self.random.choices(list(kinds), list(kinds.values()))[0]
        return f"{line}{self.login('u')} --endpoints={self.random.choice(self.members)} &"

    def fault(self) -> list[str]:
        running = [one for one in self.members if one not in self.stopped]
        if not running:
            return []
        one, other = self.random.choice(running), self.random.choice(self.members)
        kinds = [(f"crash {one}", f"restart {one}")] * 3 + [(f"freeze {one}", f"thaw {one}")]
        kinds += [(f"disk {one} slow {self.random.choice([150, 400, 900])}ms", f"disk {one} ok")]
        kinds += [(f"hold {one} {self.random.choice(['apply', 'raft'])}", "release")]
        if other != one:
            kinds += [(f"partition {one}", "heal")] * 4 + [(f"cut {one}->{other}", "heal"), (f"hold {one}->{other}", "release")]
        if other != one and len(self.members) == 5:
            kinds += [(f"partition {one} {other}", "heal")] * 3
        fault, repair = self.random.choice(kinds)
        if repair in self.repairs:
            return []
        if fault.startswith(("crash", "freeze", "disk")):
            self.stopped.add(one)
        self.repairs.append(repair)
        return [fault]

    def repair(self) -> list[str]:
        if not self.repairs:
            return []
        line = self.repairs.pop(self.random.randrange(len(self.repairs)))
        self.stopped -= set(line.split())
        return [line]

    def lines(self) -> list[str]:
        out = [self.cluster(), "settle", f"lease grant {self.random.choice([1, 2])}", "lease grant 60"]
        out += SHORTHANDS["users"].split(" ; ") if "users" in self.features else []
        out += ["role grant-permission r read b --user=root:pw"] if "users" in self.features else []
        out.append(self.watch())
        for _ in range(self.random.randint(3, 6)):
            if "locks" in self.features:
                out += [self.contention(), "run 20ms"]
            if self.random.random() < 0.3:
                out += self.administration()
            if self.random.random() < 0.45:
                out += self.repair()
            if self.random.random() < 0.55:
                out += self.fault()
            if self.random.random() < 0.25:
                out.append(self.watch() + " &")
            for _ in range(self.random.randint(1, 3)):
                out += [self.request(), f"run {self.random.choice(['1ms', '2ms', '10ms', '10ms'])}"]
            out.append(f"run {self.random.choice([20, 200, 600, 1100, 1500])}ms")
        return out


def questions(record: Record, chance: random.Random) -> list[str]:
    """Arguments of `why` for the end of the run: a few of each kind, in a random order."""
    position = record.end
    members = record.members(position)
    up = [name for name, member in members.items() if member.is_up]
    if not up:
        return []

    def some(form: str, things: Iterable[object], count: int = 1) -> list[str]:
        all_things = list(things)
        return [form.format(one) for one in chance.sample(all_things, min(count, len(all_things)))]

    last = max(members[one].last for one in up)
    entries = range(max(1, last - 5), last + 1)
    clients = record.shown(position, "clients")
    requests = [f"c1:{number}" for number in re.findall(r"^c1 call +(\d+)", clients, re.MULTILINE)]
    watches = re.findall(r"^c1 watch (\w+):", clients, re.MULTILINE)
    out = ["L1", "L2", "leader", "no commit"] + some("request {}", requests, 5) + some("{}", watches, 2) + some("{}", members, 2)
    out += some("key {}", KEYS) + some(f"key {chance.choice(KEYS)} on {{}}", up)
    out += some("entry {}", entries) + some(f"entry {chance.choice(entries)} on {{}}", up)
    out += some("election {}", range(2, max(one.term for one in members.values()) + 1))
    out += some("not {}", [name for name, one in members.items() if one.role != "leader"])
    out += some("compaction {}", up) + some("snapshot {}", up) + some("size {}", up)
    out += some("{}", record.steps(r"c1 |deliver n.->c1 "), 2)
    out += ["no election"] + some("slow {}", requests) + some(f"no event {{}} for {chance.choice(KEYS)}", watches)
    out += some("no key {}", KEYS) + some("not {}", [f"{one}.commit > {members[one].commit}" for one in up])
    out += some("still key {}", KEYS) + some("allowed {}", requests)
    out += some(f"{chance.choice(['extra', 'repeated', 'late'])}-event {{}}", watches, 2)
    programs = re.findall(r"program (\w+):", clients)
    out += some("lock {}", programs, 3) + some("holders {}", programs) + ["lock"] * bool(programs)
    chance.shuffle(out)
    return out
