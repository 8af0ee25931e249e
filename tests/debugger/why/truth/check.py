#!/usr/bin/env python3
"""Asks Why? about staged and random runs, and holds the operands of each fact against the recorded states.

The checks (fact_checks.py) share no code with Why?. To show that they can fail, this also changes each fact's numbers
one by one. Each kind with a check must notice that at least once.
"""

import argparse
import json
import random
import re
import sys
import tempfile
from collections import Counter
from dataclasses import dataclass, field, fields, replace
from pathlib import Path
from typing import Any

from console import LABS, Console, Refused
from fact_checks import CHECKS, WAITS, Fact, is_true
from random_runs import ScriptWriter, function_of, questions
from record import Record
from staged_runs import StagedRun, staged_runs

QUESTIONS_OF_A_RUN = 10
# Their numbers come from a client's events, which the states of the members do not show.
WITHOUT_MEMBER_STATE = {"watch-received"}


@dataclass
class Tally:
    answers: int = 0
    violations: int = 0
    facts: Counter[str] = field(default_factory=Counter)
    planted: Counter[str] = field(default_factory=Counter)
    noticed: Counter[str] = field(default_factory=Counter)
    failures: list[str] = field(default_factory=list)

    def plant(self, fact: Fact) -> None:
        for name, value in fact.operands.items():
            if isinstance(value, int) and (fact.kind in CHECKS or fact.kind in WAITS):
                self.planted[fact.kind] += 1
                self.noticed[fact.kind] += not is_true(replace(fact, operands=fact.operands | {name: value + 1000}))

    def check(self, run: Record, answer: dict[str, Any], place: str) -> None:
        self.answers += 1
        self.violations += any(one["kind"] in ("violated", "panicked") for one in answer["facts"])
        cleared = {one["step"] for one in answer["not_causes"]}
        for link in answer["links"]:
            if link["role"] == "Trigger" and link["step"] in cleared:
                self.failures.append(f"{place}: step {link['step']} is both cleared and a trigger")
        for one in answer["facts"]:
            fact = Fact(run, *(one[key.name] for key in fields(Fact)[1:]))
            self.facts[fact.kind] += 1
            if not is_true(fact):
                self.failures.append(f"{place}: the states contradict {one}")
            elif not self.noticed[fact.kind]:
                self.plant(fact)


def ask(console: Console, position: int, question: str) -> dict[str, Any]:
    answer: dict[str, Any] = json.loads(console.run_at(position, f"why {question} --json"))
    return answer


def check_staged(tally: Tally, console: Console, staged: StagedRun) -> None:
    positions = [int(one) for one in re.findall(r"^\[(\d+)\]$", console.play(staged.script), re.MULTILINE)]
    run = Record(console)
    for position, (question, *kinds) in zip(positions, staged.questions, strict=True):
        place = f"staged_runs.txt:{staged.line}, why {question}"
        steps = [step for step in run.steps(question[1:]) if step <= position] if question.startswith("@") else []
        answer = ask(console, position, str(steps[-1]) if steps else question)
        tally.check(run, answer, place)
        if missing := set(kinds) - {one["kind"] for one in answer["facts"]}:
            tally.failures.append(f"{place}: no fact of the kind {', '.join(sorted(missing))} in: {answer['answer']}")


def check_random(tally: Tally, console: Console, seed: int) -> None:
    script = ScriptWriter(seed).lines()
    console.play(script)
    run = Record(console)
    violated = ["violation"] if run.has_violation() else []
    for question in violated + questions(run, random.Random(seed))[:QUESTIONS_OF_A_RUN]:
        try:
            tally.check(run, ask(console, run.end, question), f"seed {seed}, why {question}")
        except Refused:
            continue  # the run has no such thing


def check_museum(tally: Tally, console: Console, script: Path) -> None:
    console.play([f"include {script}"])
    if (run := Record(console)).has_violation():
        tally.check(run, ask(console, run.end, "violation"), script.name)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("orrery")
    parser.add_argument("--first", type=int, default=1, help="the first seed")
    parser.add_argument("--runs", type=int, default=8, help="how many random runs")
    parser.add_argument("--no-staged", action="store_true", help="leave out the runs of staged_runs.txt")
    parser.add_argument("--staged", type=int, metavar="N", help="play only N of them, which --first chooses")
    parser.add_argument("--museum", action="store_true", help="also ask about the violation of each script of the museum")
    options = parser.parse_args()
    chosen = [] if options.no_staged else list(staged_runs())
    if options.staged is not None:
        chosen = random.Random(options.first).sample(chosen, min(options.staged, len(chosen)))
    tally = Tally()
    with tempfile.TemporaryDirectory() as folder:
        for staged in chosen:
            console = Console(options.orrery, Path(folder), staged.function)
            check_staged(tally, console, staged)
            console.close()
        for script in sorted(LABS.glob("museum/*.crank")) if options.museum else []:
            if not script.stem.endswith("-fixed") and "violations(" in script.read_text(encoding="utf-8"):
                console = Console(options.orrery, Path(folder))
                check_museum(tally, console, script)
                console.close()
        for seed in range(options.first, options.first + options.runs):
            console = Console(options.orrery, Path(folder), function_of(seed))
            check_random(tally, console, seed)
            console.close()
    blind = sorted(kind for kind in tally.planted if not tally.noticed[kind] and kind not in WITHOUT_MEMBER_STATE)
    tally.failures += [f"the check of {kind} notices no wrong operand" for kind in blind]
    checked = sum(count for kind, count in tally.facts.items() if kind in CHECKS or kind in WAITS)
    print(*tally.failures, sep="\n")
    facts = f"{tally.facts.total()} facts of {len(tally.facts)} kinds"
    print(f"{tally.answers} answers, {tally.violations} of them about violations, with {facts}")
    print(f"{checked} facts had their operands checked, and the others only their time; {len(tally.failures)} failures")
    return 1 if tally.failures or not checked else 0


if __name__ == "__main__":
    sys.exit(main())
