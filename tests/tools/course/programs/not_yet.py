#!/usr/bin/env python3
"""What a later lab asks for costs nothing before it: not_yet.py ORRERY [LAB...]

Each of these programs lacks something that its student hasn't been told of yet, and must have all points.
"""

import json
import subprocess
import sys
from pathlib import Path

KEY = Path(__file__).resolve().parents[4] / "labs/28-short-logs/key"
# The mistakes of wrong.py, by the lab in which they are none.
LATER = {
    "22": ["23-vote-or-anything"],
    "24": ["26-dark", "27-nothing-old"],
    "25": ["26-dark", "27-nothing-old"],
    "26": ["27-nothing-old", "27-once"],
}


def main() -> int:
    orrery, *labs = sys.argv[1:]
    troubles = 0
    for lab in labs or LATER:
        for name in LATER[lab]:
            command = [orrery, "grade", lab, "--json", "--", "python3", str(KEY / "wrong.py"), name]
            done = subprocess.run(command, capture_output=True, text=True, cwd=KEY.parents[2])
            grade = json.loads(done.stdout)
            for one in grade["lost"]:
                print(f"lab {lab} accuses {name}: {one['says']}. {one['why']}")
            troubles += len(grade["lost"])
    return 1 if troubles else 0


if __name__ == "__main__":
    sys.exit(main())
