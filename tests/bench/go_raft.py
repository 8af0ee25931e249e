#!/usr/bin/env python3
"""Times how long `orrery fuzz --go-raft` takes to find each planted bug of a Raft, beside the course's own tests.

The project holds no complete Raft for the course, so EXAMPLE is a folder with a go.mod and a raft.go of your own. In
that file, `bug("NAME")` selects a mistake, and the line that starts with `func bug(` is replaced to plant one.
With --speed, EXAMPLE is any lab folder, and the script prints its virtual seconds per CPU second.
"""

import argparse
import itertools
import json
import os
import re
import resource
import shutil
import subprocess
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

MOST_SEEDS = 2000
SPEED_SEEDS = (1, 2, 3)  # the seed decides how often goroutines pause
SPEED_SECONDS = 15
TEST_SECONDS = 120  # the course's limit for one test
# The files of the course's raft1 folder that belong to its tests.
TEST_FILES = {"raft_test.go", "server.go", "test.go"}


def planted(example: Path, bug: str) -> str:
    source = (example / "raft.go").read_text()
    selector = f'func bug(name string) bool {{ return strings.EqualFold(name, "{bug}") && os.Args != nil }}'
    return re.sub(r"(?m)^func bug\(.*$", selector, source)


def timed(command: list[str], worst_status: int = 0) -> tuple[str, float]:
    """Returns the command's output, and the CPU time of Orrery and all members."""
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    if not 0 <= done.returncode <= worst_status:
        raise SystemExit(done.stdout + done.stderr)
    return done.stdout, after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def fuzz(orrery: Path, folder: Path, options: list[str]) -> tuple[dict[str, int | str], float]:
    """Returns the first line of the report, and the CPU time."""
    report, seconds = timed([str(orrery), "fuzz", "--go-raft", str(folder), "--json", "--workers", "1", *options], 1)
    return json.loads(report.splitlines()[0]), seconds


def speed(orrery: Path, folder: Path, work: Path) -> float:
    """Returns the virtual seconds per CPU second of three members without faults, after their first second."""

    def play(seed: int, seconds: int) -> float:
        script = work / "speed.crank"
        script.write_text(f'cluster 3 --seed {seed} --go-raft "{folder}"\nrun {seconds}s\n')
        return timed([str(orrery), "play", "--quiet", "--trust", str(script)])[1]

    play(1, 1)  # fills the build cache
    start = play(1, 1)
    return len(SPEED_SEEDS) * SPEED_SECONDS / sum(play(seed, 1 + SPEED_SECONDS) - start for seed in SPEED_SEEDS)


def time_orrery(orrery: Path, example: Path, bug: str, starts: list[int], work: Path) -> str:
    folder = work / bug
    folder.mkdir()
    shutil.copyfile(example / "go.mod", folder / "go.mod")
    (folder / "raft.go").write_text(planted(example, bug))
    fuzz(orrery, folder, ["--seeds", "1", "--time-limit", "0"])  # fills the build cache
    searches = [fuzz(orrery, folder, ["--seeds", f"{s}..{s + MOST_SEEDS}", "--time-limit", "0"]) for s in starts]
    times = ", ".join(f"{seconds:.1f}" if "seed" in found else "not found" for found, seconds in searches)
    if "seed" not in searches[0][0]:
        return f"| {bug} | {times} | | |"
    shrunk, seconds = fuzz(orrery, folder, ["--seeds", str(searches[0][0]["seed"])])
    return f"| {bug} | {times} | {seconds:.1f} | {shrunk['lines']} |"


def time_course(course: Path, example: Path, bug: str, limit: int, work: Path) -> str:
    """Runs the course's tests of lab 3 again and again, until one fails or `limit` seconds have passed."""
    source = work / f"course-{bug}"
    shutil.copytree(course, source)
    raft = source / "raft1"
    for file in raft.glob("*.go"):
        if file.name not in TEST_FILES:
            file.unlink()
    size = "func (rf *Raft) PersistBytes() int { return rf.persister.RaftStateSize() }\n"
    # Orrery discards a crashed member, but the course's tester relies on Kill to silence it.
    silence = "rf.mu.Lock(); rf.role, rf.deadline = follower, time.Now().Add(time.Hour); rf.mu.Unlock()"
    code = re.sub(r"Kill\(\) +\{\}", f"Kill() {{ {silence} }}", planted(example, bug))
    (raft / "raft.go").write_text(code + size)
    subprocess.run(["go", "test", "-vet=off", "-c", "-o", "tests"], cwd=raft, check=True)
    names = subprocess.run(["./tests", "-test.list=."], cwd=raft, capture_output=True, text=True, check=True).stdout
    began = time.monotonic()
    for passed, name in enumerate(itertools.cycle(names.split())):
        if time.monotonic() - began > limit:
            return f"| {bug} | none in {time.monotonic() - began:.0f} s | {passed} | |"
        command = ["./tests", f"-test.run=^{name}$", f"-test.timeout={TEST_SECONDS}s"]
        done = subprocess.run(command, cwd=raft, capture_output=True, text=True, check=False)
        if done.returncode != 0:
            cause = re.search(r"(Fatal|panic|apply error): .*", done.stdout + done.stderr)
            return f"| {bug} | {time.monotonic() - began:.0f} s | {passed} | {name}: {cause[0] if cause else ''} |"
    raise SystemExit(f"{course}: expected the course's tests in raft1")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("orrery", type=Path)
    parser.add_argument("example", type=Path)
    parser.add_argument("--bugs", help="comma-separated names; the default is all of them")
    parser.add_argument("--starts", default="1", help="comma-separated first seeds, one for each search")
    parser.add_argument("--course", type=Path, help="time the tests in this src folder of the 2025 labs instead")
    parser.add_argument("--limit", type=int, default=1800, help="seconds for the course's tests")
    parser.add_argument("--speed", action="store_true", help="measure a run without faults instead")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as name:
        work = Path(name)
        os.environ["XDG_DATA_HOME"] = name
        if options.speed:
            print(f"{speed(options.orrery.resolve(), options.example.resolve(), work):.1f} virtual s per CPU s")
            return
        named = sorted(set(re.findall(r'bug\("([\w-]+)"\)', (options.example / "raft.go").read_text())))
        bugs = options.bugs.split(",") if options.bugs else named
        if options.course:
            print("| Bug | Real time to the first failure | Tests passed | Failure |\n|---|---|---|---|")
            # The tests mostly sleep, so all bugs are tried at once.
            with ThreadPoolExecutor(len(bugs)) as pool:
                runs = [pool.submit(time_course, options.course, options.example, b, options.limit, work) for b in bugs]
                print(*(run.result() for run in runs), sep="\n")
            return
        print("| Bug | CPU s to find | CPU s to shrink | Commands |\n|---|---|---|---|")
        starts = [int(start) for start in options.starts.split(",")]
        for bug in bugs:
            print(time_orrery(options.orrery.resolve(), options.example, bug, starts, work), flush=True)


if __name__ == "__main__":
    main()
