"""Checks, without a build, that the projects and the tutorial fit the source, and how a working copy is made."""

import fnmatch
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from xml.etree import ElementTree

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "labs/projects"))
from broken_rules import BROKEN_RULES  # noqa: E402
from call_trace import is_about, read_calls, rows_of  # noqa: E402
from memory_errors import describe_memory_error  # noqa: E402
from mistakes import MISTAKES  # noqa: E402
from project import ProjectError, project_names, read_project, saved_text  # noqa: E402
from stage_checks import Case, Checker, cases_of, run_limited  # noqa: E402
from tutorial import blocks, edited  # noqa: E402
from working_copy import emptied_files, functions_by_file  # noqa: E402

PROJECTS = [read_project(name) for name in project_names()]


def setUpModule():
    if (ROOT / ".project").exists():
        raise unittest.SkipTest("this is a project's working copy")


def run(*command):
    return subprocess.run(command, capture_output=True, text=True, check=False)


def start(*words):
    return run(sys.executable, "-B", ROOT / "labs/projects/working_copy.py", *words)


class Stages(unittest.TestCase):
    def test_every_function_is_given_or_in_one_stage_and_no_switch_is_left_to_the_student(self):
        for project in PROJECTS:
            with self.subTest(project.name):
                functions = functions_by_file(project)
                listed = project.given + [name for stage in project.stages for name in stage.functions + stage.helpers]
                defined = {function.name for in_file in functions.values() for function in in_file}
                self.assertCountEqual(listed, defined, f"update labs/projects/{project.name}/stages.ini")
                for file, text in emptied_files(project, functions).items():
                    self.assertNotRegex(text, r"has_bug\(", file)

    def test_every_pattern_names_tests_that_need_no_bug_switch_guard_or_pinned_digest(self):
        for check in (check for project in PROJECTS for stage in project.stages for check in stage.checks):
            if not check[0].endswith("_test"):
                continue
            sources = "".join(path.read_text() for path in (ROOT / "tests/cluster" / check[0][:-5]).glob("*.cc"))
            found = re.findall(r"^TEST(?:_F)?\((\w+),\s+(\w+)\) \{\n(.*?)^\}", sources, re.MULTILINE | re.DOTALL)
            bodies = {f"{suite}.{name}": body for suite, name, body in found}
            for pattern in check[1:]:
                self.assertTrue(fnmatch.filter(bodies, pattern), f"{check[0]} has no test {pattern}")
                for name in fnmatch.filter(bodies, pattern):
                    self.assertNotRegex(bodies[name], r"Bug::|GuardRecord|[\d']{17}U", name)

    def test_every_page_names_its_functions(self):
        for stage in (stage for project in PROJECTS for stage in project.stages):
            page = (ROOT / stage.page).read_text()
            for name in stage.functions:
                self.assertRegex(page, rf"[`:]{name.rpartition(':')[2]}`", stage.page)

    def test_every_mistake_can_be_planted(self):
        for mistake in (mistake for mistakes in MISTAKES.values() for mistake in mistakes):
            text = (ROOT / "core/cluster" / mistake.file).read_text()
            self.assertEqual(text.count(mistake.right), 1, f"update tests/projects/mistakes.py: {mistake.name}")
        for file, rows in BROKEN_RULES.items():
            for _, right, _ in rows:
                text = (ROOT / "core/cluster" / file).read_text()
                self.assertEqual(text.count(right), 1, f"update tests/projects/broken_rules.py: {right}")

    def test_a_file_in_a_code_page_is_refused_at_its_line(self):
        with tempfile.TemporaryDirectory() as scratch:
            file = Path(scratch) / "stages.ini"
            file.write_text("[project]\r\n# \u00fc\r\n", "utf-16")
            self.assertEqual(saved_text(file), "[project]\n# \u00fc\n")
            file.write_text("[project]\n# \u00fc\n", "cp1252")
            self.assertRaisesRegex(ProjectError, "stages.ini:2: this is not UTF-8", saved_text, file)


class Failures(unittest.TestCase):
    def test_an_endless_loop_ends_at_its_limit_of_cpu_time(self):
        self.assertIn("within 1 s of CPU time", run_limited(["sh", "-c", "while :; do :; done"], 1)[1])

    def test_no_cluster_is_built_after_a_test_has_hung(self):
        checker = Checker(PROJECTS[0])
        checker.has_looped = True
        checker.build = self.fail
        self.assertIn("hangs", checker.run(Case("fuzz", ["fuzz"])).failure)

    def test_a_trace_has_lines_and_values_and_folds_the_calls_of_earlier_stages(self):
        events = "call 7 0|enter f labs/start 1|value n 2|if 3|enter g labs/start 1|line 2|result  true|leave|taken"
        call = read_calls(events.replace(" ", "\t").replace("|", "\n"))[7]
        rows = [row.strip() for row in rows_of(call, {"g"}, None)]
        self.assertEqual(rows, ["f, labs/start:1", "n = 2", "3  set -euo pipefail   [taken]", "g() -> true"])
        self.assertFalse(call.has_ended)

    def test_a_call_is_about_the_watcher_that_it_serves_and_not_those_in_its_plan(self):
        first, second = "{stream 1, id 0}", "{stream 1, id 1}"
        events = f"call|1|0\nenter|f|labs/start|1\nvalue|plan|{{sends [{{who {first}}}, {{who {second}}}]}}\nvalue|who|{first}"
        call = read_calls(events.replace("|", "\t"))[1]
        self.assertEqual((is_about(call, first), is_about(call, second)), (True, False))

    def test_a_memory_error_is_shown_at_the_students_lines(self):
        report = "==1==ERROR: AddressSanitizer: heap-use-after-free\n #0 g core/base/a.h:9\n #1 f labs/start:3\n\n"
        report += "freed by thread T0 here:\n #0 f labs/start:1\n\npreviously allocated by:\n #0 h labs/start:2\n"
        places = re.findall(r"labs/start:\d|freed", describe_memory_error(report, ["labs/start"]))
        self.assertEqual(places, ["freed", "labs/start:3", "freed", "labs/start:1"])
        self.assertEqual(describe_memory_error("[  FAILED  ] 1 test", ["labs/start"]), "")


