#!/usr/bin/env python3
"""Checks each sentence of Why? about another run against the edited script, played in a new process.

The generated scenarios have up to four faults, and waits that end near a TTL or a timeout. They also have two placebos,
which no answer may blame: a read of a key that nothing else uses, and the bugs of a release. The test asks every kind
of question that applies. It also checks that `without` and *Try it* give the user's own lines, and that each named
member and each order agrees with the server logs.
"""

import argparse
import json
import random
import re
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache, cached_property
from pathlib import Path
from typing import Any

from server_log_claims import ServerLog, false_members, false_order

Json = dict[str, Any]
Script = tuple[str, ...]
PLACEBO = "get placebo --consistency=s --client c9"
LEASE = "lease grant {ttl}; put k v --lease=L1"
LOCKS = "as c1: lock m --ttl={ttl} --name A; run 100ms; as c2: lock m --ttl={ttl} --name B"
# The lines and the questions. `|` is a place for a fault.
SCENARIOS = [
    (f"{LEASE}; |; |; |; |; run {{wait}}ms", ["L1", "key k", "leader"]),
    (f"{LEASE}; lease keep-alive L1 &; |; |; |; |; run {{wait}}ms; get k", ["L1", "key k", "request", "n1"]),
    ("put k 1; |; |; put k 2; |; |; run {wait}ms", ["key k", "request", "leader", "n2"]),
    ("put k 1; as c2: watch k; |; put k 2; |; put b 3; |; compact 4; |; run {wait}ms", ["w1", "late-event", "leader", "n3"]),
    (f"{LOCKS}; |; |; |; |; run {{wait}}ms", ["B", "L1", "leader"]),
    ("put k 1; |; |; |; |; put k 2; get k --consistency=s --endpoints=n2", ["request", "key k on n2", "n2", "leader"]),
]
FAULTS = [
    "crash {m}",
    "crash {m} for {s}s",
    "partition {m} for {s}s",
    "partition {m} for {s}s --silent",
    "freeze {m} for {s}s",
    "link {m} loss 90 for {s}s",
    "disk {m} slow 700ms for {s}s",
]
WATCH_FAULT = "pause w1 for {s}s"
FAULT_VERB = "crash|partition|freeze|link|disk|pause"
SEPARATOR = "----"

# What a clause says about the other run, as a condition of the language.
CLAUSES = [
    (r"(n\d) (?:stays|is) the leader", "leader == {0}"),
    (r"(n\d) keeps its quorum", "{0}.role == leader"),
    (r"(n\d) (?:steps down)", "{0}.status != up or {0}.role != leader or {0}.term > 2"),
    (r"(n\d) is not the leader", "leader != {0}"),
    (r"(n\d) keeps running", "{0}.status == up"),
    (r"(n\d) keeps up", "all m: m.status != up or m.applied <= {0}.applied"),
    (r"k = (\w+)(?: with a lease)?(?:, but its lease is about to end)?", 'any m: m.status == up and m.value("k") == "{0}"'),
    (r"k is absent", 'any m: m.status == up and not m.exists("k")'),
    (r"the lease (?:lives on|is about to end|still exists.*)", "any m: m.status == up and count(m.leases) > 0"),
    (r"the lease (?:ends|has ended)", "any m: m.status == up and count(m.leases) < {leases}"),
]


@dataclass(frozen=True)
class Case:
    lines: Script
    questions: list[str]


def generate(seed: int) -> Case:
    dice = random.Random(seed)
    commands, questions = SCENARIOS[seed % len(SCENARIOS)]
    ttl = dice.choice([3, 4, 5])
    # An election restarts a TTL about two seconds later, and a request times out after five.
    wait = dice.choice([ttl, ttl + 2, 5, 1]) * 1000 + dice.randrange(-600, 700, 100)
    parts = commands.format(ttl=ttl, wait=wait).split("; ")
    places = [i for i, part in enumerate(parts) if part == "|"]
    chosen = dice.sample(places, dice.randint(1, 4))
    kinds = [*FAULTS, WATCH_FAULT, WATCH_FAULT] if "w1" in questions else FAULTS
    release = dice.choice(["", "--preset v3.4.23", "--preset v3.5.15", "--as v3.4.23"])
    lines, fault = [f"cluster 3 {release}".strip(), "settle"], ""
    for i, part in enumerate(parts):
        lines += [PLACEBO] if i == places[0] else []
        if i in chosen:
            if not fault or dice.random() > 0.25:
                fault = dice.choice(kinds).format(m=dice.choice(["n1", "n2", "leader"]), s=dice.choice([1, 3, 6]))
            lines += [fault, f"run {dice.choice([100, 700, 1500])}ms"]
        elif part != "|":
            lines.append(part)
    return Case(tuple(lines), questions)


