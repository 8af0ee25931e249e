"""Grades a submission in a working copy of the edition that it was written for.

The modules were written again after the first edition, with other files and signatures. Its projects are not adapted to
today's, but made from the checkout's history.
"""

import io
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
from pathlib import Path

from project import MARKER, ROOT, Project, ProjectError, saved_text

FIRST_EDITION = "6e6c2696"
# Every module's functions had this parameter then, and none has it now.
FIRST_EDITION_SIGN = re.compile(r"\bGuards\s*(const\s*)?&")


def git(folder: Path, *arguments: str) -> subprocess.CompletedProcess[bytes]:
    return subprocess.run(["git", "-C", str(folder), *arguments], capture_output=True, check=False)


def is_of_first_edition(project: Project, folder: Path) -> bool:
    modules = {(folder / file).parent for file in project.files}
    return any(FIRST_EDITION_SIGN.search(saved_text(file)) for module in modules for file in module.glob("*.cc"))


def refuse_earlier_edition(project: Project) -> None:
    if is_of_first_edition(project, ROOT):
        raise ProjectError(
            "this working copy has files of the project's first edition, which do not fit today's headers. "
            "Restore it with git, and check them where they are: labs/projects/check --submission FOLDER"
        )


def working_copy_of_first_edition(project: Project, beside: Path) -> Path:
    copy = beside / "build/editions" / FIRST_EDITION
    if (copy / MARKER).is_file():
        return copy
    checkout = Path(git(beside, "config", "orrery.checkout").stdout.decode().strip())
    archive = git(checkout, "archive", FIRST_EDITION)
    if archive.returncode != 0:
        raise ProjectError(
            f"the submission is of the project's first edition, and {checkout} does not have its commit, {FIRST_EDITION}. "
            "Name a full clone of Orrery with: git config orrery.checkout FOLDER"
        )
    shutil.rmtree(copy, ignore_errors=True)
    with tempfile.TemporaryDirectory() as scratch:
        with tarfile.open(fileobj=io.BytesIO(archive.stdout)) as files:
            files.extractall(scratch)
        git(Path(scratch), "init")
        git(Path(scratch), "add", "--all", "--force")
        command = [sys.executable, "-B", f"{scratch}/labs/projects/working_copy.py", project.name, str(copy)]
        made = subprocess.run(command, capture_output=True, text=True, check=False)
    if made.returncode != 0:
        raise ProjectError(f"cannot make a working copy of the first edition: {made.stderr.strip()}")
    return copy


def grade_submission(project: Project, submission: Path, arguments: list[str]) -> int:
    """Runs the right edition's `check` with the submitted files in place of its own, and returns its status."""
    copy = ROOT
    if is_of_first_edition(project, submission):
        print(f"This submission is of the project's first edition ({FIRST_EDITION}), and is checked in it.", flush=True)
        copy = working_copy_of_first_edition(project, ROOT)
    check = [sys.executable, "-B", str(copy / "labs/projects/check")]
    files = subprocess.run([*check, "--files"], stdout=subprocess.PIPE, text=True, check=False).stdout.split()
    if missing := [file for file in files if not (submission / file).is_file()]:
        raise ProjectError(f"{submission} lacks {', '.join(missing)}; expected a copy of the student's working copy")
    if copy == ROOT and git(copy, "status", "--porcelain", "--", *files).stdout:
        raise ProjectError("this working copy has your own changes. Commit them, or check submissions in another one")
    try:
        for file in files:
            shutil.copyfile(submission / file, copy / file)
        return subprocess.run([*check, *arguments], check=False).returncode
    finally:
        git(copy, "checkout", "HEAD", "--", *files)
