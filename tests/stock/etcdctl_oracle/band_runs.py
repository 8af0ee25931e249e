"""Generates scenarios, and chooses one run from each band of their maps. The choice sees nothing of real etcd.

Each seed gives one scenario and one kind of fault, and 45 consecutive seeds give every pair of a subject and a kind. A band's
run has its fault at a random one of the moments that a proxy can stage: before the line, or just before a message
arrives. A band that has no such moment is left out.
"""

import json
import random
import re
import subprocess
from collections import Counter
from dataclasses import dataclass

from proxy import message_name
from sessions import LEADER, MEMBERS, ROOT
from wire import RAFT_KINDS

SUBJECTS = ["put", "watch", "get", "lease", "txn", "lock", "write", "holder", "put"]
# Seconds. The map's usual durations, and some that pass a timeout of etcd or of its client.
DURATIONS: dict[str, list[float]] = {
    "kill": [0.3, 2, 2, 8],
    "partition": [3, 3, 8],
    "pause": [2, 6, 6, 18],
    "silence": [3, 3, 8],
    "cut-off": [3, 8, 18],
}
MAP_FAULTS = {"kill": "kill", "partition": "isolate", "pause": "freeze", "silence": "silent-isolate", "cut-off": "silent-cut-off"}
COMMAND = r"etcdctl (.*) --client=(c\d) &"
TRANSACTION = 'txn if value("a") = "0" then put a 1 else put b 1'


@dataclass
class Scenario:
    """`lines` has waits (`run 2s`) and commands in the background (`etcdctl ... --client=c4 &`). The subject's client is c4."""

    seed: int
    size: int
    setup: list[str]  # etcdctl's arguments
    lines: list[str]
    during: int  # the index of the line that the fault strikes
    # Whether that line sends known calls to known members. Only a client's first call is sure to go to its first endpoint.
    is_ordered: bool

    def preamble(self) -> list[str]:
        """Returns the console's lines before `lines`."""
        lines = [f"cluster {self.size} --as v3.6.4 --seed {self.seed}", "settle election"]
        lines += [f"move-leader {LEADER}"] if self.size > 1 else []
        return [*lines, "run 1s", *self.setup, "run 20ms"]


@dataclass
class Run:
    name: str  # the seed, and the number of the band
    scenario: Scenario
    fault: str  # a key of DURATIONS
    member: str  # or the client that is cut off
    seconds: float
    band: str  # the outcome in the map that the run came from
    event: str  # the moment for the console's `when`; empty for the one before the line
    moment: str  # the same for the proxy
    order: list[str]  # the line's messages without a fault


class ScenarioWriter:
    """Writes the scenario of one seed."""

    def __init__(self, seed: int) -> None:
        self.seed, self.dice = seed, random.Random(seed)
        self.fault = list(DURATIONS)[seed % len(DURATIONS)]
        self.seconds = self.dice.choice(DURATIONS[self.fault])
        self.members = MEMBERS[:1] if self.fault in ("kill", "pause") and self.dice.random() < 0.2 else MEMBERS
        self.user = ROOT if self.dice.random() < 0.25 else ""
        self.endpoints = self.dice.sample(self.members, self.dice.choice([1, len(self.members)]))
        self.is_ordered = len(self.endpoints) == 1 or not self.user
        users = ["user add root:pw", "role add root", "user grant-role root root", "auth enable"]
        self.setup = ["put a 0", *(users if self.user else [])]

    def command(self, text: str, client: str = "c4") -> str:
        """Another client than c4 has one endpoint."""
        endpoints = self.endpoints if client == "c4" else [self.dice.choice(self.members)]
        return f"etcdctl {text} --endpoints={','.join(endpoints)}{self.user} --client={client} &"

    def wait(self, more: int) -> str:
        """Returns a wait until this many seconds after the fault's end."""
        return f"run {int(self.seconds) + more}s"

    def grant(self, ttl: int) -> None:
        self.setup += [f"lease grant {ttl}{self.user}", f"put k up --lease L1{self.user}"]

    def call(self, subject: str) -> tuple[list[str], int]:
        texts = {"put": ["put a 1"], "get": ["get a", "get a", "get a --consistency=s"], "txn": [TRANSACTION]}
        text = self.dice.choice(texts.get(subject, ["del a", "lease grant 600", "lease revoke L1"]))
        if "L1" in text:
            self.grant(600)
        return [self.command(text), self.wait(8)], 0

    def watch(self) -> tuple[list[str], int]:
        lines = [self.command("watch a" + self.dice.choice(["", " --rev=2"]) + " --name=A"), "run 1s"]
        return [*lines, self.command("put a 1", "c5"), self.wait(6), self.command("put a 2", "c6"), "run 8s"], 2

    def lease(self) -> tuple[list[str], int]:
        self.grant(self.dice.choice([5, 10]))
        lines = [self.command("lease keep-alive L1 --name=A"), "run 1s", "run 3s", self.wait(16)]
        # With a password, etcdctl logs in once more for the stream.
        during = 2 if self.user else self.dice.choice([0, 2])
        self.is_ordered = during == 0 or len(self.endpoints) == 1
        return lines, during

    def lock(self) -> tuple[list[str], int]:
        self.is_ordered = len(self.endpoints) == 1 and not self.user
        return [self.command(f"lock m --ttl={self.dice.choice([5, 10])} --name=A"), self.wait(16)], 0

    def holder(self) -> tuple[list[str], int]:
        self.is_ordered = False
        lock = f"lock m --ttl={self.dice.choice([5, 10])}"
        holder, waiter = self.command(f"{lock} --name=A"), self.command(f"{lock} --name=B", "c5")
        return [holder, "run 500ms", waiter, "run 500ms", self.wait(16)], 4

    def write(self) -> Scenario:
        subject = SUBJECTS[self.seed % len(SUBJECTS)]
        writers = {"watch": self.watch, "lease": self.lease, "lock": self.lock, "holder": self.holder}
        lines, during = writers[subject]() if subject in writers else self.call(subject)
        return Scenario(self.seed, len(self.members), self.setup, lines, during, self.is_ordered)


