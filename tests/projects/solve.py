#!/usr/bin/env python3
"""Restores each project's solution stage by stage in a working copy, and then plants mistakes: solve.py [NAME...]

A stage must fail before its functions are restored, and pass afterward while all later stages are still empty.
"""

import re
import subprocess
import sys
import tempfile
from pathlib import Path

sys.dont_write_bytecode = True
ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "labs/projects"))
import chosen_python  # noqa: E402, F401
from mistakes import MISTAKES  # noqa: E402
from project import project_names, read_project  # noqa: E402
from working_copy import emptied_files, functions_by_file  # noqa: E402


def write_changed(folder, texts):
    for name, text in texts.items():
        if (folder / name).read_text() != text:
            (folder / name).write_text(text)


def expect(folder, stage, status, clue, what, shown=""):
    done = subprocess.run([folder / "labs/projects/check", str(stage)], stdout=subprocess.PIPE, text=True, check=False)
    holds = done.returncode == status and clue in done.stdout and "does not compile" not in done.stdout
    if holds and shown:
        command, clue = re.search("To look at it: (.*)", done.stdout)[1], shown
        done = subprocess.run(command.split(), cwd=folder, stdout=subprocess.PIPE, text=True, check=False)
        holds = clue in done.stdout
    print(f"{'ok' if holds else 'FAILED'}: {folder.name}, stage {stage} {what}", flush=True)
    if not holds:
        print(f"expected the status {status} and the text {clue!r}:\n{done.stdout}", flush=True)
    return holds


def solve(project, folder):
    subprocess.run([ROOT / "labs/start", "--project", project.name, folder], stdout=subprocess.DEVNULL, check=True)
    functions = functions_by_file(project)
    verdicts = []
    for stage in project.stages:
        verdicts.append(expect(folder, stage.number, 1, "Still to write:", "fails while it is empty"))
        texts = emptied_files(project, functions, solved=stage.number)
        write_changed(folder, texts)
        verdicts.append(expect(folder, stage.number, 0, "checks pass", "passes without the later stages"))
        for mistake in MISTAKES[project.name]:
            if mistake.stage == stage.number:
                file = f"core/cluster/{mistake.file}"
                write_changed(folder, {file: texts[file].replace(mistake.right, mistake.wrong)})
                shown = f"{mistake.function}, core/" if mistake.function else mistake.shown
                verdicts.append(expect(folder, stage.number, 1, mistake.clue, f"notices that {mistake.name}", shown))
                write_changed(folder, texts)
    return all(verdicts)


def main():
    verdicts = []
    for name in sys.argv[1:] or project_names():
        with tempfile.TemporaryDirectory() as scratch:
            verdicts.append(solve(read_project(name), Path(scratch) / name))
    return 0 if all(verdicts) else 1


if __name__ == "__main__":
    sys.exit(main())
