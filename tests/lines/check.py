#!/usr/bin/env python3
"""Checks the debugger's recordings of steps against gcov and gdb, on a build that has no probes.

Both builds play the same random runs with faults (line_driver.cc). For 200 of their steps, gcov must count the same
calls of each function and the same executions of each line. gcov counts a line again when it destroys its temporaries,
so gdb decides where it disagrees. gdb must also find the recorded scalar values, and the recorded callers on the stack.
It must agree with nine in ten of the values that Variables shows after a call or a loop, and the rest must be unknown.
The steps are drawn mostly from those that run a line for the first time in their run.
"""

import argparse
import functools
import json
import os
import random
import re
import shlex
import subprocess
import sys
import tempfile
from collections import Counter, defaultdict
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
SEEDS = (1, 3, 4, 8)  # with and without auth, JWT and lease checkpoints
LENGTH = 3000
STEPS = 200
VALUES = 200
SHOWN_VALUES = 300
SHOWN = "values shown after a call or a loop"
UNKNOWN = "Variables says that a value is unknown"
QUESTIONS_PER_STEP = 2
BATCH = 10  # gcov reads the sum of so many steps, since it takes a second each time
LOOP = 2  # StatementOutline::Kind
# A local variable is returned in place. The line that defines a lambda has only the code of its calls.
WITHOUT_OWN_CODE = re.compile(r" *(return \w+;|const auto \w+ = \[.*(\{|\};))$")

Line = tuple[str, int]


@dataclass(frozen=True)
class Function:
    first: int
    brace: int
    last: int
    is_lambda: bool
    has_probes: bool


@dataclass(frozen=True)
class Statement:
    first: int
    head: int
    scope: int
    kind: int


@dataclass
class Outline:
    text: list[str]
    functions: list[Function] = field(default_factory=list)
    statements: dict[int, list[Statement]] = field(default_factory=lambda: defaultdict(list))

    def function_at(self, line: int) -> Function | None:
        around = [one for one in self.functions if one.first <= line <= one.last]
        return around[-1] if around else None

    def is_simple(self, line: int) -> bool:
        """Whether the line is one whole statement or condition, so that gcov and gdb count what the probes count."""
        own = self.statements.get(line, [])
        return (
            len(own) == 1
            and own[0].head == line
            and own[0].kind != LOOP
            and not any(line in (one.first, one.brace, one.last) for one in self.functions)
            and not any(sign in self.text[line - 1] for sign in ("[&", "[=", "[]", "[this", "if constexpr"))
        )


@dataclass
class Recorded:
    calls: Counter[Line] = field(default_factory=Counter)
    lines: Counter[Line] = field(default_factory=Counter)
    questions: list[dict[str, Any]] = field(default_factory=list)  # the values that gdb could confirm
    shown: list[dict[str, Any]] = field(default_factory=list)  # the same for those of Variables


@dataclass
class Step:
    seed: int
    number: int
    action: str
    events: list[list[str]] = field(default_factory=list)
    recorded: Recorded = field(default_factory=Recorded)

    def __str__(self) -> str:
        return f"seed {self.seed}, step {self.number} ({self.action[:60]})"


@dataclass
class Call:
    file: str
    first: int
    line: int
    is_at_heading: bool = True
    values: list[tuple[str, int]] = field(default_factory=list)  # reported since its last line began
    shown: dict[str, int | None] = field(default_factory=dict)  # by Variables after that line; None if unknown


@dataclass
class Tally:
    compared: Counter[str] = field(default_factory=Counter)
    skipped: Counter[str] = field(default_factory=Counter)
    disagreements: dict[str, list[str]] = field(default_factory=lambda: defaultdict(list))

    def compare(self, what: str, recorded: object, seen: object, where: str) -> None:
        self.compared[what] += 1
        if recorded != seen:
            self.disagreements[what].append(f"{where}: recorded {recorded}, but the oracle has {seen}")


def output_of(*command: object) -> str:
    return subprocess.run([str(one) for one in command], check=True, stdout=subprocess.PIPE, errors="replace").stdout


def read_outlines(build: Path) -> dict[str, Outline]:
    listed = [line.split(maxsplit=1) for line in (build / "probed/files.txt").read_text().splitlines()]
    outlines = {path: Outline((ROOT / path).read_text().splitlines()) for kind, path in listed if kind == "probed"}
    for line in output_of(build / "bin/line_driver", "outline", ROOT, *outlines).splitlines():
        kind, path, *words = line.split()
        numbers = [int(one) for one in words]
        if kind == "function":
            first, brace, last, is_lambda, probes = numbers
            outlines[path].functions.append(Function(first, brace, last, is_lambda == 1, probes == 0))
        else:
            outlines[path].statements[numbers[0]].append(Statement(*numbers))
    return outlines


