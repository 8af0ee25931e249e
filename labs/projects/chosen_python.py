"""Restarts the running program in the Python that labs/start chose, if the system's is too old for it.

Import this before anything else. It must itself run in any Python 3.
"""

import os
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
NEEDED = (3, 14)
RESTARTED = "ORRERY_PYTHON_CHOSEN"
# A new working copy has fetched nothing yet. Its first build would run the same set-up.
SET_UP = 'set -eu; source "$0/core/cmake/setup/setup.sh"; provide_core_dependencies >&2; exec python3 "$@"'


def restart() -> None:
    if os.environ.get(RESTARTED):
        sys.exit(f"orrery: {sys.executable} is too old. To fetch a newer one, delete {ROOT / 'build'} and run this again")
    os.environ[RESTARTED] = "1"
    arguments = ["-B", *sys.argv]
    for python in (ROOT / "build/env/bin/python3", ROOT / "build/toolchain/bin/python3"):
        if python.exists():
            os.execv(python, [str(python), *arguments])
    os.execvp("bash", ["bash", "-c", SET_UP, str(ROOT), *arguments])


if sys.version_info < NEEDED:
    restart()
os.environ.pop(RESTARTED, None)
