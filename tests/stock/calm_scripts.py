"""Generates scripts that change the membership, use authentication, and restart, upgrade and reconfigure members.

Their requests are sent while the cluster is calm. model_oracle.py plays them.
"""

import random
import subprocess
from pathlib import Path

MOST_MEMBERS = 4
SNAPSHOT_COUNT = 4
SNAPSHOT_FLAG = f"--snapshot-count={SNAPSHOT_COUNT}"
COMMON_FLAGS = [SNAPSHOT_FLAG, "--pre-vote=false", "--strict-reconfig-check=false", "--max-txn-ops=1"]
FLAGS_OF_36 = ["--max-learners=2", "--max-learners=0"]
KEYS = ["a", "b", "c"]
LOGINS = ["root:pw", "root:pw", "alice:pw", "alice:wrong", ""]


class CalmScript:
    """Writes one script, and asks the simulator which members run before each step."""

    def __init__(self, orrery: str, releases: list[str], seed: int, file: Path) -> None:
        """`releases` are those of 3.5 and 3.6, in this order."""
        self.orrery, self.releases, self.file = orrery, releases, file
        self.random = random.Random(seed)
        self.release = releases[seed % 2]
        self.size = self.random.choice([1, 1, 2, 3, 3])
        self.lines = [f"cluster {self.size} --preset v{self.release} --seed {seed}{self.flag(self.release)}"]
        self.lines.append("settle election")
        self.has_auth = False
        self.is_healthy = False
        self.up: list[str] = []
        self.down: list[str] = []
        self.leader = ""

    def flag(self, release: str) -> str:
        """Returns one of etcd's flags, or none."""
        flags = COMMON_FLAGS + (FLAGS_OF_36 if release == self.releases[1] else [])
        return " " + self.random.choice(flags) if self.random.randrange(2) else ""

    def some_release(self) -> str:
        """Returns 3.5 or 3.6, but only 3.6 once a member has a flag that 3.5 lacks."""
        is_bound = any(flag in line for flag in FLAGS_OF_36 for line in self.lines)
        return self.releases[1] if is_bound else self.random.choice(self.releases)

    def play(self, *more: str) -> str | None:
        """Returns the output of the script with these lines appended, or None if one fails."""
        self.file.write_text("\n".join([*self.lines, *more]) + "\n")
        command = [self.orrery, "play", "--quiet", str(self.file)]
        ran = subprocess.run(command, capture_output=True, text=True, check=False)
        return ran.stdout if ran.returncode == 0 else None

    def add(self, *lines: str) -> bool:
        """Appends the lines if the simulator accepts them."""
        state = ["print leader", *(f"print n{no}.status" for no in range(1, self.size + 1))]
        output = self.play(*lines, *state)
        if output is None:
            return False
        self.lines += lines
        self.leader, *statuses = (line.strip('"') for line in output.splitlines()[-len(state) :])
        self.up = [f"n{no}" for no, status in enumerate(statuses, 1) if status == "up"]
        self.down = [f"n{no}" for no, status in enumerate(statuses, 1) if status != "up"]
        return True

    def via(self, *, as_root: bool = True) -> str:
        """Returns the flags of a request."""
        login = "root:pw" if as_root else self.random.choice(LOGINS)
        return f" --endpoints={self.random.choice(self.up)}" + (f" --user={login}" if self.has_auth and login else "")

    def requests(self) -> None:
        """Reads and writes."""
        for _ in range(3):
            key, number = self.random.choice(KEYS), self.random.randrange(1, 6)
            request = self.random.choice(
                [
                    f"put {key} {number}",
                    f"put {key} {number} --prev-kv",
                    f"del {key} --from-key",
                    f"get {key} --rev={number}",
                    "get a --from-key",
                    f"compact {number}",
                    "lease grant 600",
                    "lease list",
                    "alarm list",
                    "member list",
                    "defrag",
                ]
            )
            # A follower may apply a write later than the member that answered it.
            self.add(request + self.via(as_root=False), "run 20ms")

    def authentication(self) -> None:
        """Enables authentication, or changes it."""
        if not self.has_auth:
            setup = ["user add root:pw", "user add alice:pw", "role add writer", "user grant-role alice writer"]
            setup += ["role grant-permission writer readwrite a c", "auth enable"]
            via = f" --endpoints={self.leader}"
            self.has_auth = self.add(*(line + via for line in setup), "run 20ms")
            return
        change = self.random.choice(
            ["user revoke-role alice writer", "role delete writer", "user delete alice", "user delete root"]
            + ["role revoke-permission writer a c", "user get alice", "role get writer", "role list", "auth disable"]
        )
        self.add(change + self.via(as_root=False), "run 20ms")

    def membership(self) -> None:
        """Adds, promotes, updates or removes a member."""
        if not self.is_healthy:
            # etcd refuses a change until its peers have been connected for five seconds.
            self.is_healthy = self.add("run 6s")
        if not self.up:
            return
        member = self.random.choice(self.up + self.down)
        kind = self.random.choice(["add", "add", "add", "promote", "remove", "update"])
        if kind == "add" and self.size < MOST_MEMBERS:
            self.add_member()
        elif kind == "update":
            self.add(f"member update {member} --peer-urls={peer_url(int(member[1:]))}{self.via()}", "run 20ms")
        elif kind != "add":
            self.add(f"member {kind} {member}{self.via(as_root=False)}", "run 3s")

    def add_member(self) -> None:
        """Adds a learner or a voter, and starts it."""
        name, is_learner = f"n{self.size + 1}", self.random.randrange(3) > 0
        self.add(f"member add {name} --peer-urls={peer_url(self.size + 1)}{' --learner' * is_learner}{self.via()}")
        release = self.some_release()
        self.size += 1
        if not self.add("run 20ms", f"join {name} --preset v{release}{self.flag(release)}", "run 3s"):
            self.size -= 1
            return
        self.is_healthy = False
        if is_learner and self.up and self.random.randrange(2):
            self.add(f"member promote {name}{self.via()}", "run 20ms")

    def reach_snapshot(self) -> None:
        """Writes until a snapshot is due, if the members take them.

        Only a member without a snapshot can rebuild its backend, and etcd's longer log gets its first one sooner.
        """
        if any(SNAPSHOT_FLAG in line for line in self.lines):
            put = f"put a 0 --endpoints={self.leader}" + (" --user=root:pw" if self.has_auth else "")
            self.add(*[put] * (SNAPSHOT_COUNT + 1))

    def outage(self) -> None:
        """Ends a member, and mostly starts it again."""
        member = self.random.choice(self.up)
        end = self.random.choice([f"stop {member}", f"stop {member}", f"crash {member} keep all"])
        damage = self.random.choice([f"wipe {member}", f"truncate {member} db 0", *[""] * 8])
        if damage.startswith("truncate"):
            self.reach_snapshot()
        self.add("run 300ms", end)
        if damage:
            self.add(damage)
        if self.random.randrange(4):
            self.restart()
        else:
            self.add("run 3s")

    def restart(self) -> None:
        """Starts a member that is down, as it was or with another release or flag."""
        if not self.down:
            return
        options = ""
        if self.random.randrange(2):
            release = self.some_release()
            options = f" --preset v{release}{self.flag(release)}"
        if not self.up and self.random.randrange(4) == 0:
            options += " --force-new-cluster"
        self.add(f"restart {self.random.choice(self.down)}{options}", "run 4s")
        self.is_healthy = False

    def write(self) -> None:
        """Writes the script to its file."""
        self.add()
        steps = [self.requests, self.authentication, self.membership, self.membership, self.outage, self.outage]
        for _ in range(5):
            if not self.up or self.leader not in self.up or (self.down and self.random.randrange(3) == 0):
                self.restart()
            else:
                self.random.choice(steps)()
        if self.leader in self.up:
            self.requests()
            self.add(f"member list{self.via()}")
        self.play("expect count(members) > 0")


def peer_url(number: int) -> str:
    """Returns the peer URL that the simulator gives a member."""
    return f"http://127.0.0.1:{number if number > 1 else ''}2380"
