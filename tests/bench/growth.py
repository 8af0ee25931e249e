#!/usr/bin/env python3
"""Measures how the console's memory and CPU time grow with a run's puts and watchers.

usage:  python3 tests/bench/growth.py build/bin/orrery [puts | watchers] [--scale 0.1]
Prints one line per measurement, and exits with 1 if a limit of docs/reference/benchmarks.md is exceeded.
"""

from __future__ import annotations

import argparse
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterable
from pathlib import Path

MOST_MEGABYTES = 1_000
MOST_BACK_MILLISECONDS = 50
MOST_RATIO = 13


def play(orrery: str, lines: Iterable[str], *flags: str) -> tuple[float, float]:
    """Plays a script, and returns its CPU time in seconds and its peak memory in MB."""
    with tempfile.TemporaryDirectory() as folder:
        script = Path(folder, "growth.crank")
        script.write_text("\n".join(["cluster 3", *lines, ""]))
        process = subprocess.Popen(
            [orrery, "play", *flags, str(script)], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL
        )
        _, status, usage = os.wait4(process.pid, 0)
    if status != 0:
        sys.exit(f"orrery play ended with wait status {status}")
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss * 1024 / 1e6


def slowest_back(orrery: str, puts: int) -> float:
    """The slowest of 200 `back` commands, half at the run's end and half in its middle, in milliseconds."""
    with subprocess.Popen([orrery, "console"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as console:

        def timed(line: str) -> float:
            assert console.stdin and console.stdout
            begin = time.perf_counter()
            console.stdin.write(f'{line}\nprint "done"\n')
            console.stdin.flush()
            if '"done"\n' not in console.stdout:
                sys.exit(f"the console ended at `{line}`")
            return 1000 * (time.perf_counter() - begin)

        timed(f"repeat {puts} put key% value%")
        times = [timed("back") for _ in range(100)]
        print(f"  jump to the middle: {timed(f'jump {33 * puts}'):.0f} ms")
        return max(times + [timed("back") for _ in range(100)])


def measure_puts(orrery: str, scale: float) -> bool:
    """The keys are scattered, which is the worst case for checkpoints: each put touches another index page."""
    holds = True
    for count in (int(20_000 * scale), int(100_000 * scale)):
        print(f"{count} puts")
        for flags in (["--quiet"], []):
            seconds, megabytes = play(orrery, (f"put /pods/{i * 2654435761 % 2**32:08x} value{i}" for i in range(count)), *flags)
            print(f"  {' '.join(['play', *flags])}: {megabytes:.0f} MB, {seconds:.1f} s")
            holds &= megabytes <= MOST_MEGABYTES
        back = slowest_back(orrery, count)
        print(f"  slowest back: {back:.1f} ms")
        holds &= back < MOST_BACK_MILLISECONDS
    return holds


def measure_watchers(orrery: str, scale: float) -> bool:
    scripts: dict[str, Callable[[int], list[str]]] = {
        "one key": lambda count: [*["watch key"] * count, "put key value", "settle"],
        "a key each": lambda count: [*(f"watch key{i}" for i in range(count)), "put key1 value", "settle"],
        "workload": lambda count: [f"workload --keys 1000 --watchers {count}", "settle"],
    }
    few, many = int(1_000 * scale), int(10_000 * scale)
    holds = True
    for name, lines_for in scripts.items():
        small, large = (min(play(orrery, lines_for(n), "--quiet")[0] for _ in range(3)) for n in (few, many))
        print(f"{name}: {few} watchers {small:.2f} s, {many} watchers {large:.2f} s, ratio {large / small:.1f}")
        holds &= large / small <= MOST_RATIO
    return holds


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("orrery")
    parser.add_argument("only", nargs="?", choices=["puts", "watchers"])
    parser.add_argument("--scale", type=float, default=1.0, help="multiplies every size")
    options = parser.parse_args()
    cases = {"puts": measure_puts, "watchers": measure_watchers}
    results = [case(options.orrery, options.scale) for name, case in cases.items() if options.only in (None, name)]
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
