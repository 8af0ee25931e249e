"""Generates scripts whose clients keep their tokens while users change and members restart, lag and install snapshots.

A restart may change the member's flags, including the kind of token. model_oracle.py plays the scripts.
"""

import random
from pathlib import Path

TOKEN_FLAGS = ["--auth-token=simple", "--auth-token=jwt"]
CHECKPOINTS = "--experimental-enable-lease-checkpoint --experimental-enable-lease-checkpoint-persist"
OTHER_FLAGS = ["--auth-token-ttl=900", "--max-txn-ops=1", "--max-request-bytes=400", CHECKPOINTS]
# Longer than the interval of backend commits, which decide the logins that a restart applies again.
PAUSE = "run 250ms"
USERS = ["root", "alice", "bob"]
SETUP = [
    *(f"user add {user}:pw" for user in USERS),
    "role add writer",
    "role grant-permission writer readwrite a c",
    "user grant-role alice writer",
    "user grant-role bob root",
    "lease grant 900",
    "auth enable",
]
CHANGES = [
    "user delete alice",
    "user delete bob",
    "user add alice:pw",
    "user add carol:pw",
    "user passwd alice pw",
    "user revoke-role alice writer",
    "user revoke-role bob root",
    "user grant-role alice root",
    "role revoke-permission writer a c",
    "role delete writer",
    "auth disable",
    "auth enable",
]
REQUESTS = [
    "put a 1",
    "put c 2 --lease=L1",
    "put b " + "x" * 500,
    "get a",
    "get c --consistency=s",
    "del b --prev-kv",
    'txn if version("a") > "0" then get a',
    'txn if version("a") > "0" then put a 3; put b 3',
    "lease grant 900",
    "lease keep-alive --once L1",
    "member list",
    "alarm list",
    "defrag",
    "user list",
    "user get alice",
    "role get writer",
]


class AuthScript:
    """Writes one script. Each step begins and ends with a calm cluster."""

    def __init__(self, release: str, seed: int, file: Path) -> None:
        self.release, self.file = release, file
        self.random = random.Random(seed)
        self.members = self.random.choice([["n1"], ["n1", "n2", "n3"]])
        flags = self.random.choice(TOKEN_FLAGS)
        # etcd 3.4 has no flag for the catch-up entries, and sends a snapshot only after 5,000.
        self.has_snapshots = len(self.members) > 1 and not release.startswith("3.4.") and self.random.randrange(3) > 0
        if self.has_snapshots:
            flags += " --snapshot-count=12 --snapshot-catchup-entries=8"
        self.lines = [f"cluster {len(self.members)} --preset v{release} --seed {seed} {flags}", "settle election"]

    def as_root(self, request: str, member: str = "n1") -> None:
        """Sends a request with a new login."""
        self.lines.append(f"{request} --endpoints={member} --user=root:pw")

    def with_kept_token(self, request: str, user: str, member: str) -> None:
        """Sends a request, and lets the other members apply it."""
        self.lines += [f"{request} --endpoints={member} --user={user}:pw --keep-token", PAUSE]

    def requests(self, member: str) -> None:
        """Tries each user's token at a member."""
        for user in self.random.sample(USERS, len(USERS)):
            self.with_kept_token(self.random.choice(REQUESTS), user, member)

    def change_users(self, _member: str) -> None:
        """Changes users or roles."""
        for change in self.random.sample(CHANGES, 2):
            self.as_root(change)
        self.lines.append(PAUSE)

    def restart(self, member: str) -> None:
        """Restarts a member, mostly with another flag."""
        # A restart applies the logins after the last write again, unless a snapshot happens to cover them.
        # A restart of 3.6 is itself a write, but not in the simulator (docs/reference/differences.md).
        has_published = not self.release.startswith("3.4.") and any(line.startswith("restart") for line in self.lines)
        if self.has_snapshots or self.random.randrange(2) or has_published:
            self.as_root("put saved 1")
        flag = self.random.choice([*TOKEN_FLAGS, *OTHER_FLAGS, ""])
        self.lines += ["run 500ms", f"crash {member} keep all", f"restart {member} {flag}".strip(), "run 4s"]

    def lag(self, member: str) -> None:
        """Partitions a member while users change, and asks it with a token from that time."""
        other = self.random.choice([one for one in self.members if one != member])
        self.lines += [f"partition {member}", "run 4s"]
        self.as_root(self.random.choice(CHANGES), other)
        self.with_kept_token("put a 4", "root", other)
        self.with_kept_token("get a --consistency=s --command-timeout=2s", "root", member)
        if self.has_snapshots:
            self.as_root("repeat 24 put filler %", other)
        # Without pre-vote the member disrupts the leader, and the next election's length is random on both sides.
        self.lines += ["heal", "run 5s", "settle election", PAUSE]

    def write(self) -> None:
        """Writes the script to its file."""
        self.lines += [f"{line} --endpoints=n1" for line in SETUP]
        self.requests("n1")
        steps = [self.change_users, self.change_users, self.restart, self.lag if len(self.members) > 1 else self.restart]
        for step in self.random.sample(steps, len(steps)):
            member = self.random.choice(self.members)
            step(member)
            self.requests(member)
        self.file.write_text("\n".join([*self.lines, "expect count(members) > 0"]) + "\n")
