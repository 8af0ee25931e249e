"""Checks a student's files in the teacher's working copy."""

import shutil
import subprocess
import sys
from pathlib import Path

from project import ROOT, Project, ProjectError, edition_in


def git(*arguments: str) -> bytes:
    return subprocess.run(["git", "-C", str(ROOT), *arguments], capture_output=True, check=False).stdout


def grade_submission(project: Project, submission: Path, arguments: list[str]) -> int:
    """Runs `check` with the submitted files in place of this copy's own, and returns its status."""
    manifest = submission / "labs/projects" / project.name / "stages.ini"
    if manifest.is_file() and edition_in(manifest) != project.edition:
        raise ProjectError(
            f"{submission} was begun in another edition of the project, whose tests differ. "
            "Check it in a working copy that you make from the student's release of Orrery"
        )
    if missing := [file for file in project.files if not (submission / file).is_file()]:
        raise ProjectError(f"{submission} lacks {', '.join(missing)}; expected a copy of the student's working copy")
    if git("status", "--porcelain", "--", *project.files):
        raise ProjectError("this working copy has your own changes. Commit them, or check submissions in another one")
    try:
        for file in project.files:
            shutil.copyfile(submission / file, ROOT / file)
        return subprocess.run([sys.executable, "-B", str(ROOT / "labs/projects/check"), *arguments], check=False).returncode
    finally:
        git("checkout", "HEAD", "--", *project.files)
