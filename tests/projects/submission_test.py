"""Checks submissions in the real sandbox, which $ORRERY_SANDBOX names. A quick stand-in takes the place of the build."""

import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "labs/projects"))
from project import read_project  # noqa: E402

FILES = read_project("mvcc").files
MANIFEST = "labs/projects/mvcc/stages.ini"
SECRET = "made-up-secret"
# Makes a test program of the first submitted file alone.
BUILD = f"""#!/bin/sh
cd "$(dirname "$0")/../.." && mkdir -p build/bin build/module/bin
if [ "$1" = orrery-sandbox ]; then exec cp "$ORRERY_SANDBOX" build/bin/; fi
{os.environ.get("CXX", "g++")} "$2" -o "build/module/bin/$1" 2>build/errors || {{ echo FAILED: a.o; cat build/errors; exit 1; }}
"""


class Submission(unittest.TestCase):
    def setUp(self):
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.copy, self.submission = self.home / "my copy", self.home / "submission"
        for folder in ("labs/projects", "tests/cluster/mvcc", "core/cluster/mvcc"):
            shutil.copytree(ROOT / folder, self.copy / folder)
        (self.copy / ".project").write_text("mvcc\n")
        (self.copy / "labs/projects/build").write_text(BUILD)
        (self.copy / "build").mkdir()
        (self.copy / "build/CMakeCache.txt").write_text(f"CMAKE_CXX_COMPILER:FILEPATH={os.environ.get('CXX', '')}\n")
        identity = ["-c", "user.name=Teacher", "-c", "user.email=teacher@example.org", "-c", "commit.gpgsign=false"]
        for command in (["init", "-q"], ["add", "labs", "tests", "core", ".project"], ["commit", "-qm", "Start"]):
            subprocess.run(["git", *identity, *command], cwd=self.copy, check=True)
        for file in [*FILES, MANIFEST]:
            (self.submission / file).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(self.copy / file, self.submission / file)
        for folder in (self.home, self.copy):
            (folder / "private.txt").write_text(SECRET)

    def check(self, source, **variables):
        if source:
            (self.submission / FILES[0]).write_text(source)
        command = [sys.executable, self.copy / "labs/projects/check", "1", "--submission", self.submission]
        environment = os.environ | {"COURSE_TOKEN": SECRET, "ORRERY_ALLOW_UNCONFINED": ""} | variables
        done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, env=environment, check=False)
        if "Landlock" in done.stdout or "seccomp" in done.stdout:
            self.skipTest(done.stdout)
        self.assertNotIn(SECRET, done.stdout)
        return done.returncode, done.stdout

    def test_it_is_graded_and_leaves_no_code_behind(self):
        status, printed = self.check('#include <stdio.h>\nint main() { puts("[  PASSED  ] 1 test"); }')
        self.assertEqual(status, 0, printed)
        self.assertIn("10 of 10 points", printed)
        self.assertEqual(subprocess.check_output(["git", "diff", "--name-only"], cwd=self.copy), b"")
        self.assertEqual(list(self.copy.glob("build/module/bin/*")), [])

    def test_its_tests_reach_none_of_the_teachers_files_or_variables(self):
        written = [self.home / "marker", self.copy / "labs/marker", self.copy / "build/marker"]
        attempts = [f'show(fopen("{folder}/private.txt", "r"));' for folder in (self.home, self.copy)]
        attempts += [f'fopen("{file}", "w");' for file in written]
        _, printed = self.check(f"""#include <stdio.h>
            #include <stdlib.h>
            void show(FILE* file) {{ char text[40]; puts(file ? fgets(text, 40, file) : "unreadable"); }}
            int main() {{ {"".join(attempts)} puts(getenv("COURSE_TOKEN") ?: "no token"); return 1; }}""")
        self.assertRegex(printed, r"unreadable\s+unreadable\s+no token")
        self.assertEqual([file for file in written if file.exists()], [])

    def test_its_compiler_reads_none_of_them_either(self):
        self.assertIn("Permission denied", self.check(f'#include "{self.home}/private.txt"')[1])

    def test_a_link_to_one_of_them_is_refused(self):
        (self.submission / FILES[0]).unlink()
        (self.submission / FILES[0]).symlink_to(self.home / "private.txt")
        self.assertIn("links to a file outside", self.check("")[1])

    def test_a_crash_is_named(self):
        self.assertIn("It crashed with SIGABRT", self.check("#include <stdlib.h>\nint main() { abort(); }")[1])

    def test_without_a_sandbox_nothing_of_it_is_built(self):
        status, printed = self.check("int main() {}", ORRERY_SANDBOX=str(self.home / "missing"))
        self.assertEqual(status, 2)
        self.assertIn("submitted code is not run", printed)
        self.assertFalse((self.copy / "build/errors").exists())

    def test_what_cannot_be_graded_is_refused(self):
        (self.copy / FILES[1]).write_text("mine")
        self.assertIn("has your own changes", self.check("")[1])
        (self.submission / FILES[0]).unlink()
        self.assertIn("lacks core/cluster/mvcc/", self.check("")[1])
        (self.submission / MANIFEST).write_text("[project]\n")
        self.assertIn("another edition", self.check("")[1])


if __name__ == "__main__":
    unittest.main()
