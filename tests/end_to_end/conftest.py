"""Runs the programs that $ORRERY and $ORRERY_GUI name, each test as a new user in an empty folder."""

import os
import subprocess
from pathlib import Path

import pytest


@pytest.fixture
def labs():
    return Path(__file__).resolve().parents[2] / "labs"


def runner(variable, folder):
    environment = {name: value for name, value in os.environ.items() if not name.startswith("XDG_")}
    environment |= {"HOME": str(folder), "QT_QPA_PLATFORM": "offscreen"}

    def run(*arguments, typed="", status=0, with_errors=False):
        command = [os.environ[variable], *map(str, arguments)]
        done = subprocess.run(command, input=typed, capture_output=True, text=True, cwd=folder, env=environment, timeout=600)
        assert done.returncode == status, done.stdout + done.stderr
        return done.stdout + (done.stderr if with_errors else "")

    return run


@pytest.fixture
def orrery(tmp_path):
    return runner("ORRERY", tmp_path)


@pytest.fixture
def console(orrery):
    """Types lines into the console, where a failed `expect` changes the exit status."""
    return lambda *lines, status=0: orrery("console", typed="\n".join(lines) + "\n", status=status, with_errors=True)


@pytest.fixture
def orrery_gui(tmp_path):
    return runner("ORRERY_GUI", tmp_path)
