#!/usr/bin/env python3
"""Uses the map of "What could go wrong?" as an oracle for Why?, Follow and `bt`.

Each band of a map is a result whose cause is known. This plays one run of each band of generated scenarios, alone and
with a second fault, and compares the answers' data with runs that lack a fault. It reads no sentence of an answer.
"""

import argparse
import json
import random
import re
import sys
import tempfile
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from console import Console, Refused

SLOW = 100  # milliseconds
MAX_FOLLOW_STOPS = 60


@dataclass
class Scenario:
    lines: list[str]
    subject: int  # these two index `lines`
    during: int
    kind: str  # "call", "watch", "lock" or "lease"

    def with_faults(self, *faults: str) -> list[str]:
        return [*self.lines[: self.during], *faults, *self.lines[self.during :]]


def generate(seed: int) -> Scenario:
    """The subject belongs to c4. Each concurrent put has a key of its own."""
    dice = random.Random(seed)
    lines = [f"cluster 3 --seed {dice.randint(1, 999)}", "settle", "put a 0"]
    user = dice.choice(["", "", "", " --user=root:pw"])
    if user:
        lines += ["user add root:pw", "user grant-role root root", "auth enable"]

    def via() -> str:
        return f"--endpoints=n{dice.randint(1, 3)}{user}"

    kind = dice.choice(["call"] * 7 + ["watch", "lock", "lease"])
    subject = len(lines)
    if kind == "lease":
        lines += [f"as c4: lease grant 2 {via()}", f"put leased 1 --lease=L1{user}", f"as c5: lease keep-alive L1 {via()}"]
    elif kind == "watch" or dice.random() < 0.3:
        lines.append(f"as c{4 if kind == 'watch' else 5}: watch a --name w1 {via()}")
    for client, key in list(zip("23", "bc", strict=True))[: dice.randint(0, 2)]:
        lines.append(f"as c{client}: put {key} 1 {via()} &")
    request = dice.choice(["put a 1", "put a 1", "get a", "del a", "get a --consistency=s", "lease grant 60"])
    if kind == "lock":
        request = "lock job --name A --ttl 5"
    lines.append(f"as c4: {request} {via()}" if kind in ("call", "lock") else f"put a 1 {via()}")
    during = len(lines) - 1
    return Scenario([*lines, "run 4s", "settle"], during if kind in ("call", "lock") else subject, during, kind)


