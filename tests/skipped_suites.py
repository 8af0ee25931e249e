"""Prints one line for each test suite that CTest skipped, with the reason that its tests gave.

usage: skipped_suites.py RESULTS.xml    (the file that `ctest --output-junit` wrote)
"""

import re
import sys
from collections import Counter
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


if __name__ == "__main__":
    with open(sys.argv[1], encoding="utf-8", errors="replace") as file:
        for line in skipped_suites(file.read()):
            print(line)
