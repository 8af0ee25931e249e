"""Prints one line for each test suite that CTest skipped, with the reason that its tests gave.

usage: skipped_suites.py RESULTS.xml [MUST_RUN]

RESULTS.xml is the file that `ctest --output-junit` wrote. It fails if a skipped test's name matches the pattern MUST_RUN.
"""

import re
import sys
from collections import Counter
from pathlib import Path
from xml.etree import ElementTree

# GoogleTest prints the reason after "FILE:LINE: Skipped". A script prints it last.
GTEST_REASON = re.compile(r"^\S+: Skipped\n(.+)", re.MULTILINE)


def reason_in(output: str) -> str:
    if match := GTEST_REASON.search(output):
        return match[1]
    lines = output.strip().splitlines()
    return lines[-1] if lines else "it gave no reason"


def skipped_suites(results: str) -> list[str]:
    counts: Counter[tuple[str, str]] = Counter()
    for case in ElementTree.fromstring(results).iter("testcase"):
        if case.find("skipped") is not None:
            suite = case.get("name", "").partition(".")[0]
            counts[suite, reason_in(case.findtext("system-out", ""))] += 1
    return [f"{suite} ({count} test{'s' * (count > 1)}): {reason}" for (suite, reason), count in counts.items()]


def wrongly_skipped(results: str, must_run: str) -> list[str]:
    names = (case.get("name", "") for case in ElementTree.fromstring(results).iterfind(".//testcase[skipped]"))
    return [name for name in names if must_run and re.search(must_run, name)]


if __name__ == "__main__":
    results = Path(sys.argv[1]).read_text(encoding="utf-8", errors="replace")
    for line in skipped_suites(results):
        print(line)
    if missing := wrongly_skipped(results, "".join(sys.argv[2:])):
        sys.exit(f"these tests must run here, but were skipped: {', '.join(missing)}")