class Run:
    """A script, played in a process of its own. It goes on after a line that fails, as an edit does."""

    def __init__(self, orrery: str, lines: Script) -> None:
        self.orrery, self.lines = orrery, lines

    def after(self, *commands: str) -> str:
        edit = f"scenario insert 2 {json.dumps(chr(10).join(self.lines[1:]))}"
        typed = "\n".join([self.lines[0], edit, f'echo "{SEPARATOR}"', *commands, ""])
        done = subprocess.run([self.orrery, "console"], input=typed, text=True, capture_output=True, check=False)
        if done.returncode not in (0, 1, 2) or SEPARATOR not in done.stdout:
            raise RuntimeError(f"{typed}ended with status {done.returncode}: {done.stderr}")
        return done.stdout.split(f"{SEPARATOR}\n", 1)[1]

    @cached_property
    def results(self) -> list[str]:
        """Of each line, as Scenario shows it."""
        rows = zip(rows_in(self.after("scenario")), self.lines, strict=True)
        return [row.removeprefix(line).strip() for row, line in rows]

    @cached_property
    def log(self) -> ServerLog:
        return ServerLog(self.after("show server-log"))

    def holds(self, condition: str, as_of: float | None) -> bool:
        """At the end, or at some step of that time, which a sentence has rounded down."""
        if as_of is None:
            return self.after(f"print {condition}").strip() == "true"
        later = "run 5s"  # the time may be after the script's end
        history = re.findall(r"^ *(\d+) +([\d.]+)s ", self.after(later, "history 1000000"), re.MULTILINE)
        steps = [step for step, time in history if as_of <= float(time) < as_of + 0.1]
        return "true" in self.after(later, *(f"jump {step}\nprint {condition}" for step in steps)).split()


@cache
def run_of(orrery: str, lines: Script) -> Run:
    return Run(orrery, lines)


def rows_in(listing: str) -> list[str]:
    return re.findall(r"^ *\d+  (.*)", listing, re.MULTILINE)


