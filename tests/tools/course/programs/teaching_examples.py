"""Runs the examples in docs/teaching as a teacher would type them, in a scratch folder.

usage: teaching_examples.py ORRERY [Quick | Slow]

An example is a fenced block, or an `orrery` command in the text. teaching_test.cc plays the solutions in the labs' pages.
"""

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[4]
PAGES = ROOT / "docs/teaching"
ORRERY = Path(sys.argv.pop(1)).resolve()
FENCE = re.compile(r"^```(\w*)\n(.*?)^```$", re.DOTALL | re.MULTILINE)
# The text uses these as names. They lack arguments or run until stopped, so only their spelling is checked.
NAMES = {
    "orrery grade",
    "orrery grade --class",
    "orrery lab --hand-in",
    "orrery lab starter",
    "orrery fuzz",
    "orrery classroom",
    "orrery classroom --graded",
}

def blocks(page, kind):
    found = FENCE.findall((PAGES / page).read_text("utf-8"))
    return [body for one, body in found if one == kind]

def inline(program):
    texts = [FENCE.sub("", one.read_text("utf-8")) for one in PAGES.rglob("*.md")]
    return sorted(set(re.findall(rf"`({program} [^`]+)`", "".join(texts))))

class Examples(unittest.TestCase):
    def setUp(self):
        self.folder = Path(tempfile.mkdtemp(prefix="orrery-teaching-"))
        self.addCleanup(shutil.rmtree, self.folder)
        (self.folder / "build").mkdir()
        (self.folder / "build/bin").symlink_to(ORRERY.parent)

    def shell(self, script, status=0, typed=""):
        done = subprocess.run(
            ["sh", "-c", script],
            cwd=self.folder,
            env={
                **os.environ,
                "PATH": f"{ORRERY.parent}:{os.environ['PATH']}",
                "XDG_DATA_HOME": str(self.folder / "data"),
                "XDG_CONFIG_HOME": str(self.folder / "config"),
                "QT_QPA_PLATFORM": "offscreen",
            },
            input=typed,
            capture_output=True,
            text=True,
            check=False,
        )
        self.assertEqual(done.returncode, status, f"{script}\n{done.stdout}{done.stderr}")
        return done.stdout

    def write(self, name, text):
        (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
        (self.folder / name).write_text(text, "utf-8")

    def read(self, name):
        return (self.folder / name).read_text("utf-8")

class Quick(Examples):
    def test_no_page_has_a_block_that_the_tests_do_not_know(self):
        known = {"grading.md": {"sh", "csv"}, "own-lab.md": {"sh", "text"}, "own-raft.md": {"sh", ""}}
        known |= {"lab-commands.md": {"text"}, "projects.md": {"sh"}}
        for page in PAGES.rglob("*.md"):
            kinds = [kind for kind, _ in FENCE.findall(page.read_text("utf-8"))]
            if page.parent.name == "labs":
                self.assertIn(kinds, ([], ["orrery"]), page)
            else:
                self.assertEqual(set(kinds), known.get(page.name, set()), page)

    def test_a_roster_that_credits_a_group(self):
        (roster,) = blocks("grading.md", "csv")
        self.write("roster.csv", roster)
        submission = Path("class/Group A_7_assignsubmission_file/a.record")
        (self.folder / submission.parent).mkdir(parents=True)
        self.write(submission, "# Lab: first-watch\n\n# Part 1\nput hello world1\n")
        self.shell("orrery grade 1 --class class --roster roster.csv --moodle out.csv")
        self.assertEqual(re.findall(r"Participant \d+", self.read("out.csv")), ["Participant 12", "Participant 13"])

    def test_grading_a_project(self):
        # It builds Orrery, so only its spelling is checked here. tests/projects/solve.py runs the stages.
        (commands,) = blocks("projects.md", "sh")
        self.shell("sh -n", typed=commands)
        usage = "".join((ROOT / "labs" / name).read_text("utf-8") for name in ("start", "projects/check"))
        for flag in re.findall(r" (--[a-z]+)", commands):
            self.assertIn(flag, usage)

    def test_commands_in_the_text(self):
        for command in inline("orrery"):
            if command in NAMES:
                name, _, flag = command.partition(" --")
                if name == "orrery classroom":  # its --help needs the server's packages
                    usage = (ROOT / "gui/classroom/start.py").read_text("utf-8")
                else:
                    usage = self.shell(f"{name} --help")
                self.assertIn(f"--{flag}", usage)
            else:
                self.shell(command)

    def test_writing_a_lab(self):
        (commands,) = blocks("own-lab.md", "sh")
        for line in commands.splitlines():
            self.shell(line)
        (part,) = blocks("own-lab.md", "text")
        (script,) = self.folder.glob("labs/*/scenario.crank")
        self.write(script, self.read(script).partition("# Part 2")[0] + part)
        self.assertIn("all passed", self.shell("orrery lab check two-tills"))

    def test_goals_about_the_store_and_about_a_client(self):
        goals = [one for one in inline("goal") if "till" in one]
        self.assertTrue(goals)
        for goal in goals:
            for value, status in ((49, 0), (50, 1)):
                setup = f"cluster 1\nsettle\ntask Sell.\nput till {value}\nas c2: get till"
                self.write("goal.crank", f"{setup}\n{goal}\n")
                self.shell("orrery play goal.crank", status)

    def test_a_start_file_is_the_one_that_hand_outs_py_runs(self):
        start = ROOT / "labs/21-it-answers/hand-out/go/start"
        self.assertEqual(blocks("own-raft.md", ""), [start.read_text("utf-8")])

class Slow(Examples):
    def test_grading(self):
        grading, gradebook, _, _ = blocks("grading.md", "sh")
        work = "answer 1\nput hello world1\nsettle\n"
        self.shell("orrery lab 1 --record anna.record", typed=work)
        # Piped input goes into the student's own record only if it is named.
        own = "--student anna@example.org --record data/orrery/course.json"
        (self.folder / "data/orrery").mkdir(parents=True, exist_ok=True)
        for lab in (1, 3):
            self.shell(f"orrery lab {lab} {own}", typed=work)
        self.write("submissions/anna.json", self.read("data/orrery/course.json"))
        submissions = self.folder / "submissions"
        shutil.make_archive(str(submissions), "zip", submissions)
        for line in (grading + gradebook).splitlines():
            # For one record, status 1 means that points were lost.
            self.assertRegex(self.shell(line, 0 if "--class" in line else 1), r"\d of \d")
            for file in re.findall(r"\w+\.(?:html|csv)", line):
                self.assertIn("anna", self.read(file))

    def test_gradescope(self):
        """The container's folders move into the scratch folder, and the line that installs packages is left out."""
        _, _, *scripts = blocks("grading.md", "sh")
        self.shell(
            "mkdir -p opt orrery autograder/source autograder/results && cp -P build/bin orrery/ && "
            "tar -czf autograder/source/orrery-linux-x86_64.tar.gz orrery && "
            "orrery lab starter 21 autograder/submission --for python"
        )
        for script in scripts:
            local = re.sub(r"(?<=\s)/(opt|autograder)\b", r"./\1", script)
            self.shell(re.sub(r"(?m)^apt-get .*", "", local))
        self.assertEqual(json.loads(self.read("autograder/results/results.json"))["score"], 5)

    def test_raft_labs(self):
        starter, grading, mistake, fuzzing = blocks("own-raft.md", "sh")
        (self.folder / "labs").symlink_to(ROOT / "labs")
        self.shell(starter)
        self.shell("cp mine/node.py . && cp -r mine anna")
        for line in grading.splitlines():
            self.assertIn("5 of 15", self.shell(line, 1))
        self.assertRegex(self.shell(mistake, 1), r"\b[1-9] of 10")
        self.shell(fuzzing, 1)
        self.assertTrue(list((self.folder / "found").iterdir()))

    @unittest.skipUnless(ORRERY.with_name("orrery-gui").exists(), "needs the debugger")
    def test_rendering_a_panel(self):
        (command,) = inline("orrery-gui")
        self.shell(command)
        self.assertTrue((self.folder / "a.png").read_bytes().startswith(b"\x89PNG"))

unittest.main()
