#!/usr/bin/env python3
"""Tests that the checker accepts true sentences about one known run, and rejects each with one falsehood planted in it."""

import sys
from pathlib import Path

from check import Sentence, false_claims
from claim import Answer
from console import Console
from record import Record

# n1 leads term 2, is partitioned with an entry of its own, and n3 wins term 3.
SCRIPT = [
    "cluster 3 --seed 2 --election-timeout 500",
    "settle",
    "lease grant 2",
    "lease grant 60",
    "put a v1",
    "settle",
    "partition n1",
    "put a v2 --endpoints=n1 &",
    "run 1500ms",
    "put a v3 --endpoints=n2",
]


def cases(record: Record) -> list[tuple[int, str, list[tuple[str, str]]]]:
    """A step, a true sentence about it, and replacements that each make it false."""
    elected = record.leaders[3][1]
    committed = next(step for step in record.changed_at if record.members(step)["n3"].commit == 9)
    partitioned = record.steps("cut ")[-1]
    members = [("n3 b", "n2 b"), ("n2 and", "n1 and")]
    return [
        (elected, "n3 becomes the leader of term 3, with the votes of n2 and n3.", [*members, ("term 3", "term 2")]),
        (elected, "n1 is still a stale leader of term 2.", [("n1", "n2"), ("term 2", "term 3")]),
        (record.end, "n3 is the leader.", [("n3", "n2")]),
        (
            committed,
            "Committed: entry 9 is confirmed on 2 of 3 disks, a quorum.",
            [("entry 9", "entry 8"), ("on 2", "on 3"), ("of 3", "of 5")],
        ),
        (
            partitioned,
            "n1 is partitioned from the other members.",
            [("n1", "n2"), ("partitioned from the other members", "down")],
        ),
        (record.end, "n1 has the log up to 8, committed up to 7 and applied up to 7.", [("to 8", "to 9"), ("7 and", "8 and")]),
        (0, "The election timeout is 500 ms.", [("500", "600")]),
        (0, "Without the partition, n1 stays the leader.", [("n1", "n3"), ("stays the leader", "is down")]),
        (0, "Without the partition, a = v3.", [("v3", "v1"), ("= v3", "is absent")]),
        (elected, "No message with the higher term has reached n1 yet.", [("n1", "n2")]),
        (record.end, "On n2, a = v3.", [("n2", "n1"), ("v3", "v2")]),
        (0, "Why did n3 replace n1 as the leader?", [("n3 replace n1", "n1 replace n3")]),
        (0, "n3's election timeout (500 ms) fired first.", [("n3", "n2"), ("500 ms", "200 ms")]),
        (0, "n3 stopped hearing from the leader n1.", [("n1", "n3"), ("n1", "n2")]),
        (0, f"Not a cause: the partition (step {partitioned}).", [("the partition", "the crash of n1"), (str(partitioned), "9")]),
        (0, 'Its last change is c1\'s "put a v3", at revision 3.', [("revision 3", "revision 2"), ("v3", "v2")]),
    ]


def main() -> int:
    console = Console(sys.argv[1], Path.cwd())
    console.play(SCRIPT)
    record = Record(console, SCRIPT)
    answer = Answer(record.end, record.end, "Why?", [])
    replay = f"without {record.steps('cut ')[-1]}"
    errors = []
    for step, text, replacements in cases(record):
        if false_claims(Sentence(text, step, replay), answer, record) != []:
            errors.append(f"not confirmed: {text}")
        for old, new in replacements:
            if not false_claims(Sentence(text.replace(old, new, 1), step, replay), answer, record):
                errors.append(f"not rejected: {text.replace(old, new, 1)}")
    console.close()
    print("\n".join(errors) or "every planted falsehood is rejected")
    return 1 if errors else 0


if __name__ == "__main__":
    sys.exit(main())
