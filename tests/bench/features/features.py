"""The features that `run` times. Each is a script in the command language, generated for a size and a seed."""

from __future__ import annotations

import base64
import json
import random
import string
import subprocess
import urllib.request
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path

EVERYWHERE = ("console", "window", "web", "control", "api")
DEBUGGERS = ("console", "window", "web")
WITH_FILES = ("console", "window")
SUBCOMMAND = ("subcommand",)


@dataclass(frozen=True)
class Case:
    """Only `work` is timed. `setup` runs first, on a cluster that has settled."""

    work: list[str]
    setup: list[str] = field(default_factory=list)
    members: int = 3


@dataclass(frozen=True)
class Input:
    size: int
    dice: random.Random
    folder: Path  # for the case's files
    orrery: str  # the program

    def word(self, length: int = 8) -> str:
        return "".join(self.dice.choices(string.ascii_lowercase, k=length))

    def puts(self, count: int) -> list[str]:
        """In batches with scattered keys, which is the worst case for checkpoints."""
        batches = [min(20, count - first) for first in range(0, count, 20)]
        return [f"repeat {batch} put /{self.word()}/% {self.word(30)}" for batch in batches]

    def lines(self, count: int) -> list[str]:
        """A scenario's lines, with one request each."""
        keys = [self.word() for _ in range(50)]
        forms = ["put {} {}", "put {} {}", "get {}", "del {}"]
        return [self.dice.choice(forms).format(self.dice.choice(keys), self.word()) for _ in range(count)]

    def faults(self) -> list[str]:
        faults = [f"{self.dice.choice(['crash', 'partition'])} n{self.dice.randint(1, 3)}" for _ in range(self.size)]
        return [line for fault in faults for line in (f"{fault} for 300ms", f"put {self.word()} 1 &", "run 500ms")]

    def expired_leases(self) -> list[str]:
        return [f"repeat {self.size} lease grant 5", "run 10s"]

    def keep_alives(self) -> list[str]:
        return [line for i in range(self.size) for line in ("lease grant 6", f"lease keep-alive L{i + 1} &")]

    def branches(self) -> list[str]:
        return [line for i in range(self.size) for line in (f"branch b{i}", f"put {self.word()} 1", "switch main")]

    def script(self) -> Path:
        file = self.folder / "puts.crank"
        file.write_text("".join(["cluster 3\n", *(f"put /{self.word()} {self.word()}\n" for _ in range(self.size))]))
        return file

    def marked_puts(self) -> list[str]:
        return [line for i in range(self.size) for line in (*self.puts(5), f"mark m{i}")]

    def lab(self) -> Path:
        """Its task is to write the key `done`."""
        folder = self.folder / "77-bench"
        folder.mkdir()
        (folder / "lab.md").write_text("# Lab 77: a long attempt\n\n## Part 1: write\n")
        task = ["task Write done.", "put done 1", 'goal any m: m.value("done") == "1"']
        (folder / "scenario.crank").write_text("\n".join(["cluster 3", "settle", *task, ""]))
        return folder

    def recording(self) -> Path:
        """What a server records of a real client's puts."""
        file = self.folder / "recorded.orrery"
        command = [self.orrery, "serve", "--control", "127.0.0.1:0", "--seed", "1", "--record", str(file)]
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as server:
            try:
                assert server.stdout
                announced = json.loads(next(line for line in server.stdout if line.startswith("{")))
                address = announced["endpoints"]["n1"].removeprefix("http://")
                for _ in range(self.size):
                    put = {name: base64.b64encode(self.word().encode()).decode() for name in ("key", "value")}
                    direct.open(f"http://{address}/v3/kv/put", json.dumps(put).encode()).close()
            finally:
                server.terminate()
        return file


@dataclass(frozen=True)
class Feature:
    unit: str
    sizes: tuple[int, int]
    make: Callable[[Input], Case]
    interfaces: tuple[str, ...] = EVERYWHERE
    power: int = 1  # the job itself grows with this power of the size


EDIT = ["scenario insert 3 put edited 1"]


def marks(given: Input) -> Case:
    return Case([f"jump m{i}" for i in given.dice.sample(range(given.size), given.size)], given.marked_puts())


def many_edits(given: Input) -> Case:
    places = [given.dice.randint(3, given.size) for _ in range(10)]
    return Case([f"scenario edit {place} put {given.word()} 1" for place in places], given.lines(given.size))


def save_and_load(given: Input) -> Case:
    file = given.folder / "run.orrery"
    return Case([f"save {file}", f"load {file}"], given.puts(given.size))


def leased_keys(given: Input) -> Case:
    work = [f"put {given.word()} 1 --lease=L{i + 1}" for i in range(given.size)]
    return Case(work, [f"repeat {given.size} lease grant 600"])


def traces(given: Input) -> Case:
    work = [f"trace r{given.dice.randint(1, given.size)}" for _ in range(20)]
    return Case(work, [*given.puts(given.size), "trace"])