def console(orrery: str, lines: list[str]) -> str:
    """Returns both of the console's streams."""
    text = "\n".join(lines) + "\n"
    return subprocess.run([orrery, "console"], input=text, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True).stdout


def kind_of(sender: str, receiver: str, description: str) -> tuple[str, str]:
    """Returns what the proxy and the console call this message."""
    if "c" in sender + receiver:
        return ("request", "request") if "c" in sender else ("response", "response")
    if description.startswith("Msg"):
        return description.split()[0], description.split()[0]
    return "Renewal" if "keep-alive" in description else "RenewalResp", "message"


def messages_of(orrery: str, scenario: Scenario) -> dict[str, tuple[int, str]]:
    """Returns the line's messages in order, by the proxy's name, each with the steps before its arrival and its event."""
    line = scenario.lines[scenario.during]
    lines = [*scenario.preamble(), *scenario.lines[: scenario.during], "print [steps]", line]
    printed = console(orrery, [*lines, *(["run 100ms"] if line.endswith("&") else []), "events message and not Heartbeat"])
    start = int(re.findall(r"(?m)^\[(\d+)\]$", printed)[0])
    found: dict[str, tuple[int, str]] = {}
    on_link, at_receiver = Counter[tuple[str, str, str]](), Counter[tuple[str, str]]()
    for step, sender, receiver, description in re.findall(r"(?m)^ *(\d+) \S+ +message +deliver (\w+)->(\w+) \S+ \((.*)", printed):
        if int(step) <= start:
            continue
        kind, event = kind_of(sender, receiver, description)
        on_link[sender, receiver, kind] += 1
        at_receiver[receiver, event] += 1
        name = message_name(sender, receiver, kind, on_link[sender, receiver, kind])
        # After its grant, a lock's own calls race with the session's first renewal.
        is_racing = " lock " in line and kind not in RAFT_KINDS.values() and not name.endswith(("request#1", "response#1"))
        if not is_racing:
            found.setdefault(name, (int(step) - 1, f"{receiver}:{event}#{at_receiver[receiver, event]}"))
    return found


def runs_of(orrery: str, seed: int) -> tuple[list[Run], int]:
    """Returns the runs of this seed's map, and the number of its bands."""
    writer = ScenarioWriter(seed)
    scenario = writer.write()
    first = len(scenario.preamble()) + 1
    faults = f"{MAP_FAULTS[writer.fault]}={writer.seconds * 1000:.0f}ms"
    question = f"outcomes {first} --during {first + scenario.during} --faults {faults} --json"
    found = json.loads(console(orrery, [*scenario.preamble(), *scenario.lines, question]).splitlines()[-1])
    if found["tried"] < found["cells"]:
        raise RuntimeError(f"the map of seed {seed} is incomplete")
    messages = messages_of(orrery, scenario) if scenario.is_ordered else {}
    runs, bands = [], 0
    for row in found["rows"]:
        # Members whose rows agree share one, and so do clients. c1 is only for the set-up.
        if not (targets := re.findall(r"\b(?:n\d|c[4-9])", row["title"])):
            continue
        member = writer.dice.choice(targets)
        for index, band in enumerate(row["bands"]):
            bands += 1
            end = band["ends"]["step"] if band["ends"] else float("inf")
            moments = [(event, name) for name, (step, event) in messages.items() if band["begins"]["step"] <= step < end]
            # The proxy has acknowledged a request that it holds, so it is too late to drop that.
            moments = [(event, name) for event, name in moments if not name.startswith(f"{member}->") or member[0] == "n"]
            moments += [("", "")] if index == 0 else []
            if moments:
                event, moment = writer.dice.choice(moments)
                fault, order = (writer.fault, member, writer.seconds), list(messages) if moment else []
                runs.append(Run(f"{seed}.{bands}", scenario, *fault, band["outcome"], event, moment, order))
    return runs, bands
