#!/usr/bin/env python3
"""Tests the C++ exercises' graders with mutants of their solutions: function_mutants.py ORRERY [options] [FILTER...]

A mutant has one operator or constant changed, one condition made false, or one statement dropped. A mutant that loses
no point must be listed, with the reason, in function_mutants_explained.txt, and each numbered requirement of a hand-out
must cost some mutant a point. FILTER selects the mutants whose names contain it.
"""

import argparse
import json
import os
import re
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[3]
UNCHANGED = "unchanged"  # the control, which must keep all points
EXPLAINED = HERE / "function_mutants_explained.txt"

# Each pattern is replaced at one place at a time. Operators have spaces around them, unlike template brackets.
CHANGES = [
    (r" < ", " <= "),
    (r" <= ", " < "),
    (r" > ", " >= "),
    (r" >= ", " > "),
    (r" == ", " != "),
    (r" != ", " == "),
    (r" &&", " ||"),
    (r" \|\|", " &&"),
    (r" \+ [\w.]+(\(\))?", ""),
    (r"!(?=\w)", ""),
    (r"\btrue\b", "false"),
    (r"\bfalse\b", "true"),
    (r"std::(?:min|max)\(([^,]+), ([^)]+)\)", r"\1"),
    (r"std::(?:min|max)\(([^,]+), ([^)]+)\)", r"\2"),
    (r"(?<=[=>] )0\b", "1"),
    (r"[\w.]+ \? ([\w.]+) : ([\w.]+)", r"\1"),
    (r"[\w.]+ \? ([\w.]+) : ([\w.]+)", r"\2"),
    (r"(?<=\()row\.revision(?=\))", "{row.revision.main + 1}"),
    (r"\bkv\.(?:create_revision|version)\b", "row.revision.main"),
    (r"\*lease\.expiry", "now"),
    (r"\bvoter->match\b", "raft.log.last_index()"),
    (r"SendKind::(?:Gone|NothingToSend)", "SendKind::Delivered"),
    (r"if \(.*\)(?= (?:\{$|return|continue|[\w>-]+ =|\w+\())", "if (false)"),
    (r"^ {2,4}(?:break|[\w.>-]+\(.*\)|[\w.:>-]+ = .*);$", ";"),
]


class Mutant(NamedTuple):
    name: str
    solution: Path
    source: str


def solutions() -> list[Path]:
    starters = sorted(ROOT.glob("labs/*/hand-out/*.cc"))
    return [one.parent.parent / "key" / one.name for one in starters]


def mutants_of(solution: Path) -> Iterator[Mutant]:
    lines = solution.read_text("utf-8").splitlines()
    yield Mutant(f"{solution.stem} {UNCHANGED}", solution, "\n".join(lines))
    for at, line in enumerate(lines):
        if not line.startswith("  ") or line.lstrip().startswith("//"):
            continue
        for pattern, replacement in CHANGES:
            for match in re.finditer(pattern, line):
                changed = line[: match.start()] + match.expand(replacement) + line[match.end() :]
                name = f"{solution.stem}: {line.strip()} => {changed.strip()}"
                yield Mutant(name, solution, "\n".join([*lines[:at], changed, *lines[at + 1 :]]))


def lost_points(orrery: str, mutant: Mutant) -> list[str] | None:
    """Returns the titles of the points that the mutant loses, or None if it does not compile."""
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder) / mutant.solution.name
        file.write_text(mutant.source + "\n", "utf-8")
        command = [orrery, "grade", str(mutant.solution.parents[1]), str(file), "--json", "--save", folder]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.stdout:
        return [one["says"] for one in json.loads(done.stdout)["lost"]]
    if mutant.name.endswith(UNCHANGED):
        sys.exit(f"{mutant.name} got no grade: {done.stderr}")
    return None


def explained_names() -> set[str]:
    """The file has a reason on a line of its own, then its mutants, indented."""
    return {line.strip() for line in EXPLAINED.read_text("utf-8").splitlines() if line.startswith(" ")}


def verdict_of(mutant: Mutant, lost: list[str] | None) -> str:
    if mutant.name.endswith(UNCHANGED):
        return "WRONGLY FAILED" if lost else "solution passed"
    if lost is None:
        return "does not compile"
    if lost:
        return "caught"
    return "survived as explained" if mutant.name in explained_names() else "SURVIVED"


def requirements_without_mutant(solution: Path, titles: list[str]) -> list[int]:
    """`titles` are those of the points that the solution's mutants lost, such as "... (requirements 1 and 2)"."""
    hand_out = (solution.parents[1] / "hand-out" / solution.name).read_text("utf-8")
    listed = {int(number) for number in re.findall(r"^//   (\d)\. ", hand_out, re.MULTILINE)}
    named = {int(number) for title in titles for number in re.findall(r"\d", title.partition("(requirement")[2])}
    return sorted(listed - named)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("orrery", type=lambda path: str(Path(path).resolve()))
    parser.add_argument("filters", nargs="*")
    parser.add_argument("--list", action="store_true", help="print the mutants' names, and grade nothing")
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    arguments = parser.parse_intermixed_args()
    everything = [mutant for solution in solutions() for mutant in mutants_of(solution)]
    mutants = [one for one in everything if any(word in one.name for word in arguments.filters or [""])]
    if not mutants:
        sys.exit("no mutant's name contains the filter; --list prints the names")
    if arguments.list:
        print("\n".join(mutant.name for mutant in mutants))
        return 0
    verdicts: Counter[str] = Counter()
    partly_graded = {one.solution for one in everything if one not in mutants}
    titles: dict[Path, list[str]] = {one: [] for one in solutions()}
    with ThreadPoolExecutor(arguments.jobs) as pool:
        grades = pool.map(lambda one: lost_points(arguments.orrery, one), mutants)
        for mutant, lost in zip(mutants, grades, strict=True):
            verdict = verdict_of(mutant, lost)
            verdicts[verdict] += 1
            titles[mutant.solution] += lost or []
            print(f"{mutant.name}\n    {verdict}{': ' + '; '.join(lost) if lost else ''}", flush=True)
    for solution in sorted(titles.keys() - partly_graded):
        for number in requirements_without_mutant(solution, titles[solution]):
            verdicts["REQUIREMENT WITHOUT A MUTANT"] += 1
            print(f"{solution.stem}: no mutant breaks requirement {number}")
    print(", ".join(f"{verdict}: {count}" for verdict, count in sorted(verdicts.items())))
    return 1 if any(verdict.isupper() for verdict in verdicts) else 0


if __name__ == "__main__":
    sys.exit(main())
