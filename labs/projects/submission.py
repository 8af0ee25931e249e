"""Checks a student's files in the teacher's working copy."""

import os
import resource
import shutil
import subprocess
import sys
from pathlib import Path

from project import ROOT, Project, ProjectError, edition_in

# What a submission prints goes back to its author, so it inherits only what the build needs.
VARIABLES = (
    "PATH HOME LANG LC_ALL LC_CTYPE TZ TMPDIR LD_LIBRARY_PATH LIBRARY_PATH CPATH "
    "CXX CCACHE_DIR CMAKE_BUILD_PARALLEL_LEVEL ORRERY_DEPENDENCIES"
)
MORE_TASKS = 1024  # processes and threads


def task_limit() -> int:
    """The kernel counts all of the user's tasks, so the limit begins at the number that the system has now."""
    wanted = int(Path("/proc/loadavg").read_text("ascii").split()[3].partition("/")[2]) + MORE_TASKS
    most = resource.getrlimit(resource.RLIMIT_NPROC)[1]
    return wanted if most == resource.RLIM_INFINITY else min(wanted, most)


def run_check(arguments: list[str]) -> int:
    tasks = task_limit()
    return subprocess.run(
        [sys.executable, "-B", str(ROOT / "labs/projects/check"), *arguments],
        env={name: os.environ[name] for name in VARIABLES.split() if name in os.environ},
        preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_NPROC, (tasks, tasks)),
        check=False,
    ).returncode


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
        return run_check(arguments)
    finally:
        git("checkout", "HEAD", "--", *project.files)
