#!/usr/bin/env python3
"""Who does nothing gets nothing: idle.py ORRERY [LAB...]

Each of these programs is graded in labs 21 to 28, and must have no point at all.
"""

import json
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor

ANSWERS = "while read -r event; do echo '{}'; done"
IDLE = {
    "ends at once": ["true"],
    "sends back what it hears": ["cat"],
    "is silent": ["sleep", "60"],
    "wants nothing": ["sh", "-c", ANSWERS.format("[]")],
    "says something to nobody": ["sh", "-c", ANSWERS.format('[{"note": "hello"}]')],
    "waits again and again": ["sh", "-c", ANSWERS.format('[{"set": "a", "ms": 100}]')],
    "follows for ever": ["sh", "-c", ANSWERS.format('[{"show": {"role": "follower", "term": 1}}]')],
}


def points(orrery: str, lab: str, program: list[str]) -> int:
    command = [orrery, "grade", lab, "--json", "--", *program]
    done = subprocess.run(command, capture_output=True, text=True)
    # Without a word of JSON it couldn't even be started.
    return json.loads(done.stdout)["points"] if done.stdout else 0


def main() -> int:
    orrery, *labs = sys.argv[1:]
    cases = [(lab, name) for lab in labs or map(str, range(21, 29)) for name in IDLE]
    troubles = 0
    # Most of the time is the grader's wait for a silent program, so the waits overlap.
    with ThreadPoolExecutor(max_workers=2 * len(IDLE)) as pool:
        for (lab, name), given in zip(cases, pool.map(lambda case: points(orrery, case[0], IDLE[case[1]]), cases)):
            troubles += given > 0
            if given > 0:
                print(f"lab {lab}: who {name} gets {given} points")
    return 1 if troubles else 0


if __name__ == "__main__":
    sys.exit(main())