def record_steps(build: Path, seed: int) -> list[Step]:
    steps: list[Step] = []
    for line in output_of(build / "bin/line_driver", "record", seed, LENGTH).split("\n"):
        words = line.split(maxsplit=2)
        if words[:1] == ["step"]:
            steps.append(Step(seed, int(words[1]), words[2]))
        elif words:
            steps[-1].events.append(words)
    return [one for one in steps if one.events]


def questions_at(line: int, stack: list[Call], outline: Outline, execution: int) -> list[dict[str, Any]]:
    """A value is reported at the end of its statement, so gdb can see it at the start of the next one in its scope."""
    call = stack[-1]
    is_in_scope = call.is_at_heading or all(line <= one.scope for one in outline.statements[call.line])
    if line <= call.line or not is_in_scope or not outline.is_simple(line):
        return []
    callers = [(one.file, one.first) for one in reversed(stack)]
    place = {"file": call.file, "line": line, "execution": execution, "callers": callers}
    reported = [{**place, "name": name, "value": value} for name, value in dict(call.values).items()]
    return reported + [{**place, "name": name, "value": value, "is_shown": True} for name, value in call.shown.items()]


def read_recording(step: Step, outlines: dict[str, Outline]) -> Recorded:
    out = Recorded()
    stack: list[Call] = []
    for kind, *words in step.events:
        if kind == "enter":
            stack.append(Call(words[0], int(words[1]), int(words[1])))
            out.calls[words[0], int(words[1])] += 1
        elif kind == "leave":
            stack.pop()
        elif kind == "value":
            stack[-1].values.append((words[0], int(words[1])))
        elif kind == "shown":
            stack[-1].shown[words[0]] = None if words[1] == "unknown" else int(words[1])
        else:
            call, line = stack[-1], int(words[0])
            out.lines[call.file, line] += 1
            for one in questions_at(line, stack, outlines[call.file], out.lines[call.file, line]):
                (out.shown if "is_shown" in one else out.questions).append(one)
            call.line, call.is_at_heading, call.values, call.shown = line, False, [], {}
    return out


def count_arguments(folder: Path, steps: list[Step]) -> list[str]:
    return [str(one) for one in ("count", steps[0].seed, LENGTH, folder, *(one.number for one in steps))]


def count_batches(plain: Path, folder: Path, steps: list[Step]) -> list[tuple[list[Step], Path]]:
    """Plays one run. The steps of a batch write to one folder, in which their counters add up."""
    batches = [(steps[at : at + BATCH], folder / f"batch{at}") for at in range(0, len(steps), BATCH)]
    for batch, counters in batches:
        counters.mkdir(parents=True)
        for step in batch:
            (folder / str(step.number)).symlink_to(counters)
    output_of(plain / "bin/line_driver", *count_arguments(folder, steps))
    return batches


def questions_about(disputed: list[Line], recorded: Recorded, outlines: dict[str, Outline]) -> list[dict[str, Any]]:
    """Only about the functions that this step called. gcov has confirmed which those are."""
    return [
        {"file": path, "line": line, "count": recorded.lines[path, line], "is_exact": outlines[path].is_simple(line)}
        for path, line in disputed
        if any(one.first <= line <= one.last and recorded.calls[path, one.first] for one in outlines[path].functions)
    ]


def ask_gdb(plain: Path, folder: Path, runs: list[dict[str, Any]]) -> Any:
    """Returns the runs with an answer in each question."""
    path = folder / "questions.json"
    path.write_text(json.dumps(runs))
    done = subprocess.run(
        ["gdb", "-batch", "-nx", "-x", Path(__file__).with_name("gdb_session.py"), plain / "bin/line_driver"],
        env={**os.environ, "ORRERY_QUESTIONS": str(path)},
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        errors="replace",
        check=False,
    )
    if not path.with_suffix(".answers").exists():
        sys.exit(f"gdb did not finish:\n{done.stdout[-2000:]}")
    return json.loads(path.with_suffix(".answers").read_text())


@functools.cache
def path_in_checkout(name: str, base: Path) -> str:
    return os.path.relpath(os.path.normpath(base / name), ROOT)