class Tutorial(unittest.TestCase):
    def test_every_edit_applies_or_has_been_made(self):
        edits = [(text, file) for kind, text, file in blocks() if kind == "diff"]
        self.assertTrue(edits)
        for diff, file in edits:
            source = (ROOT / file).read_text()
            # The reader of the page runs these tests too.
            if not all(line[1:] in source for line in diff.splitlines() if line[0] == "+"):
                self.assertNotEqual(edited(source, diff), source)


@unittest.skipIf(run("git", "-C", ROOT, "ls-files", "--error-unmatch", "labs/start").returncode != 0, "this is no git checkout")
class WorkingCopy(unittest.TestCase):
    def test_it_is_a_new_repository_that_a_second_start_leaves_alone(self):
        with tempfile.TemporaryDirectory() as scratch:
            folder = Path(scratch) / "my copy"
            self.assertEqual(start("watch", folder).returncode, 0)
            file = folder / "core/base/containers/range_search.cc"
            self.assertIn('Turn turn_at(RangeNode node) {\n  not_written("turn_at", 1);\n}', file.read_text())
            self.assertEqual(run("git", "-C", folder, "rev-list", "--count", "HEAD").stdout, "1\n")
            self.assertIn("has stages 1 to 7", run(folder / "labs/projects/check", "9").stderr)
            self.assertFalse((folder / "labs/09-watcher-groups/key").exists())
            self.check_the_report_of_a_compile_error(folder)
            file.write_text("mine")

            self.assertIn("It is unchanged", start("watch", folder).stdout)
            self.assertIn("exists and is not this project", start("mvcc", folder).stderr)
            self.assertEqual(file.read_text(), "mine")

    def check_the_report_of_a_compile_error(self, folder):
        # This build also keeps the report as it was before the first result.
        script = 'cd "$(dirname "$0")"; cp -n report.xml early.xml; echo "FAILED: a.o"; echo "a.cc:3: error: <why>"; exit 1'
        (folder / "labs/projects/build").write_text(f"#!/bin/sh\n{script}\n")
        done = run(folder / "labs/projects/check", "--all", "--junit", folder / "labs/projects/report.xml")
        self.assertIn("Total: 0 of 100 points", done.stdout)
        names = [case.name for stage in read_project("watch").stages for case in cases_of(stage)]
        for file, reason in (("early.xml", "did not run"), ("report.xml", "a.cc:3: error: <why>")):
            report = ElementTree.parse(folder / "labs/projects" / file).getroot()
            self.assertEqual([case.get("name") for case in report.iter("testcase")], names)
            self.assertEqual((report.get("failures"), report.get("errors")), (str(len(names)), "0"))
            self.assertIn(reason, report.findtext(".//failure"))

    def test_check_restarts_in_the_python_that_was_fetched_if_the_systems_is_too_old(self):
        if run("/usr/bin/env", "/usr/bin/python3", "-c", "import sys; sys.exit(sys.version_info >= (3, 14))").returncode != 0:
            self.skipTest("the system has no older Python")
        with tempfile.TemporaryDirectory() as scratch:
            copy = Path(scratch)
            shutil.copytree(ROOT / "labs/projects", copy / "labs/projects")
            (copy / ".project").write_text("mvcc\n")
            check = ["/usr/bin/python3", copy / "labs/projects/check", "--files"]
            # In a new working copy, the set-up has yet to fetch it.
            (copy / "core/cmake/setup").mkdir(parents=True)
            tools = copy / "build/toolchain/bin"
            fetch = f"mkdir -p {tools}; ln -s {sys.executable} {tools}/python3; PATH={tools}:$PATH"
            (copy / "core/cmake/setup/setup.sh").write_text(f"provide_core_dependencies() {{ {fetch}; }}\n")
            self.assertEqual(run(*check).stdout.split(), read_project("mvcc").files)
            shutil.rmtree(copy / "core")
            self.assertEqual(run(*check).stdout.split(), read_project("mvcc").files)

    def test_wrong_use_says_what_would_be_right(self):
        self.assertIn("the projects are: leases-auth, mvcc, watch", start("raft").stderr)
        self.assertIn("./labs/start --project", run(ROOT / "labs/projects/check").stderr)
        self.assertIn("--project takes a name", run(ROOT / "labs/start", "--project").stderr)


if __name__ == "__main__":
    unittest.main()
