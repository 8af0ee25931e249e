"""How soon the hunter finds each of etcd's defects, and how short a script it makes of the run.

usage:  /usr/bin/python3 tests/bench/defects.py build/bin/orrery [--into FILE] [--minutes N] [--hunts N] [NAME...]
Prints docs/museum.md's table. From different seeds on it hunts until the defect's claim breaks, for --seconds of
processor time at most (default 60); the median counts. Then it shrinks the first of these runs, for 26 seconds at most.
With --into the rows go into FILE one by one, and what is there stays: it measures those that are missing, or the
NAMEs anew. So it may be done in parts: --minutes ends one.
"""

import argparse
import json
import os
import resource
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any, NamedTuple

STARTS = (1, 10_001, 20_001)
HEAD = """\
| Card | Bug | Found after | Violated invariant | Steps | After shrinking |
| --- | --- | --- | --- | --- | --- |
"""
SEEDS = 5_000  # more than fit into the time
BUDGET = 20_000  # steps of each
SHRINKING = 26  # seconds

# What the defects that the hunter does not find would need.
WANTING = {
    "lease_revoke_without_root_token": "beside a member of 3.3 alone: see the next row",
    "progress_deferred_to_next_event": "breaks no claim: the answer only never comes",
    "readindex_dropped_until_timeout": "breaks no claim: the read only waits",
}
# Defects of which one member alone does not suffice.
PRESETS = {"apply_checks_lease_perm": "mixed-3.2-3.3"}
# What a release had beside them, without which they cannot show.
BESIDE = {"txn_end_before_panic": "compact_stops_at_generation_ending_at_rev"}


class Found(NamedTuple):
    """One hunt that came to something."""

    seconds: float
    seed: int
    claim: str
    steps: int


def world_of(defect: dict[str, Any]) -> list[str]:
    """The words that give a hunt this defect, and end a run by its own claim alone."""
    name = defect["name"]
    quirks = ",".join(one for one in (name, BESIDE.get(name)) if one)
    words = ["--preset", PRESETS[name]] if name in PRESETS else ["--quirk", quirks]
    return [*words, "--breaks", defect["claim"]]


def limit_to(seconds: int) -> Callable[[], None]:
    """What a program does before it begins, so that it ends after so much processor time."""
    return lambda: resource.setrlimit(resource.RLIMIT_CPU, (seconds, seconds + 1))


def hunt(orrery: str, defect: dict[str, Any], first: int, seconds: int) -> Found | None:
    """From this seed on, until a claim breaks or the time is over."""
    words = [orrery, "hunt", *world_of(defect), "--json", "--budget", str(BUDGET)]
    words += ["--seeds", f"{first}..{first + SEEDS}"]
    limit = limit_to(seconds)
    with subprocess.Popen(words, stdout=subprocess.PIPE, preexec_fn=limit) as process:  # noqa: PLW1509
        lines = process.stdout.read().splitlines() if process.stdout else []
        _, _, used = os.wait4(process.pid, 0)
        process.returncode = 0
    for line in lines:
        one: dict[str, Any] = json.loads(line)
        if "claim" in one:
            return Found(used.ru_utime + used.ru_stime, one["seed"], one["claim"], one["step"])
    return None


def shrink(orrery: str, defect: dict[str, Any], seed: int, seconds: int) -> str:
    """The length of the shrunk run."""
    with tempfile.TemporaryDirectory() as folder:
        words = [orrery, "hunt", *world_of(defect), "--json", "--budget", str(BUDGET), "--shrink"]
        words += ["--seeds", str(seed), "--save", folder, "--patience", str(seconds)]
        limit = limit_to(2 * seconds)
        done = subprocess.run(words, stdout=subprocess.PIPE, check=False, preexec_fn=limit)
        if not done.stdout:
            return f"not in {seconds} s"
        out: dict[str, Any] = json.loads(done.stdout.splitlines()[0])
        return f"{out['shrunk']:,} steps, {out['lines']} lines"


def row(orrery: str, defect: dict[str, Any], starts: tuple[int, ...], seconds: int) -> str:
    """One defect's row."""
    card, name = defect["card"], defect["name"]
    if name in WANTING:
        return f"| {card} | `{name}` | - | {WANTING[name]} | | |"
    hunts: list[Found | None] = []
    for first in starts:
        hunts.append(hunt(orrery, defect, first, seconds))
        if hunts == [None, None]:  # the third changes nothing about the median
            break
    found = sorted(one for one in hunts if one)
    if not found:
        return f"| {card} | `{name}` | not in {seconds} s | | | |"
    # A hunt that came to nothing took longer than all others.
    times = [one.seconds if one else float("inf") for one in hunts]
    middle = statistics.median(times)
    when = f"{middle:.1f} s" if middle < float("inf") else f"{found[0].seconds:.0f} s, one of {len(hunts)}"
    short = shrink(orrery, defect, found[0].seed, SHRINKING)
    return f"| {card} | `{name}` | {when} | `{found[0].claim}` | {found[0].steps:,} | {short} |"


def rows_of(table: Path | None) -> dict[str, str]:
    """The rows that are there, by the defect's name."""
    if table is None or not table.exists():
        return {}
    return {line.split("`")[1]: line for line in table.read_text().splitlines() if "`" in line}


def main() -> int:
    """Prints the table, or writes it."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("orrery")
    parser.add_argument("names", nargs="*")
    parser.add_argument("--seconds", type=int, default=60)
    parser.add_argument("--hunts", type=int, choices=(1, 2, 3), default=3)
    parser.add_argument("--into", type=Path)
    parser.add_argument("--minutes", type=float, default=float("inf"))
    options = parser.parse_intermixed_args()
    if not Path(options.orrery).exists():
        print(f"defects.py: there is no {options.orrery}", file=sys.stderr)
        return 2
    until = time.monotonic() + 60 * options.minutes
    listed = subprocess.run([options.orrery, "quirks", "--json"], stdout=subprocess.PIPE, check=True)
    defects = [json.loads(line) for line in listed.stdout.splitlines()]
    rows = rows_of(options.into)
    for one in defects:
        if time.monotonic() > until:
            break
        if one["name"] not in options.names if options.names else one["name"] in rows:
            continue
        rows[one["name"]] = row(options.orrery, one, STARTS[: options.hunts], options.seconds)
        if options.into:
            table = [rows[each["name"]] for each in defects if each["name"] in rows]
            options.into.write_text(HEAD + "\n".join(table) + "\n")
    if not options.into:
        print(HEAD + "\n".join(rows.values()))
    return 0


if __name__ == "__main__":
    sys.exit(main())
