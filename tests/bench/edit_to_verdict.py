#!/usr/bin/env python3
"""Times the way from a fix of a Python Raft to its verdict: edit_to_verdict.py ORRERY [MISTAKE...]

Each mistake of the labs' wrong.txt is graded and then corrected. `orrery rerun` on the saved failure is timed beside
grading the lab again.
"""

import os
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

KEY = Path(__file__).resolve().parents[2] / "labs/28-short-logs/key"
sys.path.insert(0, str(KEY))
import wrong  # noqa: E402

RUNS = 3


def median_seconds(command, folder):
    times = []
    for _ in range(RUNS):
        start = time.monotonic()
        subprocess.run(command, cwd=folder, check=True, stdout=subprocess.DEVNULL)
        times.append(time.monotonic() - start)
    return statistics.median(times)


def measure(orrery, mistake, folder):
    os.environ["XDG_DATA_HOME"] = str(folder)
    grade = [orrery, "grade", mistake[:2], "--save", "failures", "--", sys.executable, "node.py"]
    (folder / "node.py").write_text(wrong.source(mistake))
    subprocess.run(grade, cwd=folder, check=False, stdout=subprocess.DEVNULL)
    failure = min(folder.glob("failures/*.orrery"))
    (folder / "node.py").write_text((KEY / "node.py").read_text())
    return median_seconds([orrery, "rerun", failure], folder), median_seconds(grade, folder)


def main():
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    print("| Mistake | `rerun` | `grade` |\n|---|---|---|")
    for mistake in sys.argv[2:] or ["23-vote", "25-old-term"]:
        with tempfile.TemporaryDirectory() as folder:
            rerun, grade = measure(Path(sys.argv[1]).resolve(), mistake, Path(folder))
        print(f"| {mistake} | {rerun:.2f} s | {grade:.2f} s |", flush=True)


if __name__ == "__main__":
    main()
