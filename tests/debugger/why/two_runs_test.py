#!/usr/bin/env python3
"""Checks the data of Why?'s answers about generated scenarios with two faults, and not their wording.

Each scenario is also played by itself without each fault, and without both. The answer must agree with those runs about
every result and about the faults that it takes. Each event of its stories must occur in the run that it is listed for,
which is checked against that run's exported steps and its states.
"""

import argparse
import json
import random
import re
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import Any

Json = dict[str, Any]
LEASE = "lease grant 5; put /svc/a x --lease=L1; lease keep-alive L1 &"
LOCKS = "as c1: lock m --ttl=5 --name A; run 100ms; as c2: lock m --ttl=5 --name B"
# The lines, the one whose result is asked about, and the question. `|` is a place for a fault.
SCENARIOS = [
    (f"{LEASE}; as c2: watch /svc/ --prefix; |; |; |; run 12s", "as c2: watch", "why w1"),
    (f"{LEASE}; |; |; |; run 12s; get /svc/a", "get", "why request"),
    ("put a 1; |; |; put a 2; |; get a --consistency=s", "get", "why request"),
    ("put a 1; |; |; |; put a 2", "put a 2", "why request"),
    ("put a 1; as c2: watch a; |; put a 2; |; put a 3; compact 3; |; run 12s", "as c2: watch", "why w1"),
    (f"{LOCKS}; |; |; |; run 12s", "as c2: lock", "why B"),
]
NOTABLE_DELAY = 0.3  # seconds
DELAY = re.compile(r" after ([\d.]+) (m?s)")


@dataclass(frozen=True)
class Case:
    lines: tuple[str, ...]
    asked: str
    question: str
    faults: dict[str, tuple[str, ...]]  # each with its line and that of its repair, if it has one

    def without(self, *faults: str) -> list[str]:
        gone = {line for fault in faults for line in self.faults[fault]}
        return [line for line in self.lines if line not in gone]


def generate(seed: int) -> Case:
    dice = random.Random(seed)
    commands, asked, question = SCENARIOS[seed % len(SCENARIOS)]
    parts = commands.split("; ")
    places = dice.sample([i for i, part in enumerate(parts) if part == "|"], 2)
    lines, faults = [f"cluster {dice.choice([3, 3, 5])}", "settle"], {}
    drawn = zip(dice.sample(["crash", "partition"], 2), dice.sample(["n1", "n2", "n3"], 2), strict=True)
    chosen = dict(zip(places, drawn, strict=True))
    for i, part in enumerate(parts):
        if part != "|":
            lines.append(part)
        elif i in chosen:
            verb, member = chosen[i]
            # One fault in five is ended by a line of its own.
            repair = f"{'restart' if verb == 'crash' else 'heal'} {member}" if dice.random() < 0.2 else ""
            fault = f"{verb} {member}" if repair else f"{verb} {member} for {dice.choice([1, 2, 4, 8])}s"
            wait = f"run {dice.choice([2500, 6000] if repair else [100, 700, 1500])}ms"
            lines += [fault, wait, repair] if repair else [fault, wait]
            faults[fault] = (fault, repair)
    return Case(tuple(lines), next(line for line in lines if line.startswith(asked)), question, faults)


class Run:
    """A scenario, played in a process of its own."""

    def __init__(self, orrery: str, lines: list[str], asked: str, *more: str) -> None:
        self.orrery, self.folder = orrery, tempfile.TemporaryDirectory()
        # An edit goes on after a line that fails, as the replays of Why? do.
        edit = f"scenario insert 2 {json.dumps(chr(10).join(lines[1:]))}"
        listing, self.output = self.console([lines[0], edit, "save run.orrery", 'echo "----"', *more]).split("----\n")
        row = re.search(rf"^ *{lines.index(asked) + 1}  .*?  +(.*)", listing, re.MULTILINE)
        self.result = row[1].strip() if row else ""

    def output_of(self, *arguments: str, typed: str = "") -> str:
        command = [self.orrery, *arguments]
        return subprocess.check_output(command, input=typed, text=True, stderr=subprocess.DEVNULL, cwd=self.folder.name)

    def console(self, typed: list[str], *files: str) -> str:
        return self.output_of("console", *files, typed="\n".join(typed) + "\n")

    @cached_property
    def steps(self) -> list[Json]:
        return [{}, *map(json.loads, self.output_of("export", "run.orrery", "jsonl").splitlines())]

    def values(self, questions: list[tuple[int, str]]) -> list[str]:
        """The value of each expression at its step."""
        typed = [line for step, term in questions for line in (f"jump {step}", 'echo "----"', f"print {term}")]
        return [part.splitlines()[0].strip('"') for part in self.console(typed, "run.orrery").split("----\n")[1:]]


def is_same(one: str, other: str) -> bool:
    def delay(result: str) -> float:
        found = DELAY.search(result)
        return float(found[1]) / (1000 if found[2] == "ms" else 1) if found else 0

    return DELAY.sub("", one) == DELAY.sub("", other) and abs(delay(one) - delay(other)) < NOTABLE_DELAY


def is_close_call(one: str, other: str) -> bool:
    """Scenario rounds a delay, and shows neither a short one nor the values that a watch got."""
    return DELAY.sub("", one) == DELAY.sub("", other) and bool(DELAY.search(one + other) or "receives" in one)


# -- events

# What must be true of an event's step: a pattern for its action, and how an expression changes in it.
Change = Callable[[str, str], bool]


def differs(before: str, after: str) -> bool:
    return before != after


