#!/usr/bin/env python3
"""Grades a Raft that was written without the reference solution: independent.py ORRERY [FILTER]

The program is node.py in the shared folder's own-raft, and the test is skipped without it. Its arguments choose a
correct variant, which must earn all points, or a bug, which must violate a rule. By default a sample is graded, with
ORRERY_LONG=1 every case, and with FILTER the cases whose arguments contain it.
"""

import json
import os
import subprocess
import sys
from pathlib import Path
from typing import NamedTuple

NODE = Path(__file__).resolve().parents[4] / "../shared/own-raft/node.py"
SKIPPED = 77


class Case(NamedTuple):
    lab: int
    arguments: str
    violates: str = ""  # a rule's name; empty for a correct program


SAMPLE = [
    Case(21, "beat=100 lo=1000 hi=2000"),
    Case(22, "prevote sticky=timer checkquorum"),
    Case(24, "forward beat=15"),
    Case(22, "bug=vote-cleared-on-heartbeat noop=0", "single"),
    Case(23, "bug=own-vote-not-saved noop=0", "vote"),
    Case(24, "noapply", "order"),
    Case(25, "bug=figure8 noop=0", "old-term"),
    Case(25, "bug=longer-log-wins noop=0", "safety"),
    Case(26, "bug=ack-before-save noop=0", "dark"),
    Case(26, "bug=old-replies", "network"),
    Case(27, "bug=local-read read=index", "nothing-old"),
    Case(28, "bug=forget-before-store", "power"),
]
VARIANTS = [
    "prevote sticky=timer checkquorum noop=0 read=index beat=100 lo=1000 hi=2000",
    "sticky read=lease max=1 pipeline chunk=100 fill=0.5 hide=log,vote,commit,leader",
    "forward batch stopwait eager parallel savecommit snapalways back=half tick=25",
]
BUGS = {
    (22, "majority"): ["half"],
    (22, "single"): ["old-votes"],
    (22, "stays"): ["candidate-stays"],
    (22, "another"): ["reset-on-stale-append", "old-leader-obeyed", "reply-term-ignored"],
    (24, "order"): ["followers-never-apply"],
    (24, "majority"): ["match-is-leader-last", "commit-by-next pipeline"],
    (25, "catch-up"): ["heartbeat-succeeds noop=0"],
    (25, "give-way"): [
        "heartbeat-unchecked noop=0",
        "prev-term-unchecked",
        "commit-own-last max=1 back=commit",
    ],
    (25, "safety"): [
        "only-last-term",
        "uptodate-and",
        "uptodate-commit",
        "match-kept",
        "overwrite-no-truncate",
        "match-is-follower-last noop=0",
        "vote-cleared-on-heartbeat",
    ],
    (26, "dark"): ["leader-saves-nothing"],
    (26, "one-by-one"): ["term-not-saved"],
    (26, "network"): ["always-truncate", "truncate-if-entries"],
    (27, "one-order"): ["refuse-on-stepdown", "answer-by-index"],
    (27, "once"): ["dedupe-at-ask-only", "dedupe-leader-only", "dup-answer-recomputed"],
    (27, "nothing-old"): ["readindex-any-ack read=index"],
    (28, "store-sent"): ["snapshot-current-term"],
    (28, "power"): ["installed-not-saved"],
    (28, "same"): [
        "snapshot-no-sessions",
        "install-keeps-old-sessions",
        "empty-log-after-snapshot",
        "snapshot-drops-all",
        "commit-goes-back",
    ],
}
ALL = [
    *SAMPLE,
    Case(25, "back=one noop=0", "quick"),
    *(Case(lab, f"bug={bug}", rule) for (lab, rule), bugs in BUGS.items() for bug in bugs),
    *(Case(lab, variant) for variant in VARIANTS for lab in range(21, 29)),
]


def is_graded_right(orrery: str, case: Case) -> bool:
    command = [orrery, "grade", str(case.lab), "--json", "--", "python3", str(NODE), *case.arguments.split()]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    lost = json.loads(done.stdout)["lost"]
    violated = [one["rule"] for one in lost if not one["why"].startswith("Not checked")]
    is_right = case.violates in violated if case.violates else not lost
    print(f"lab {case.lab}, {case.arguments}: {'as expected' if is_right else f'WRONG: {lost}'}", flush=True)
    return is_right


def main() -> int:
    orrery, *wanted = sys.argv[1:]
    if not NODE.exists():
        print(f"skipped: there is no {NODE}")
        return SKIPPED
    cases = ALL if wanted or os.environ.get("ORRERY_LONG") else SAMPLE
    verdicts = [is_graded_right(orrery, case) for case in cases if all(word in case.arguments for word in wanted)]
    return 0 if verdicts and all(verdicts) else 1


if __name__ == "__main__":
    sys.exit(main())
