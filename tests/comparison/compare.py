#!/usr/bin/env python3
"""Plays the same random schedules on this build and on an earlier commit, and compares the digest after every step.

It also compares what the clients have told their users by the end of each run.
Use it after a change to core/cluster or core/sim that should change no behavior.
The first use builds the earlier commit.
Exit status: 0 no difference; 1 a difference; 2 a program could not be built or run.
"""

import argparse
import hashlib
import io
import os
import shutil
import subprocess
import sys
import tarfile
from itertools import zip_longest
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
COMMIT = "14dacf94f"
PINNED = HERE / "pinned.txt"


def output_of(program: Path, mode: str, first: int, count: int) -> list[str]:
    command = [str(program), mode, str(first), str(count)]
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True).stdout.splitlines()


def build_earlier() -> Path:
    folder = ROOT / "build" / f"at-{COMMIT}"
    if not folder.exists():
        archive = subprocess.run(["git", "archive", COMMIT], cwd=ROOT, stdout=subprocess.PIPE, check=True).stdout
        with tarfile.open(fileobj=io.BytesIO(archive)) as files:
            files.extractall(folder)
    shutil.copytree(HERE, folder / "tests/comparison", dirs_exist_ok=True)
    (folder / "tests/CMakeLists.txt").write_text("add_subdirectory(comparison)\n")
    subprocess.run(["cmake", "--preset", "core", "-DORRERY_FAST=ON", "-DORRERY_PROBES=OFF"], cwd=folder, check=True)
    jobs = str(os.cpu_count() or 2)
    subprocess.run(["ninja", "-C", "build/core-only", "-j", jobs, "schedule_digests"], cwd=folder, check=True)
    return folder / "build/core-only/bin/schedule_digests"


def remembered_output(program: Path, mode: str, first: int, count: int) -> list[str]:
    """The earlier commit's output never changes, so it is kept beside its program."""
    version = hashlib.sha256(program.read_bytes()).hexdigest()[:12]
    file = program.with_name(f"{version}-{mode}-{first}-{count}.txt")
    if not file.exists():
        file.write_text("\n".join(output_of(program, mode, first, count)))
    return file.read_text().splitlines()


def show_first_difference(earlier: Path, program: Path, seed: int) -> None:
    then, now = (output_of(one, "steps", seed, 1) for one in (earlier, program))
    for index, (old, new) in enumerate(zip_longest(then, now)):
        if old != new:
            print(f"seed {seed}:", *then[max(index - 3, 0) : index], f"then: {old}", f"now:  {new}", sep="\n  ")
            return


def compare_runs(expected: list[str], program: Path, earlier: Path | None) -> bool:
    found = output_of(program, "runs", int(expected[0].split()[0]), len(expected))
    seeds = [int(old.split()[0]) for old, new in zip(expected, found, strict=True) if old != new]
    steps = sum(int(line.split()[1]) for line in found)
    print(f"{len(seeds)} of {len(found)} runs differ from {COMMIT}, in {steps:,} steps", *seeds[:10])
    if earlier is not None:
        for seed in seeds[:3]:
            show_first_difference(earlier, program, seed)
    return not seeds


def compare_census(then: list[str], now: list[str]) -> None:
    old, new = ({line.rpartition("\t")[0]: line.rpartition("\t")[2] for line in lines} for lines in (then, now))
    for what in sorted(old.keys() | new.keys()):
        if old.get(what) != new.get(what):
            print(f"{what}\t{old.get(what, 0)} -> {new.get(what, 0)}")
    for kind in ("model", "release", "bug", "rule", "condition"):
        print(f"{kind}: {sum(what.startswith(kind) for what in new)} met")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path, help="this build's schedule_digests")
    parser.add_argument("--earlier", type=Path, help=f"that of {COMMIT}, if you have built it")
    parser.add_argument("--first", type=int, default=1, help="the first seed")
    parser.add_argument("--runs", type=int, default=200, help="each has about 5,000 steps")
    parser.add_argument("--census", action="store_true", help="list the bugs, rules and conditions whose counts differ")
    parser.add_argument("--pinned", action="store_true", help=f"compare with the sample in {PINNED.name} instead")
    options = parser.parse_args()
    if options.pinned:
        return 0 if compare_runs(PINNED.read_text().splitlines(), options.program, None) else 1
    earlier = options.earlier or build_earlier()
    mode = "census" if options.census else "runs"
    expected = remembered_output(earlier, mode, options.first, options.runs)
    if options.census:
        compare_census(expected, output_of(options.program, mode, options.first, options.runs))
        return 0
    return 0 if compare_runs(expected, options.program, earlier) else 1


if __name__ == "__main__":
    try:
        sys.exit(main())
    except (subprocess.CalledProcessError, OSError) as error:
        print(f"compare.py: {error}", file=sys.stderr)
        sys.exit(2)