class Run:
    """A scenario that has been played to its end."""

    def __init__(self, console: Console, scenario: Scenario, faults: list[str]) -> None:
        self.console, self.scenario = console, scenario
        cluster, *rest = scenario.with_faults(*faults)
        console.play([cluster, "scenario insert 2 " + json.dumps("\n".join(rest))])
        self.end = int(console.run("print steps"))
        events = console.run("events fault")
        self.faults = {kind: re.findall(rf"^ *(\d+) \S+ +fault +{kind} ", events, re.MULTILINE) for kind in ("crash", "cut")}

    def result(self) -> object:
        """What the subject's client got, on the current branch."""
        if self.scenario.kind == "watch":
            return self.watch_result()
        terms = {"lock": "holds(A)", "lease": 'exists("leased")'}
        if self.scenario.kind in terms:
            return self.console.run(f"print {terms[self.scenario.kind]}")
        line = self.console.run("events request c4").splitlines()[-1].partition(" -> ")[2]
        took = re.search(r"\(([\d.]+) (m?s)\)$", line)
        return re.sub(r"revision \d+| \(.*\)$", "", line), bool(
            took and float(took[1]) * (1 if took[2] == "ms" else 1000) >= SLOW
        )

    def watch_result(self) -> tuple[str, bool]:
        """Its state, and whether its event came long after the write."""
        state, end = self.console.run('print [w1.canceled, "1" in w1.values]'), int(self.console.run("print steps"))
        writes = re.findall(r"([\d.]+)s +step ", self.console.run(f"events {self.request('c1')[1]} and writes"))
        self.console.run("last-change w1.events")
        received = int(self.console.run("print now")) / 1e9
        self.console.run(f"jump {end}")
        return state, bool(writes) and (received - float(writes[0])) * 1000 >= SLOW

    def without(self, step: int, look: Callable[[], object]) -> object:
        self.console.run(f"without {step} --to-end")
        found = look()
        self.console.run("switch main", f"jump {self.end}")
        return found

    def why(self, thing: str) -> dict[str, Any]:
        return dict(json.loads(self.console.run(f"why {thing} --json").splitlines()[-1]))

    def request(self, client: str) -> tuple[int, str]:
        """The step and the name of the client's last request."""
        step, name = re.findall(r"^ *(\d+) \S+ +request +(r\d+)", self.console.run(f"events request {client}"), re.MULTILINE)[-1]
        return int(step), name

    def answer_faults(self, usual: object) -> Iterator[str]:
        kind = self.scenario.kind
        answer = self.why({"call": "request c4:1", "lease": "request c4:1", "watch": "w1", "lock": "lock A"}[kind])
        subject, result = answer["subject"], self.result()
        is_own = {"watch": subject["watch"].startswith("c4:"), "lock": "job" in subject["keys"]}
        if not is_own.get(kind, subject["request"] == "c4:1" or (kind == "lease" and len(subject["leases"]) == 1)):
            yield "another subject"
        is_alone = not all(self.faults.values())
        for steps in filter(None, self.faults.values()):
            # A fault that keeps the other one from doing harm need not be named, but it does change the result.
            is_cause = result != usual and (is_alone or result != self.without(int(steps[-1]), self.result))
            is_named = any(one["command"].split()[1] in steps for one in answer["what_if"]) and answer["replays"] > 0
            is_cleared = any(str(one["step"]) in steps for one in answer["not_causes"])
            is_rescue = result == usual and not is_alone and result != self.without(int(steps[-1]), self.result)
            if is_rescue:
                yield from ["a fault that rescues the request is cleared"] * is_cleared
            elif is_cause and (is_cleared or not is_named):
                yield "a cause is cleared" if is_cleared else "a cause is not named"
            elif is_cause and not any(
                one["role"] in ("Rule", "Spread") and one["step"] >= int(steps[0]) for one in answer["links"][:-1]
            ):
                yield "no link between the fault and the result"
            elif is_named and not is_cause and not self.is_measured_or_redundant(int(steps[-1]), usual):
                yield "a harmless fault is named"

    def is_measured_or_redundant(self, step: int, usual: object) -> bool:
        """A fault may be named for a delay that it changes, or if the other one can take its place."""
        result = self.result()
        if result == usual:
            return False
        if self.without(step, self.time_of_result) != self.time_of_result():
            return True
        return all(self.without(int(steps[-1]), self.result) == result for steps in self.faults.values())

    def time_of_result(self) -> str:
        end = self.console.run("print steps").strip()
        term = {"watch": "w1.events", "lease": 'exists("leased")'}.get(self.scenario.kind, "c4.answers")
        if self.console.run(f"print {term}").strip() == "0":
            return "never"
        self.console.run(f"last-change {term}")
        return self.console.run("print now", f"jump {end}").splitlines()[0]

    def stack_faults(self) -> Iterator[str]:
        """The stack of the response, and of each stop on the way, may end at a fault or a timer, but at no other request."""
        _, name = self.request("c4")
        stranger = re.compile(r"\^ c(?!4:)\d+: ")
        self.console.run("last-change c4.answers")
        if stranger.search(self.console.run("bt")):
            yield "bt ends at another request"
        self.console.run(f"jump {self.end}", f"follow {name}")
        for _ in range(MAX_FOLLOW_STOPS):
            if not re.search(r"^step \d+", (stop := self.console.run("follow")), re.MULTILINE) or " ends at step " in stop:
                break
        if stranger.search(self.console.run("bt")):
            yield "Follow ends at another request"

    def batch_faults(self) -> Iterator[str]:
        """The step that writes a key on n1 is explained by the put of that key."""
        puts = {
            key: self.request(f"c{client}")[0] for client, key in re.findall(r"as c(\d): put (\w)", " ".join(self.scenario.lines))
        }
        for key, sent in puts.items() if len(puts) > 1 and not self.faults["crash"] else []:
            if "false" in self.console.run(f"jump {self.end}", f'print n1.exists("{key}")'):
                continue
            self.console.run(f'last-change n1.mod_revision("{key}")')
            step = int(self.console.run("print steps"))
            linked = {one["step"] for one in self.why(str(step))["links"]} if step > sent else set()
            if linked & set(puts.values()) - {sent}:
                yield "a write is explained by another put"

    def all_faults(self, usual: object) -> set[str]:
        found = set(self.answer_faults(usual))
        if self.scenario.kind == "call":
            found |= {*self.stack_faults(), *self.batch_faults()}
        return found


def runs_of(console: Console, seed: int) -> Iterator[tuple[list[str], set[str]]]:
    """Each run's lines, and what is wrong with its answers."""
    scenario, dice = generate(seed), random.Random(seed)
    usual = Run(console, scenario, []).result()
    found = json.loads(console.run(f"outcomes {scenario.subject + 1} --during {scenario.during + 1} --json").splitlines()[-1])
    for band in (band for row in found["rows"] for band in row["bands"] if band["verdict"] not in ("not-possible", "stuck")):
        fault = dice.choice(band["lines"])
        second = f"{'partition' if 'crash' in fault else 'crash'} n{dice.randint(1, 3)} for {dice.randint(1, 3)}s"
        for faults in ([fault], [second, fault]):
            try:
                problems = Run(console, scenario, faults).all_faults(usual)
            except Refused as refusal:
                problems = {f"refused: {refusal}"}
            yield (
                scenario.with_faults(*faults),
                {f"{one}, with {'two faults' if faults[1:] else 'one fault'}" for one in problems},
            )


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("orrery")
    parser.add_argument("--first", type=int, default=1, metavar="SEED")
    parser.add_argument("--runs", type=int, default=100, metavar="N", help="scenarios")
    options = parser.parse_args()
    runs, failures = 0, Counter[str]()
    with tempfile.TemporaryDirectory() as folder:
        console = Console(options.orrery, Path(folder))
        for seed in range(options.first, options.first + options.runs):
            for lines, problems in runs_of(console, seed):
                runs += 1
                failures.update(problems)
                for one in problems:
                    print(f"seed {seed}: {one}: {' ; '.join(lines)}", flush=True)
        console.close()
    print(
        f"{runs // 2} bands, {runs} runs, {failures.total()} failures",
        *(f"{n} {one}" for one, n in failures.most_common()),
        sep="\n",
    )
    return 1 if failures or runs == 0 else 0


if __name__ == "__main__":
    sys.exit(main())
