"""Access to the checkout that the linters examine."""

import os
import subprocess
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
HERE = ROOT / "tests/tidy"


class SetupError(Exception):
    """A linter could not run, so nothing is known about the files that it should have checked."""


def git(*arguments: str) -> list[str] | None:
    """Returns the lines that git prints, or None if it fails."""
    command = ["git", "-c", f"safe.directory={ROOT}", "-c", "core.quotePath=false", *arguments]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    return done.stdout.splitlines() if done.returncode == 0 else None


def new_files() -> list[str]:
    """Returns the untracked files in the source folders. Those elsewhere, such as a student's starter code, are the user's."""
    return git("ls-files", "--others", "--exclude-standard", "core", "gui", "tests", "docs") or []


def project_files() -> list[str]:
    """Returns the tracked files and the new ones."""
    names = git("ls-files")
    if names is None:
        raise SetupError(f"{ROOT} is not a git checkout")
    return sorted({name for name in names + new_files() if (ROOT / name).is_file()})


def base_commit(hours: int) -> str:
    """Returns ORRERY_LINT_BASE, or else where this branch left the published one, or else a commit some hours back."""
    if chosen := os.environ.get("ORRERY_LINT_BASE"):
        return chosen
    fork = git("merge-base", "HEAD", "origin/HEAD")
    if fork and fork != git("rev-parse", "HEAD"):
        return fork[0]
    last = int((git("log", "-1", "--format=%ct") or ["0"])[0])
    return (git("rev-list", "-1", f"--before={last - hours * 3600}", "HEAD") or ["before the first"])[0]


def changed_since(commit: str) -> list[str] | None:
    """Returns the C++ and its settings whose content differs from the commit, or None if this clone lacks the commit.

    A move is no change, and neither are the includes and comments that follow it.
    """
    patch = git(
        "diff",
        "--unified=0",
        "--find-renames",
        "-l0",
        "-I",
        '^#include "',
        "-I",
        "^//",
        commit,
        "--",
        "*.cc",
        "*.h",
        "*.clang-tidy",
    )
    if patch is None:
        return None
    return [line.removeprefix("+++ b/") for line in patch if line.startswith("+++ b/")] + new_files()