def filtered_events(given: Input) -> Case:
    work = ["events", "events message n2 MsgApp", "events disk or fault", "events r7", "search term 3"]
    return Case(work, [*given.puts(given.size), "search MsgVote"])


def backtrace(given: Input) -> Case:
    return Case(["bt"], [f"repeat {given.size} watch /k/ --prefix", "repeat 5 put /k/% v"])


def share(given: Input) -> Case:
    file = given.folder / "run.orrery"
    return Case([f":share {file} --text"], [*given.puts(given.size), f"save {file}"])


def lab(given: Input) -> Case:
    return Case([f":lab {given.lab()}", *given.lines(given.size), "put done 1"])


def recorded_scenario(given: Input) -> Case:
    return Case(["scenario"], [f"load {given.recording()}"])


def margin(given: Input) -> Case:
    failing = ["disk n1 slow 6s", "crash n2", "put color blue --endpoints=n3 &", "run 6s"]
    return Case(["why request"], [*given.puts(given.size), *failing])


FEATURES = {
    "put": Feature("keys", (200, 2_000), lambda one: Case(one.puts(one.size))),
    "get": Feature("reads", (200, 2_000), lambda one: Case([f"repeat {one.size} get k%"], ["repeat 20 put k% v"])),
    "value": Feature("bytes", (5_000, 50_000), lambda one: Case([f"repeat 10 put k% {one.word(one.size)}"])),
    "watch": Feature("watchers", (100, 1_000), lambda one: Case([f"repeat {one.size} watch k &", "put k v", "settle"])),
    "expire": Feature("leases", (200, 2_000), lambda one: Case(one.expired_leases())),
    "attach": Feature("leases", (50, 500), leased_keys),
    "keep-alive": Feature("leases", (5, 50), lambda one: Case([*one.keep_alives(), "run 10s"])),
    "members": Feature("members", (3, 9), lambda one: Case(one.puts(100), members=one.size)),
    "wait": Feature("seconds", (30, 300), lambda one: Case([f"run {one.size}s"])),
    "fault": Feature("faults", (10, 100), lambda one: Case(one.faults())),
    "back": Feature("keys", (200, 2_000), lambda one: Case(["back"] * 50, one.puts(one.size)), DEBUGGERS),
    "jump": Feature("marks", (20, 200), marks, DEBUGGERS),
    "branch": Feature("branches", (20, 200), lambda one: Case(one.branches(), one.puts(20)), DEBUGGERS),
    "edit": Feature("lines", (30, 300), many_edits, DEBUGGERS),
    "edit-branches": Feature("branches", (20, 200), lambda one: Case(EDIT, one.puts(20) + one.branches()), DEBUGGERS),
    "edit-leases": Feature("leases", (200, 2_000), lambda one: Case(EDIT, one.expired_leases()), DEBUGGERS),
    "edit-reads": Feature("reads", (200, 2_000), lambda one: Case(EDIT, [f"repeat {one.size} get k%"]), DEBUGGERS),
    "index": Feature("keys", (200, 2_000), lambda one: Case(["trace"], one.puts(one.size)), DEBUGGERS),
    "trace": Feature("keys", (200, 2_000), traces, DEBUGGERS),
    "events": Feature("keys", (200, 2_000), filtered_events, DEBUGGERS),
    "bt": Feature("watchers", (200, 2_000), backtrace, DEBUGGERS),
    "mark": Feature("marks", (20, 200), lambda one: Case(one.marked_puts()), DEBUGGERS),
    "mark-edit": Feature("marks", (20, 200), lambda one: Case(EDIT, one.marked_puts()), DEBUGGERS),
    "mark-export": Feature("marks", (10, 100), lambda one: Case([":marks"], one.marked_puts()), ("window",)),
    "share": Feature("keys", (200, 2_000), share, SUBCOMMAND),
    "lab": Feature("commands", (30, 300), lab, (*SUBCOMMAND, "window")),
    "recording": Feature("requests", (100, 1_000), recorded_scenario, WITH_FILES),
    "margin": Feature("keys", (20, 200), margin, DEBUGGERS),
    "why": Feature("faults", (10, 100), lambda one: Case(["why leader"], [*one.faults(), "settle"]), DEBUGGERS),
    # The faults, the moments of a put and the steps of a trial each grow with the members.
    "map-members": Feature("members", (3, 9), lambda one: Case(["outcomes"], ["put a 1"], one.size), DEBUGGERS, 3),
    "map-panel": Feature("members", (3, 9), lambda one: Case([":map"], ["put a 1"], one.size), ("window",), 3),
    "map-leases": Feature("leases", (2, 20), lambda one: Case(["outcomes"], [*one.keep_alives(), "put a 1"]), DEBUGGERS),
    "save-load": Feature("keys", (200, 2_000), save_and_load, WITH_FILES),
    "open": Feature("lines", (300, 3_000), lambda one: Case([f":open {one.script()}"]), ("window",)),
}
