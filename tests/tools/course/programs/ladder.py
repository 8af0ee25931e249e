#!/usr/bin/env python3
"""The key has all points of labs 21 to 28, and each wrong program loses the one rule that it's named after.

ladder.py ORRERY [NAME...]      names as labs/28-short-logs/key/wrong.py lists them; `key` is the key itself

The key is graded in two labs, with ORRERY_LONG=1 in all eight: minutes.
"""

import json
import os
import subprocess
import sys
from pathlib import Path

KEY = Path(__file__).resolve().parents[4] / "labs/28-short-logs/key"
sys.path.insert(0, str(KEY))
import wrong  # noqa: E402


def lost(orrery: str, lab: str, program: list[str]) -> list[str]:
    command = [orrery, "grade", lab, "--json", "--", *program]
    done = subprocess.run(command, capture_output=True, text=True, cwd=KEY.parents[2])
    if not done.stdout:
        return [done.stderr.strip()]
    grade = json.loads(done.stdout)
    for one in grade["lost"]:
        print(f"   {one['rule']}, {one['steps']} steps: {one['why']}")
    # A mistake can keep another rule's scenarios from reaching their situation. That rule earns nothing, but it must
    # not be reported as violated.
    violated = [one["rule"] for one in grade["lost"] if not one["why"].startswith("Not checked")]
    return violated or [f"unchecked {one['rule']}" for one in grade["lost"]]


def main() -> int:
    orrery, *names = sys.argv[1:]
    labs = range(21, 29) if os.environ.get("ORRERY_LONG") else (21, 25)
    troubles = 0
    for name in names or ["key", *wrong.mistakes()]:
        if name == "key":
            found = {lab: lost(orrery, str(lab), ["python3", str(KEY / "node.py")]) for lab in labs}
            is_right = not any(found.values())
        else:
            lab, rule = name.split("-", 1)
            found = lost(orrery, lab, ["python3", str(KEY / "wrong.py"), name])
            # Some rules have two mistakes: 22-single, and 22-single-by-old-votes.
            is_right = len(found) == 1 and (rule + "-").startswith(found[0] + "-")
        print(f"{name}: {'as expected' if is_right else f'loses {found}'}", flush=True)
        troubles += not is_right
    return 1 if troubles else 0


if __name__ == "__main__":
    sys.exit(main())
