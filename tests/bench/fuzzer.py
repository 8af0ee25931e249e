"""Measures how soon the fuzzer finds each museum bug and each omitted safety rule, and how short a script it writes.

usage:  python3 tests/bench/fuzzer.py build/bin/orrery [--starts 1,100001,200001] [--seconds 60] [NAME...]

The fuzzer is not told which invariant to watch. From each first seed it runs on one core until it finds a violation or
has used the CPU time. Each find is shrunk, and its script is played with the bug or rule as found, and once more
without. The output is a Markdown table with the median and the worst of the ranges, and a summary. The exit status is
0 if at least 95 % of the searches succeed, the scripts are short and all of them play.
"""

import argparse
import json
import os
import re
import resource
import statistics
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any, NamedTuple

ROOT = Path(__file__).resolve().parents[2]
MUSEUM = ROOT / "labs/museum"
COUNTEREXAMPLES = ROOT / "core/debugger/script/rule_catalog/counterexamples"
SEEDS = 100_000  # of a range; more than fit into the time
MOST_LINES = 50
MOST_SHRINK_SECONDS = 30
LEAST_SHARE_FOUND = 0.95

# These two show only together, in members of different releases. The second bug of that preset would be found first.
MIXED = ["--preset", "mixed-3.2-3.3", "--violates", "StateEq"]
SPECIAL = {"lease_revoke_without_root_token": MIXED, "apply_checks_lease_perm": MIXED}
# This bug needs a panic in the middle of a transaction, which only another bug causes. That one would be found first.
SPECIAL["txn_end_before_panic"] = [
    *("--bug", "txn_end_before_panic,compact_stops_at_generation_ending_at_rev"),
    *("--violates", "HashesAgree"),
]
# This bug keeps the records that another one leaves behind.
SPECIAL["zombie_members_in_backend"] = ["--bug", "zombie_members_in_backend,force_new_cluster_ignores_applied"]
NOT_COUNTED = ("cluster", "expect", "show", "print", "why", "counters", "history", "diff")


class Target(NamedTuple):
    """A bug or an omitted rule."""

    kind: str
    name: str
    flags: list[str]
    written_lines: int  # of the museum's script, or of the rule's counterexample


class Search(NamedTuple):
    """A search that found a violation."""

    seconds: float
    seed: int
    invariant: str
    shrink_seconds: float = 0
    script: str = ""
    problem: str = ""


def count_commands(script: str) -> int:
    """The commands that act on the cluster, without expected output, comments, inspection and checks."""
    script = re.sub(r"(?ms)^----\n----\n.*?^----\n----$", "", script)
    script = re.sub(r"(?ms)^----\n.*?(^$|\Z)", "", script)
    # A multi-line transaction is one command, with three sections.
    script = re.sub(r"(?m)^txn( --\S+( [^-\s]\S*)?)*\n((.+\n)*\n){3}", "txn\n", script)
    lines = [line.split() for line in script.splitlines()]
    return sum(1 for words in lines if words and not words[0].startswith("#") and words[0] not in NOT_COUNTED)


def museum_lines(bug: dict[str, Any]) -> int:
    """The length of the shortest museum script that names the bug, or else of its card's shortest."""
    card = re.compile(re.escape(bug["card"]) + r"\D")
    scripts = [one.read_text() for one in MUSEUM.glob("*.crank") if card.match(one.name) and "-fixed" not in one.name]
    return min(map(count_commands, [one for one in scripts if bug["name"] in one] or scripts))


def listed(orrery: str, command: str) -> list[dict[str, Any]]:
    """The rows of `orrery bugs` or `orrery rules`."""
    done = subprocess.run([orrery, command, "--json"], stdout=subprocess.PIPE, check=True)
    return [json.loads(line) for line in done.stdout.splitlines()]


def targets_of(orrery: str) -> list[Target]:
    """Every bug that violates an invariant, and every rule."""
    targets = [
        Target(bug["card"], bug["name"], SPECIAL.get(bug["name"], ["--bug", bug["name"]]), museum_lines(bug))
        for bug in listed(orrery, "bugs")
        if bug["claim"]
    ]
    for rule in listed(orrery, "rules"):
        script = (COUNTEREXAMPLES / f"{rule['name']}.crank").read_text()
        targets.append(Target("rule", rule["name"], ["--without", rule["name"]], count_commands(script)))
    return targets


def fuzz(orrery: str, flags: list[str], seconds: int) -> tuple[dict[str, Any] | None, float]:
    """The first violation, if there is one within the CPU time, and the CPU time used."""
    words = [orrery, "fuzz", "--json", "--workers", "1", *flags]
    with subprocess.Popen(words, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as process:
        resource.prlimit(process.pid, resource.RLIMIT_CPU, (seconds, seconds))
        lines = process.stdout.read().splitlines() if process.stdout else []
        _, _, used = os.wait4(process.pid, 0)
        process.returncode = 0
    finds = [one for one in map(json.loads, lines) if "claim" in one]
    return finds[0] if finds else None, used.ru_utime + used.ru_stime


def plays(orrery: str, script: str) -> bool:
    """Whether the script runs to its end, where it expects the violation."""
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder) / "find.crank"
        file.write_text(script)
        return subprocess.run([orrery, "play", file], capture_output=True, check=False).returncode == 0


def problem_of(orrery: str, script: str) -> str:
    """Why the script is no counterexample for its bug or rule, or an empty string."""
    if not plays(orrery, script):
        return "its script fails"
    fixed = re.sub(r" --(bug|without|preset)[ =]\S+", "", script)
    return "it also occurs without the switch" if plays(orrery, fixed) else ""