class Checker:
    def __init__(self, orrery: str, case: Case, tally: Counter[str]) -> None:
        self.orrery, self.lines, self.tally = orrery, case.lines, tally
        self.run = run_of(orrery, case.lines)

    def without(self, *indexes: int) -> Run:
        return run_of(self.orrery, tuple(line for i, line in enumerate(self.lines) if i not in indexes))

    def index_of(self, name: str) -> int | None:
        """Of "`crash n1`" or "`crash n1` in line 8". A command is named as the client has spelled it."""
        named = re.fullmatch(r"`([^`]*)`(?: in line (\d+))?", name)
        if named and named[2]:
            return int(named[2]) - 1 if self.lines[int(named[2]) - 1] == named[1] else None
        found = [i for i, line in enumerate(self.lines) if named and line.split()[:3] == named[1].split()[:3]]
        exact = [i for i in found if named and self.lines[i] == named[1]]
        return (exact or found)[-1] if found else None

    def false_clauses(self, text: str) -> Iterator[str]:
        for name, whole in re.findall(r"Without (`[^`]*`(?: in line \d+)?), (.*?)\.(?: |$)", text):
            parts = re.fullmatch(r"(.*?)(?: about \d+ s \w+)?(?: \(as of ([\d.]+) (m?s)\))?", whole)
            index = self.index_of(name)
            found = [(match, term) for pattern, term in CLAUSES if parts and (match := re.fullmatch(pattern, parts[1]))]
            if not parts or index is None or not found:
                self.tally["clauses that only the results check"] += 1
                continue
            condition = found[0][1].format(*found[0][0].groups(), leases=2 if "--name A" in "".join(self.lines) else 1)
            as_of = float(parts[2]) / (1000 if parts[3] == "ms" else 1) if parts[2] else None
            self.tally["clauses about a state"] += 1
            if not self.without(index).holds(condition, as_of):
                yield f"false: Without {name}, {whole}"

    def false_results(self, answer: Json) -> Iterator[str]:
        asked = [i for i, result in enumerate(self.run.results) if answer["result"] and result == answer["result"]]
        for fault in answer["faults"] if asked else []:
            index = int(fault["line"] or 0) - 1
            if self.lines[index] != fault["command"]:
                yield f"{fault['name']} is not the line {fault['line']}"
                continue
            results = self.without(index).results
            self.tally["results without a fault"] += 1
            # The row of a line that cannot run has the error.
            if fault["result"] and fault["result"] not in (results[i - (i > index)] for i in asked):
                yield f"without line {fault['line']}, the result is not {fault['result']!r}"

    def false_non_causes(self, answer: Json) -> Iterator[str]:
        """Only the state of a lease or a key lasts until the script's end."""
        # A frozen or partitioned member still has a key that the cluster has deleted, so ask the one that is furthest.
        term = 'any m: m.status == up and m.exists("k") and (all o: o.status != up or o.applied <= m.applied)'
        notes = [note for note in answer["notes"] if re.search("outcome is (also )?the same", note)]
        if not re.search(r"Why (did|does) lease L1|Why .*\bk\b", answer["question"]) or "k v" not in "".join(self.lines):
            return
        for name in re.findall(r"`[^`]*`(?: in line \d+)?", " ".join(notes)):
            index = self.index_of(name)
            self.tally["faults that are no cause"] += 1
            if index is None or self.without(index).holds(term, None) != self.run.holds(term, None):
                yield f"{name} does change the outcome"

    def false_events(self, run: Run, events: list[Json]) -> Iterator[str]:
        for event in events:
            yield from false_members(run.log, event["sentence"], event["step"], True, self.tally)

    def contradicted_by_logs(self, answer: Json) -> Iterator[str]:
        """What follows "Without" in the opening is about another run, and false_clauses() checks it."""
        opening = re.split(r"[Ww]ithout (?:`|either|any|both|all)", answer["answer"])[0]
        yield from false_members(self.run.log, f"{answer['question']} {opening}", answer["step"], False, self.tally)
        own = [[row["here"] for row in story["rows"] if row["here"]] for story in answer["stories"]]
        for events in [answer["links"], *own]:
            yield from self.false_events(self.run, events)
            yield from false_order(self.run.log, [(one["step"], one["time"]) for one in events], self.tally)
        for story in answer["stories"]:
            index = self.index_of(story["title"].removeprefix("Without "))
            theirs = [row["there"] for row in story["rows"] if row["there"]]
            yield from self.false_events(self.without(index), theirs) if index is not None else []

    def false_verdicts(self, answer: Json) -> Iterator[str]:
        """The answer may say that it took several faults only if the result is good without each of them."""
        took = re.search(r"It took (?:both|\d+) faults.*?\.(?: |$)", answer["answer"])
        for name in re.findall(r"`[^`]*`(?: in line \d+)?", took[0]) if took else []:
            self.tally["faults that it took"] += 1
            left = [one["result"] for one in answer["faults"] if int(one["line"]) - 1 == self.index_of(name)]
            if re.search(r"exceeded|expired|stale|canceled|no answer", "".join(left)) or "still exists" in took[0]:
                yield f"it did not take {name}"
        if "without any fault at all" in " ".join(answer["notes"]):
            healthy = self.without(*(i for i, line in enumerate(self.lines) if re.match(FAULT_VERB, line)))
            self.tally["results without any fault"] += 1
            if answer["result_without_faults"] not in healthy.results:
                yield f"without any fault, the result is not {answer['result_without_faults']!r}"

    def blamed_placebos(self, answer: Json) -> Iterator[str]:
        if any("placebo" in link["test"] for link in answer["links"]):
            yield "it blames the unrelated read"
        fixed = run_of(self.orrery, (self.lines[0].replace("--preset", "--as"), *self.lines[1:]))
        state = "print [leader, count(leader.leases), leader.rev]"
        if answer["bug"] and fixed.results == self.run.results and fixed.after(state) == self.run.after(state):
            yield f"it blames the bug {answer['bug']}, which changes nothing"

    def shredded_branches(self, answer: Json) -> Iterator[str]:
        """A remedy changes one line, or adds a few."""
        remedies = [one["command"] for one in answer["remedies"] if one["helps"]]
        for command in [one["command"] for one in answer["what_if"]][:1] + remedies[:1]:
            rows = rows_in(self.run.after(command, f'echo "{SEPARATOR}"', "scenario").split(SEPARATOR)[-1])
            kept = sum(any(row.startswith(line) for row in rows) for line in self.lines[1:]) + 1
            self.tally["branches"] += 1
            if kept < len(self.lines) - 1 or len(rows) > len(self.lines) + 2:
                yield f"`{command}` gives {len(rows)} lines, and keeps {kept} of the user's {len(self.lines)}"

    def problems(self, question: str) -> list[str]:
        reply = self.run.after(f"why {question} --json")
        if not reply.startswith("{"):
            return []
        answer = json.loads(reply)
        self.tally["answers"] += 1
        text = " ".join(dict.fromkeys([answer["answer"], *answer["notes"], *(link["test"] for link in answer["links"])]))
        return [
            *([] if answer["result"] else set(self.false_clauses(text))),
            *self.false_results(answer),
            *self.false_non_causes(answer),
            *self.false_verdicts(answer),
            *self.contradicted_by_logs(answer),
            *self.blamed_placebos(answer),
            *self.shredded_branches(answer),
        ]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("orrery", type=lambda path: str(Path(path).resolve()))
    parser.add_argument("--count", type=int, default=300, help="how many scenarios")
    parser.add_argument("--first", type=int, default=1, metavar="SEED")
    options = parser.parse_args()
    tally: Counter[str] = Counter()
    for seed in range(options.first, options.first + options.count):
        case = generate(seed)
        checker = Checker(options.orrery, case, tally)
        for question in case.questions:
            if problems := checker.problems(question):
                tally["WRONG answers"] += 1
                print(f"seed {seed}: {'; '.join(case.lines)}; why {question}", *problems, sep="\n    ", flush=True)
        run_of.cache_clear()
    print(f"{options.count} scenarios", *(f"{count} {what}" for what, count in sorted(tally.items())), sep="\n")
    return 1 if tally["WRONG answers"] or not tally["wrong members that the logs reject"] else 0


if __name__ == "__main__":
    sys.exit(main())
