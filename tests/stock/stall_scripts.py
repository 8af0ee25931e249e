"""Generates scripts that send requests while a member is stalled, or just after an election.

No request's deadline is near the end of a stall, and the requests that outlast a stall are all reads or all writes.
Otherwise Go's scheduler would decide their responses. The exceptions are `lease list` and a renewal, to which etcdctl
gives no deadline. model_oracle.py plays the scripts.
"""

import random
import subprocess
from pathlib import Path

from calm_scripts import KEYS, peer_url

READS = [
    "get {key}",
    "get {key} --consistency=s",
    "get a --from-key --consistency=s --count-only -w fields",
    "endpoint status",
    "endpoint hashkv",
    "member list",
    "lease list",
    "lease timetolive L1",
    "lease keep-alive L1 --once",
]
WRITES = ["put {key} {number}", "put {key} {number} --prev-kv", "put {key} {number} --lease=L1", "del {key}"]
OTHER_PROPOSALS = ["alarm list", "user list", "role add r{number}", "compact 2"]
ALL_REQUESTS = READS + WRITES + OTHER_PROPOSALS
REQUESTS = 6
# In seconds. The client's timeout is 5.
SHORT_STALL, LONG_STALL, ELECTION = 4, 10, 4


class StallScript:
    """Writes one script. Its seed chooses the kind of stall."""

    def __init__(self, orrery: str, release: str, seed: int, file: Path) -> None:
        """`release` must be one of 3.6."""
        self.orrery, self.release, self.seed, self.file = orrery, release, seed, file
        self.random = random.Random(seed)
        self.lines: list[str] = []
        self.members: list[str] = []
        self.leader = ""

    def start(self, sizes: list[int], flags: str = "") -> None:
        """Starts a cluster with two keys and a lease."""
        size = self.random.choice(sizes)
        self.members = [f"n{no}" for no in range(1, size + 1)]
        self.lines = [f"cluster {size} --preset v{self.release} --seed {self.seed}{flags}", "settle election"]
        self.lines += ["lease grant 600", "put a 0", "put b 0", "run 500ms"]
        self.find_leader()

    def find_leader(self) -> None:
        """Asks the simulator which member leads after the lines so far."""
        self.file.write_text("\n".join([*self.lines, "print leader"]) + "\n")
        command = [self.orrery, "play", "--quiet", str(self.file)]
        output = subprocess.run(command, capture_output=True, text=True, check=True).stdout
        self.leader = output.splitlines()[-1].strip('"')

    def follower(self) -> str:
        """Returns a member other than the leader."""
        return self.random.choice([member for member in self.members if member != self.leader])

    def request(self, forms: list[str], members: list[str]) -> str:
        """Returns one of the requests, for one of the members."""
        request = self.random.choice(forms).format(key=self.random.choice(KEYS), number=self.random.randrange(1, 100))
        return f"{request} --endpoints={self.random.choice(members)}"

    def send(self, forms: list[str], members: list[str]) -> None:
        """Sends requests for two seconds, each from a client of its own."""
        for client in range(3, 3 + REQUESTS):
            self.lines += [f"as c{client}: {self.request(forms, members)} &", "run 333ms"]

    def send_during(self, seconds: int, stalled: str, forms: list[str] | None = None) -> None:
        """Sends requests, mostly to the stalled member, and waits until the stall is over."""
        if forms is None:
            forms = ALL_REQUESTS if seconds == LONG_STALL else self.random.choice([READS, WRITES])
        self.send(forms, self.members + [stalled] * len(self.members))
        self.lines.append(f"run {seconds - 1}s")

    def length(self) -> int:
        """Returns the length of a stall."""
        return self.random.choice([SHORT_STALL, LONG_STALL, LONG_STALL, LONG_STALL])

    def sleep_at(self, member: str, points: list[str], seconds: int) -> None:
        """Makes the member sleep once, at one of the failpoints."""
        self.lines.append(f"failpoint {member} {self.random.choice(points)} 1*sleep({seconds * 1000})")

    def defragmentation(self) -> None:
        """Stalls a defragmentation."""
        self.start([1, 3, 3])
        member, seconds = self.random.choice([*self.members, self.leader]), self.length()
        self.sleep_at(member, ["defragBeforeCopy", "defragBeforeRename"], seconds)
        self.lines += [f"as c2: defrag --endpoints={member} &", "run 500ms"]
        self.send_during(seconds, member)

    def slow_fsync(self) -> None:
        """Stalls an fsync of the WAL or of the backend, or slows all of a member's."""
        self.start([1, 3, 3])
        member = self.random.choice([*self.members, self.leader])
        point = self.random.choice(["walBeforeSync", "walBeforeSync", "beforeCommit", "beforeCommit", ""])
        if not point:
            self.lines.append(f"disk {member} slow {self.random.choice([50, 100, 200])}ms")
            self.lines += [self.request(ALL_REQUESTS, [member]) for _ in range(REQUESTS)]
            self.lines += [f"disk {member} ok", "run 1s"]
            return
        is_deposed = point == "walBeforeSync" and member == self.leader and len(self.members) > 1
        seconds = LONG_STALL if point == "walBeforeSync" else self.length()
        self.sleep_at(member, [point], seconds + ELECTION * is_deposed)
        self.lines += [f"as c2: put c 0 --endpoints={self.leader} &", f"run {ELECTION}s" if is_deposed else "run 500ms"]
        self.send_during(seconds, member)

    def snapshot(self) -> None:
        """Stalls a follower while it saves or installs the leader's snapshot."""
        self.start([3], " --snapshot-count=5 --snapshot-catchup-entries=1")
        member = self.follower()
        self.lines += [f"partition {member}", f"repeat 14 put c % --endpoints={self.leader}", "run 300ms"]
        points = ["raftBeforeSaveSnap", "raftBeforeApplySnap", "applyBeforeOpenSnapshot", "raftAfterSaveSnap"]
        point = self.random.choice(points)
        self.sleep_at(member, [point], LONG_STALL)
        self.lines += ["heal", "run 1500ms"]
        # A stalled Raft loop forwards its proposals just as the member reconnects to its peers, which can lose them.
        self.send_during(LONG_STALL, member, READS if point.startswith("raft") else None)

    def election(self) -> None:
        """Replaces the leader, then sends requests and changes the membership."""
        self.start([3, 3, 5])
        old, everyone = self.leader, list(self.members)
        end = self.random.choice([f"crash {old} keep all", f"stop {old}", f"move-leader {self.follower()}"])
        # etcd refuses a membership change until its peers have been connected for five seconds.
        self.lines += ["run 6s", end, "settle election", f"run {self.random.choice([300, 1000, 2000])}ms"]
        if not end.startswith("move-leader"):
            self.members.remove(old)
        for _ in range(REQUESTS // 2):
            self.lines += [self.request(ALL_REQUESTS, self.members), "run 250ms"]
        self.find_leader()
        via = self.random.choice([self.leader, self.leader, self.follower()])
        removed = self.random.choice([member for member in everyone if member not in (via, self.leader)])
        add = f"member add n{len(everyone) + 1} --peer-urls={peer_url(len(everyone) + 1)}"
        change = self.random.choice([add, f"{add} --learner", f"member remove {removed}", f"member remove {removed}"])
        self.lines += [f"{change} --endpoints={via}", "run 2s"]
        self.members = [via]

    def restart_without_quorum(self) -> None:
        """Restarts a member that is partitioned or whose peers are down, and later gives it a quorum."""
        self.start([2, 3, 3])
        member = self.follower()
        others = [other for other in self.members if other != member]
        is_partitioned = self.random.randrange(2) == 0
        self.lines.append(f"crash {member} keep all")
        self.lines += [f"partition {member}"] if is_partitioned else [f"crash {other} keep all" for other in others]
        self.lines += [f"restart {member}", "run 3s"]
        # The real restart takes seconds longer, which a lease's remaining time would show.
        forms = [form for form in ALL_REQUESTS if "timetolive" not in form]
        self.send(forms, [member, member] + others * is_partitioned)
        self.lines.append("run 5500ms")
        self.lines += ["heal"] if is_partitioned else [f"restart {other}" for other in others]
        self.lines.append(f"run {ELECTION}s")

    def write(self) -> None:
        """Writes the script to its file."""
        kinds = [self.defragmentation, self.slow_fsync, self.snapshot, self.election, self.restart_without_quorum]
        kinds[self.seed % len(kinds)]()
        self.lines += [self.request(["get a --from-key"], self.members), "expect count(members) > 0"]
        self.file.write_text("\n".join(self.lines) + "\n")