def evidence_for(event: Json) -> tuple[str, str, Change]:
    member, sentence = f"n{event['member']}", event["sentence"]
    table: dict[str, tuple[str, str, Change]] = {
        "fault": (f"crash {member}" if "crashes" in sentence else f"cut .*{member}", "", differs),
        "repair": (f"(restart|heal|mend) .*{member}", "", differs),
        "elected": ("", f"{member}.role", lambda before, after: before != after == "leader"),
        "renewed": (f"run {member} ", f"{member}.role", lambda _, after: after == "leader"),
        "extended": (f"run {member} ", f"{member}.role", lambda _, after: after == "leader"),
        "took-effect": (f"run {member} apply", "", differs),
        "expired": (f"run {member} (apply|lease)", "", differs),
        "served": (f"run {member} handler", "", differs),
        "disconnected": ("(deliver n.->c|wake|timeout|c)", "", differs),
    }
    return table.get(event["kind"], ("", "", differs))


def false_events(events: list[Json], run: Run, tally: Counter[str]) -> list[str]:
    problems, questions, checks = [], [], []
    for event in events:
        tally[f"events of kind {event['kind']}"] += 1
        step = run.steps[event["step"]] if event["step"] < len(run.steps) else {}
        action, term, change = evidence_for(event)
        if step.get("time") != event["time"] or not re.match(action, step["action"]):
            problems.append(f"{event} is at the step {step}")
        if term:
            questions += [(event["step"] - 1, term), (event["step"], term)]
            checks.append((event, term, change))
    values = run.values(questions) if questions and not problems else []
    for (event, term, change), before, after in zip(checks, values[::2], values[1::2], strict=False):
        if not change(before, after):
            problems.append(f"{event}: {term} goes from {before} to {after}")
    return problems


# -- answers


def wrong_roles(answer: Json, run: Run, others: dict[tuple[str, ...], Run], tally: Counter[str]) -> list[str]:
    both = max(others, key=len)
    problems = []
    if (answer["result"], answer["result_without_faults"]) != (run.result, others[both].result):
        problems.append(f"the results are {run.result!r}, and {others[both].result!r} without both faults")
    if sorted(one["command"] for one in answer["faults"]) != sorted(both):
        return [*problems, "it does not list both faults"]
    needed = {fault for fault in both if not is_same(run.result, others[fault,].result)}
    usual = "irrelevant" if needed or is_same(run.result, others[both].result) else "substitute"
    is_close = any(is_close_call(run.result, other.result) for other in others.values())
    opening = " ".join([answer["answer"], *answer["verdicts"], *answer["notes"]])
    for one in answer["faults"]:
        fault, role = one["command"], one["role"]
        if one["result"] != others[fault,].result:
            problems.append(f"without `{fault}` the result is {others[fault,].result!r}")
        if role != ("needed" if fault in needed else usual):
            tally["roles that the listing is too coarse to confirm"] += is_close
            problems += [] if is_close else [f"`{fault}` is not {role}"]
        if (fault in answer["answer"]) != (role != "irrelevant") or fault not in opening:
            problems.append(f"the opening does not say that `{fault}` is {role}")
    return problems


def wrong_stories(answer: Json, run: Run, others: dict[tuple[str, ...], Run], tally: Counter[str]) -> list[str]:
    problems = [] if answer["stories"] else ["it has no story"]
    for story in answer["stories"]:
        rows = story["rows"]
        both = max(others, key=len)
        left_out = tuple(fault for fault in both if f"`{fault}`" in story["title"]) or both
        tally[f"stories of {len(rows)} rows"] += 1
        if not 3 <= len(rows) <= 10:
            problems.append(f"a story has {len(rows)} rows")
        if not any(row["here"] and row["here"]["kind"] == "fault" and not row["shared"] for row in rows):
            problems.append("a story lacks its fault")
        own = [row["here"] for row in rows if row["here"]]
        problems += false_events(own, run, tally)
        problems += false_events([row["there"] for row in rows if row["there"]], others[left_out], tally)
    return problems


def check(orrery: str, case: Case, tally: Counter[str]) -> list[str]:
    run = Run(orrery, list(case.lines), case.asked, f"{case.question} --json")
    first, second = case.faults
    others = {gone: Run(orrery, case.without(*gone), case.asked) for gone in [(first,), (second,), (first, second)]}
    answer = json.loads(run.output.splitlines()[-1])
    problems = wrong_roles(answer, run, others, tally)
    roles = sorted(one["role"] for one in answer["faults"])
    tally[f"results whose faults are {' and '.join(roles)}"] += 1
    if roles == ["irrelevant", "irrelevant"]:
        return problems + ["it has a story without a cause"] * bool(answer["stories"])
    tally["results"] += 1
    return problems + wrong_stories(answer, run, others, tally)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("orrery", type=lambda path: str(Path(path).resolve()))
    parser.add_argument("--count", type=int, default=1000, help="how many results that a fault has changed")
    parser.add_argument("--first", type=int, default=1, metavar="SEED")
    options = parser.parse_args()
    tally: Counter[str] = Counter()
    seed = options.first
    while tally["results"] < options.count:
        case = generate(seed)
        if problems := check(options.orrery, case, tally):
            tally["WRONG answers"] += 1
            print(f"seed {seed}: {'; '.join(case.lines)}; {case.question}", *problems, sep="\n    ", flush=True)
        seed += 1
    print(f"{seed - options.first} scenarios", *(f"{count} {what}" for what, count in sorted(tally.items())), sep="\n")
    return 1 if tally["WRONG answers"] else 0


if __name__ == "__main__":
    sys.exit(main())