def read_gcov(folder: Path, plain: Path, outlines: dict[str, Outline]) -> tuple[Counter[Line], Counter[Line]]:
    """The calls of the functions with probes, by their first line, and the count of each line that has code."""
    # The linker may have taken an inline function from any unit, also from the driver's.
    counters = list(folder.rglob("*.gcda"))
    for one in counters:
        one.with_suffix(".gcno").symlink_to((Path("/") / one.relative_to(folder)).with_suffix(".gcno"))
    calls: Counter[Line] = Counter()
    lines: Counter[Line] = Counter()
    for report in output_of("gcov", "--json-format", "--stdout", *counters).splitlines():
        for file in json.loads(report)["files"]:
            path = path_in_checkout(file["file"], plain)
            if path not in outlines:
                continue
            for one in file["lines"]:
                lines[path, one["line_number"]] += one["count"]
            for one in file["functions"]:
                if one["execution_count"] > 0 and (own := outline_of_function(one, outlines[path])):
                    calls[path, own.first] += one["execution_count"]
    return calls, lines


def outline_of_function(counted: dict[str, Any], outline: Outline) -> Function | None:
    # g++ gives a lambda the column of its `[`, and a function that of its name.
    is_lambda = outline.text[counted["start_line"] - 1][counted["start_column"] - 1 :].startswith("[")
    for one in outline.functions:
        is_there = one.first <= counted["start_line"] <= one.brace and one.last == counted["end_line"]
        if is_there and one.is_lambda == is_lambda and one.has_probes:
            return one
    return None


def compare_counts(
    batch: list[Step], gcov: tuple[Counter[Line], Counter[Line]], outlines: dict[str, Outline], tally: Tally
) -> list[Line]:
    """Returns the lines on which gcov disagrees."""
    calls, lines = gcov
    recorded = Recorded()
    for one in batch:
        recorded.calls += one.recorded.calls
        recorded.lines += one.recorded.lines
    steps = f"seed {batch[0].seed}, steps {batch[0].number} to {batch[-1].number}"
    disputed = []
    for place in recorded.calls.keys() | calls.keys():
        tally.compare("calls of a function", recorded.calls[place], calls[place], f"{place[0]}:{place[1]}, {steps}")
    for path in {file for file, _ in recorded.calls + calls}:
        outline = outlines[path]
        for first, own in outline.statements.items():
            function = outline.function_at(first)
            if not own or function is None or not (recorded.lines[path, first] or calls[path, function.first]):
                continue
            counts = [lines[path, line] for line in range(first, own[0].head + 1) if (path, line) in lines]
            count = recorded.lines[path, first]
            is_exact = outline.is_simple(first)
            if not counts:
                tally.skipped["a statement has no machine code"] += 1
            elif counts[0] == count if is_exact else any(counts) == (count > 0):
                tally.compared["executions of a line, by gcov" if is_exact else "whether a line ran, by gcov"] += 1
            else:
                disputed.append((path, first))
    return disputed


def probed_functions_on(stack: list[tuple[str, int]], outlines: dict[str, Outline]) -> Iterator[set[Line]]:
    """For each frame, the functions that it may be of: a lambda shares lines with the function around it."""
    for name, line in stack:
        path = path_in_checkout(name, ROOT)
        if path in outlines:
            yield {(path, one.first) for one in outlines[path].functions if one.first <= line <= one.last}


def compare_disputed(step: Step, answer: dict[str, Any], outlines: dict[str, Outline], tally: Tally) -> None:
    where = f"{answer['file']}:{answer['line']}, {step}"
    if answer["count"] > answer["hits"] and WITHOUT_OWN_CODE.match(outlines[answer["file"]].text[answer["line"] - 1]):
        tally.skipped["g++ gave the line no code on this path"] += 1
    elif answer["is_exact"]:
        tally.compare("executions of a line, by gdb", answer["count"], answer["hits"], where)
    else:
        tally.compare("whether a line ran, by gdb", answer["count"] > 0, answer["hits"] > 0, where)


