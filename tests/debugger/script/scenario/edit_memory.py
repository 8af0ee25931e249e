#!/usr/bin/env python3
"""Edits a long scenario many times, and fails if the console's memory reaches 500 MB.

usage: edit_memory.py ORRERY [LINES [EDITS]]
"""

import resource
import subprocess
import sys

LIMIT_MB = 500


def main() -> int:
    lines = int(sys.argv[2]) if len(sys.argv) > 2 else 2000
    edits = int(sys.argv[3]) if len(sys.argv) > 3 else 100
    typed = ["cluster 3", "settle", *(f"put k{i % 50} {i}" for i in range(lines - 2))]
    typed += [f"scenario edit {3 + i * 17 % (lines - 2)} put e{i} 1" for i in range(edits)]
    typed += ["scenario undo", "print leader.keys"]
    done = subprocess.run([sys.argv[1], "console"], input="\n".join(typed) + "\n", text=True, check=True,
                          stdout=subprocess.PIPE)  # fmt: skip
    # Each edit adds a key, and the last one is undone.
    assert int(done.stdout.splitlines()[-1]) == 50 + edits - 1, done.stdout[-200:]
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    megabytes = usage.ru_maxrss / (1e6 if sys.platform == "darwin" else 1e6 / 1024)
    print(f"{edits} edits of {lines} lines: {megabytes:.0f} MB at the peak, {usage.ru_utime:.0f} s of CPU time")
    return 0 if megabytes < LIMIT_MB else 1


if __name__ == "__main__":
    sys.exit(main())
