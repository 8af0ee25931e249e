#!/usr/bin/env python3
"""Checks that the untouched starter code earns what labs 21 and 22 say, and nothing else: starter_points.py ORRERY [LAB...]

By default four labs are graded, and with ORRERY_LONG=1 all eight.
"""

import json
import os
import subprocess
import sys
from pathlib import Path

STARTER = Path(__file__).resolve().parents[4] / "labs/21-it-answers/hand-out/python/node.py"
PROMISED = {21: 5, 22: 5}


def main() -> int:
    wrong = 0
    default_labs = range(21, 29) if os.environ.get("ORRERY_LONG") else range(21, 25)
    for lab in map(int, sys.argv[2:] or default_labs):
        command = [sys.argv[1], "grade", str(lab), "--json", "--", "python3", str(STARTER)]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        points = json.loads(done.stdout)["points"]
        print(f"lab {lab}: {points} points")
        wrong += points != PROMISED.get(lab, 0)
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