def compare_answer(step: Step, answer: dict[str, Any], outlines: dict[str, Outline], tally: Tally) -> None:
    where = f"{answer['name']} at {answer['file']}:{answer['line']}, {step}"
    if not answer["has_code"]:
        tally.skipped["a statement has no machine code"] += 1
        return
    tally.compare("whether gdb reached an execution", True, "stack" in answer, where)
    if "stack" not in answer:
        return
    # gdb also has frames for the lambdas of one expression, which the probes count as a part of their statement.
    frames = probed_functions_on(answer["stack"], outlines)
    has_callers = all(any(tuple(one) in frame for frame in frames) for one in answer["callers"])
    tally.compare("callers on the stack", True, has_callers, where)
    if answer["value"] is None:
        tally.skipped[UNKNOWN] += 1
    elif answer.get("seen") is None:
        tally.skipped["gdb cannot evaluate a name" if "error" in answer else "a value is in a wrapper"] += 1
    else:
        what = SHOWN if "is_shown" in answer else "scalar values"
        tally.compare(what, answer["value"] % 2**64, answer["seen"] % 2**64, where)


def choose_questions(recorded: Recorded, asked: Counter[tuple[str, int, str]], draw: random.Random) -> Any:
    """Prefers the variables that were asked for least, since every step runs the same few functions first."""
    draw.shuffle(recorded.questions)
    chosen = []
    for _ in range(min(QUESTIONS_PER_STEP, len(recorded.questions))):
        one = min(recorded.questions, key=lambda one: asked[one["file"], one["line"], one["name"]])
        recorded.questions.remove(one)
        asked[one["file"], one["line"], one["name"]] += 1
        chosen.append(one)
    return chosen


def report(tally: Tally) -> bool:
    for what, count in tally.compared.items():
        wrong = tally.disagreements[what]
        print(f"{what}: {count} compared, {len(wrong)} disagree")
        for example in list({one.split(", seed")[0]: one for one in wrong}.values())[:20]:
            print(f"    {example}")
    for why, count in tally.skipped.items():
        print(f"not compared, because {why}: {count}")
    return not any(tally.disagreements.values())


def check_steps(
    chosen: list[Step], plain: Path, outlines: dict[str, Outline], draw: random.Random
) -> tuple[Tally, set[Line]]:
    """Also returns the functions that ran."""
    tally = Tally()
    functions: set[Line] = set()
    asked: Counter[tuple[str, int, str]] = Counter()
    chosen = sorted(chosen, key=lambda one: (one.seed, one.number))
    runs = []
    with tempfile.TemporaryDirectory() as scratch, ThreadPoolExecutor(4) as pool:
        for seed in sorted({one.seed for one in chosen}):
            steps = [one for one in chosen if one.seed == seed]
            folder = Path(scratch) / str(seed)
            questions = []
            batches = count_batches(plain, folder, steps)
            counted = pool.map(lambda one: read_gcov(one[1], plain, outlines), batches)
            for (batch, _), gcov in zip(batches, counted, strict=True):
                for step in batch:
                    step.recorded = read_recording(step, outlines)
                    functions |= step.recorded.calls.keys()
                disputed = compare_counts(batch, gcov, outlines, tally)
                for step in batch:
                    values = choose_questions(step.recorded, asked, draw) + step.recorded.shown
                    questions.append(values + questions_about(disputed, step.recorded, outlines))
            runs.append({"arguments": shlex.join(count_arguments(folder / "gdb", steps)), "steps": questions})
        answered = [answers for run in ask_gdb(plain, Path(scratch), runs) for answers in run["steps"]]
    for step, answers in zip(chosen, answered, strict=True):
        for answer in answers:
            if "count" in answer:
                compare_disputed(step, answer, outlines, tally)
            else:
                compare_answer(step, answer, outlines, tally)
    return tally, functions


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("probed", type=Path, help="a build with probes, in which line_driver is built")
    parser.add_argument("plain", type=Path, help="the same without probes, at -O0, with -g and --coverage")
    parser.add_argument("--steps", type=int, default=STEPS, help="fewer steps, with fewer values, for a quick look")
    options = parser.parse_args()
    plain = options.plain.resolve()
    outlines = read_outlines(options.probed)
    draw = random.Random(1)
    chosen = draw.sample([one for seed in SEEDS for one in record_steps(options.probed, seed)], options.steps)
    tally, functions = check_steps(chosen, plain, outlines, draw)
    kinds = Counter(one.action.split()[0] for one in chosen)
    print(f"{len(chosen)} steps in {len(functions)} functions:", ", ".join(f"{n} {kind}" for kind, n in kinds.items()))
    has_enough = tally.compared["scalar values"] >= VALUES * options.steps // STEPS
    has_enough &= tally.compared[SHOWN] >= max(SHOWN_VALUES * options.steps // STEPS, 9 * tally.skipped[UNKNOWN])
    if not has_enough:
        print("too few values could be compared")
    return 0 if report(tally) and has_enough else 1


if __name__ == "__main__":
    sys.exit(main())
