#!/usr/bin/env python3
"""Plays the museum's scripts on real etcd releases, as listed in labs/museum/confirmations.tsv.

A bug passes if its first run reproduces it and the control does not. Otherwise it must reproduce in at least
8 of 10 runs on the affected release, and every run on the control must have a verdict and not reproduce it.
With --record, the counts are written back to the file.
"""

import argparse
import re
import subprocess
import sys
from pathlib import Path

MUSEUM = Path(__file__).resolve().parents[2] / "labs" / "museum"
TABLE = MUSEUM / "confirmations.tsv"
RESULT_COLUMNS = 7
PASSING_SHARE = 0.8


def record(cells: list[str]) -> None:
    """Replaces the row of this bug."""
    lines = TABLE.read_text().splitlines()
    TABLE.write_text("".join(("\t".join(cells) if line.startswith(cells[0] + "\t") else line) + "\n" for line in lines))


def confirm(options: argparse.Namespace, cells: list[str], is_first_try: bool = False) -> bool:
    """Runs one row, prints its result, and returns whether it passed."""
    bug, script, affected, control, runs = cells[:5]
    tested, *others = affected.split("+")
    runs = "1" if is_first_try else str(options.runs or runs)
    command = [options.orrery, "confirm", str(MUSEUM / f"{script}.crank"), "--etcd", f"v{tested}"]
    command += [f"--with=v{other}" for other in others]
    command += [] if control == "-" else ["--fixed", f"v{control}"]
    command += ["--runs", runs, "--jobs", str(options.jobs)]
    ran = subprocess.run(command, capture_output=True, text=True, check=False)
    summary = ran.stdout.splitlines()[-1] if ran.stdout else "no result"
    counts = re.findall(rf": (\d+) of {runs}", summary)
    passed = ran.returncode == 0 and int(counts[0]) >= PASSING_SHARE * int(runs)
    if is_first_try and not passed:
        return confirm(options, cells)
    print(f"{'ok' if passed else 'FAILED':6} {script}: {summary}", flush=True)
    if not passed or options.verbose:
        print(ran.stderr + ran.stdout, flush=True)
    if options.record and ran.returncode in (0, 1):
        record([bug, script, affected, control, runs, *[*counts, "-"][:2], *cells[RESULT_COLUMNS:]])
    return passed


def main() -> int:
    """Returns 0 if every selected row passed."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("orrery", help="the orrery program")
    parser.add_argument("scripts", nargs="*", help="names of scripts, such as A1-lost-delete (default: all)")
    parser.add_argument("--jobs", type=int, default=3, help="runs at a time")
    parser.add_argument("--runs", type=int, help="runs on each release (default: as in the table)")
    parser.add_argument("--record", action="store_true", help="write the counts to the table")
    parser.add_argument("--verbose", action="store_true", help="print the output of rows that pass, too")
    options = parser.parse_args()
    rows = [line.split("\t") for line in TABLE.read_text().splitlines() if not line.startswith("#")]
    rows = [row for row in rows if len(row) >= RESULT_COLUMNS and (not options.scripts or row[1] in options.scripts)]
    results = [confirm(options, row, not options.runs and not options.record) for row in rows]
    print(f"{sum(results)} of {len(rows)} bugs confirmed")
    return 0 if rows and all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
