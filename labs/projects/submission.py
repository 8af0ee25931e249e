"""Puts a student's files into the teacher's working copy while they are checked."""

import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from project import ROOT, Project, ProjectError, edition_in
from sandbox import BUILD, Sandbox
from stage_checks import CLUSTER, Checker


def git(*arguments: str) -> bytes:
    return subprocess.run(["git", "-C", str(ROOT), *arguments], capture_output=True, check=False).stdout


def check_usable(project: Project, submission: Path) -> None:
    manifest = submission / "labs/projects" / project.name / "stages.ini"
    if manifest.is_file() and edition_in(manifest) != project.edition:
        raise ProjectError(
            f"{submission} was begun in another edition of the project, whose tests differ. "
            "Check it in a working copy that you make from the student's release of Orrery"
        )
    if missing := [file for file in project.files if not (submission / file).is_file()]:
        raise ProjectError(f"{submission} lacks {', '.join(missing)}; expected a copy of the student's working copy")
    # An archive can hold a link to one of the teacher's files, which the compiler's messages would then quote.
    if links := [file for file in project.files if not (submission / file).resolve().is_relative_to(submission.resolve())]:
        raise ProjectError(f"in {submission}, {', '.join(links)} links to a file outside; expected the student's own file")
    if git("status", "--porcelain", "--", *project.files):
        raise ProjectError("this working copy has your own changes. Commit them, or check submissions in another one")


@contextmanager
def submitted(project: Project, submission: Path) -> Iterator[Checker]:
    """Yields a checker that builds and runs only in the sandbox. Afterward, no program holds the submitted code."""
    check_usable(project, submission)
    checker = Checker(project, Sandbox(project))
    try:
        for file in project.files:
            shutil.copyfile(submission / file, ROOT / file)
        yield checker
    finally:
        git("checkout", "HEAD", "--", *project.files)
        for program in (BUILD / "bin/orrery", BUILD / "bin" / CLUSTER, *BUILD.glob("module/bin/*")):
            program.unlink(missing_ok=True)