def search(options: argparse.Namespace, target: Target, first: int) -> Search | None:
    """Searches from this seed on, and shrinks the find."""
    seeds = f"{first}..{first + options.seeds - 1}"
    find, seconds = fuzz(options.orrery, [*target.flags, "--seeds", seeds], options.seconds)
    if find is None:
        return None
    found = Search(seconds, find["seed"], find["claim"])
    if options.no_shrink:
        return found
    flags = [*target.flags, "--seeds", str(found.seed), "--shrink"]
    shrunk, shrink_seconds = fuzz(options.orrery, flags, 4 * MOST_SHRINK_SECONDS)
    if shrunk is None:
        return found._replace(shrink_seconds=shrink_seconds, problem="shrinking did not end")
    script = shrunk["script"]
    if options.scripts:
        (options.scripts / f"{target.name}-seed{found.seed}.crank").write_text(script)
    return found._replace(shrink_seconds=shrink_seconds, script=script, problem=problem_of(options.orrery, script))


def row_of(target: Target, searches: list[Search | None]) -> str:
    """A row of the table."""
    found = [one for one in searches if one]
    times = [one.seconds if one else float("inf") for one in searches]
    shown = [f"{time:.1f} s".replace("inf s", "not found") for time in (statistics.median(times), max(times))]
    invariants = ", ".join(sorted({f"`{one.invariant}`" for one in found}))
    problems = "".join(f"; seed {one.seed}: {one.problem}" for one in found if one.problem)
    shrinking = f"{max(one.shrink_seconds for one in found):.1f} s" if found else ""
    lines = ", ".join(str(count_commands(one.script)) for one in found if one.script)
    cells = [target.kind, f"`{target.name}`", *shown, invariants + problems, shrinking, lines, target.written_lines]
    return "| " + " | ".join(map(str, cells)) + " |"


def summarize(results: list[tuple[Target, list[Search | None]]], starts: list[int]) -> bool:
    """Prints the totals, and returns whether they meet the goals."""
    is_good = True
    print()
    for at, first in enumerate(starts):
        missed = [target.name for target, searches in results if not searches[at]]
        print(f"From seed {first}: {len(results) - len(missed)} of {len(results)} found. Missed: {missed or 'none'}")
        is_good = is_good and len(missed) <= (1 - LEAST_SHARE_FOUND) * len(results)
    found = [(target, one) for target, searches in results for one in searches if one]
    if found:
        print(f"Median CPU time to find: {statistics.median(one.seconds for _, one in found):.2f} s")
    shrunk = [(count_commands(one.script), target.written_lines) for target, one in found if one.script]
    if not shrunk:
        return is_good
    median, written = (statistics.median(column) for column in zip(*shrunk, strict=True))
    longest = max(lines for lines, _ in shrunk)
    slowest = max(one.shrink_seconds for _, one in found)
    problems = sum(1 for _, one in found if one.problem)
    performs = sum(1 for _, one in found if "\nperform " in one.script)
    print(f"Script lines: median {median:g} (written scripts: {written:g}), longest {longest}")
    print(f"No longer than the written script: {sum(own <= other for own, other in shrunk)} of {len(shrunk)}")
    print(f"Longest shrinking: {slowest:.1f} s. Scripts with `perform`: {performs}. With a problem: {problems}")
    return is_good and median <= written and longest <= MOST_LINES and slowest <= MOST_SHRINK_SECONDS and not problems


def main() -> int:
    """Prints the table and the summary."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("orrery")
    parser.add_argument("names", nargs="*", help="bugs and rules (default: all)")
    parser.add_argument("--starts", default="1,100001,200001", help="the first seed of each range")
    parser.add_argument("--seconds", type=int, default=60, help="CPU time of a search")
    parser.add_argument("--seeds", type=int, default=SEEDS, help="seeds in a range")
    parser.add_argument("--jobs", type=int, default=1, help="targets to measure at once")
    parser.add_argument("--no-shrink", action="store_true")
    parser.add_argument("--scripts", type=Path, help="a folder for the shrunk scripts")
    options = parser.parse_intermixed_args()
    if not Path(options.orrery).is_file():
        parser.error(f"there is no program {options.orrery}")
    if not re.fullmatch(r"\d+(,\d+)*", options.starts):
        parser.error(f"--starts {options.starts}: expected seeds with commas between, such as 1,5001")
    starts = [int(word) for word in options.starts.split(",")]
    targets = targets_of(options.orrery)
    if unknown := set(options.names) - {target.name for target in targets}:
        parser.error(f"not a rule, or a bug that violates an invariant: {', '.join(sorted(unknown))}")
    targets = [target for target in targets if target.name in options.names or not options.names]
    if options.scripts:
        options.scripts.mkdir(parents=True, exist_ok=True)
    print("| Card | Bug or rule | Found after | At worst | Violated | Shrinking | Lines | Written script |")
    print("| --- | --- | --- | --- | --- | --- | --- | --- |")
    results = []
    with ThreadPoolExecutor(options.jobs) as pool:
        measured = pool.map(lambda target: [search(options, target, first) for first in starts], targets)
        for target, searches in zip(targets, measured, strict=True):
            print(row_of(target, searches), flush=True)
            results.append((target, searches))
    return 0 if summarize(results, starts) else 1


if __name__ == "__main__":
    sys.exit(main())
