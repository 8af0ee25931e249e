"""Runs CTest on a small project with skipped tests, and checks what skipped_suites.py says about its results."""

import subprocess
import tempfile
import unittest
from pathlib import Path

from skipped_suites import skipped_suites, wrongly_skipped

TESTS = r"""
add_test(Passes.Quietly true)
foreach(name Recorded.First Recorded.Second)
  add_test(${name} printf "a_test.cc:7: Skipped\\nno cases at <shared>\\n[  SKIPPED ] ${name}\\n")
  set_tests_properties(${name} PROPERTIES SKIP_REGULAR_EXPRESSION "SKIPPED")
endforeach()
add_test(script sh -c "echo starting && echo no display && exit 77")
set_tests_properties(script PROPERTIES SKIP_RETURN_CODE 77)
"""


class SkippedSuites(unittest.TestCase):
    def test_each_skipped_suite_is_named_with_its_reason(self):
        with tempfile.TemporaryDirectory() as folder:
            results = Path(folder) / "results.xml"
            (Path(folder) / "CTestTestfile.cmake").write_text(TESTS)
            subprocess.run(["ctest", "--output-junit", results], cwd=folder, check=True, capture_output=True)
            self.assertEqual(
                skipped_suites(results.read_text()),
                ["Recorded (2 tests): no cases at <shared>", "script (1 test): no display"],
            )
            self.assertEqual(wrongly_skipped(results.read_text(), "Second|Passes"), ["Recorded.Second"])
            self.assertEqual(wrongly_skipped(results.read_text(), ""), [])


if __name__ == "__main__":
    unittest.main()
