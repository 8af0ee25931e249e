#!/usr/bin/env python3
"""Plays each margin that Why? states in a new process, with the stated line and seed written into the script.

The scenarios are generated, and each has a fault with an amount, a second fault or none, and something that can go
wrong. Whether a script survives is read from its own rows and state, and never from Why?.
"""

import argparse
import json
import random
import re
import subprocess
import sys
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Any

Json = dict[str, Any]
SEPARATOR = "----"
# A fault may have a line that ends it.
FAULTS = [
    ["partition {m} for {s}s"],
    ["crash {m} for {s}s"],
    ["freeze {m} for {s}s"],
    ["disk {m} slow {s}s"],
    ["disk {m} slow {s}s for 9s"],
    ["link {m} latency {s}s"],
    ["link {m} loss 100"],
    ["failpoint {m} raftBeforeSave sleep({s}000)"],
    ["partition {m}", "run {s}s", "heal"],
]


@dataclass(frozen=True)
class Case:
    lines: list[str]
    question: str
    probe: str  # a command after the script
    survives: Callable[[str], bool]  # given the probe's output


def row_is_good(command: str, bad: str) -> Callable[[str], bool]:
    return lambda rows: not re.search(bad, next(row for row in rows.splitlines() if command in row))


def is_true(output: str) -> bool:
    return output.strip() == "true"


LEASE = ["lease grant 4", "put svc/a up --lease=L1", "lease keep-alive L1 --endpoints=n1"]
KEY_EXISTS = 'print all m: m.status != up or m.exists("svc/a")'
PUT_SUCCEEDS = row_is_good("put color", "deadline|timed out|error|waiting|leader")


def generate(seed: int) -> Case:
    dice = random.Random(seed)
    start = ["cluster 3", "settle"]

    def fault(member: str) -> list[str]:
        seconds = dice.choice([6, 7, 9])
        return [line.format(m=member, s=seconds) for line in dice.choice(FAULTS)]

    placebo = dice.choice([[], ["link n2<->n3 latency 2ms"]])
    if seed % 3 == 0:
        return Case([*start, *LEASE, *placebo, *fault("n1"), "run 12s"], "L1", KEY_EXISTS, is_true)
    if seed % 3 == 1:
        first, *rest = fault("n1")
        lines = [*start, *placebo, "crash n2", first, "put color blue --endpoints=n3 &", *rest, "run 8s"]
        return Case(lines, "request", "scenario", PUT_SUCCEEDS)
    return Case([*start, *placebo, *fault("n3"), "run 12s"], "leader", "print leader == n3 and n3.term == 2", is_true)


# Two scenarios with the least amount that they do not survive.
KNOWN = [
    (
        Case(["cluster 3", "settle", *LEASE, "partition n1 for 9s", "run 12s"], "L1", KEY_EXISTS, is_true),
        r"partition n1 for 3500ms",
    ),
    (
        Case(
            ["cluster 3", "settle", "disk n1 slow 6s", "crash n2", "put color blue --endpoints=n3", "run 3s"],
            "request",
            "scenario",
            PUT_SUCCEEDS,
        ),
        r"disk n1 slow 2s",
    ),
]


def output_after(orrery: str, lines: list[str], command: str) -> str:
    """The script goes on after a line that fails, as an edit does."""
    edit = f"scenario insert 2 {json.dumps(chr(10).join(lines[1:]))}"
    typed = "\n".join([lines[0], edit, f'echo "{SEPARATOR}"', command, ""])
    done = subprocess.run([orrery, "console"], input=typed, text=True, capture_output=True, check=False)
    if SEPARATOR not in done.stdout:
        raise RuntimeError(f"{typed}ended with status {done.returncode}: {done.stderr}")
    return done.stdout.split(f"{SEPARATOR}\n", 1)[1]


def margins_of(orrery: str, case: Case) -> list[Json]:
    output = output_after(orrery, case.lines, f"why {case.question} --json")
    margins: list[Json] = json.loads(output.splitlines()[-1])["margins"]
    return margins


def false_statements(orrery: str, case: Case, margin: Json, tally: Counter[str]) -> Iterator[str]:
    if case.lines[int(margin["line"]) - 1] != margin["command"]:
        yield f"line {margin['line']} is not {margin['command']}"
    for bounds in [margin, *margin["other_seeds"]]:
        for key, is_survived in (("survived", True), ("not_survived", False)):
            if bounds[key] is None:
                continue
            if bounds is margin and f"`{bounds[key]}`" not in margin["sentence"]:
                yield f"the sentence lacks {bounds[key]}"
            edit = {"1": f"{case.lines[0]} --seed {bounds['seed']}", margin["line"]: bounds[key]}
            lines = [edit.get(str(no), line) for no, line in enumerate(case.lines, 1) if str(no) not in margin["left_out"]]
            tally["lines played"] += 1
            if case.survives(output_after(orrery, lines, case.probe)) != is_survived:
                yield f"{key} is false of `{bounds[key]}` with seed {bounds['seed']}"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("orrery")
    parser.add_argument("--count", type=int, default=90, help="how many generated scenarios")
    parser.add_argument("--first", type=int, default=1, metavar="SEED")
    options = parser.parse_args()
    tally: Counter[str] = Counter()
    generated = [(generate(seed), "") for seed in range(options.first, options.first + options.count)]
    for case, limit in [*KNOWN, *generated]:
        margins = margins_of(options.orrery, case)
        tally["margins"] += len(margins)
        problems = [one for margin in margins for one in false_statements(options.orrery, case, margin, tally)]
        if limit and not (margins and re.fullmatch(limit, margins[0]["not_survived"]) and margins[0]["other_seeds"]):
            problems.append(f"expected the limit {limit} and other seeds, found {margins}")
        if limit and margins:
            swapped = margins[0] | {"survived": margins[0]["not_survived"], "other_seeds": []}
            if not list(false_statements(options.orrery, case, swapped, Counter())):
                problems.append("a planted false margin was not noticed")
        if problems:
            tally["WRONG answers"] += 1
            print(f"{'; '.join(case.lines)}; why {case.question}", *problems, sep="\n    ", flush=True)
    print(f"{options.count} generated scenarios", *(f"{count} {what}" for what, count in sorted(tally.items())), sep="\n")
    return 1 if tally["WRONG answers"] or 2 * (tally["margins"] - len(KNOWN)) < options.count else 0


if __name__ == "__main__":
    sys.exit(main())
