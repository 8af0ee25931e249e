"""orrery classroom: looks whether what it needs is installed, then starts.

The programs and libraries are Debian's own packages.
"""

import shutil
import sys
from importlib.util import find_spec
from pathlib import Path

from command_line import arguments


def missing_packages(has_windows: bool) -> list[str]:
    missing = []
    if has_windows and not shutil.which("Xvnc"):
        missing.append("tigervnc-standalone-server")
    if has_windows and not Path("/usr/share/novnc/core/rfb.js").exists():
        missing.append("novnc")
    if not find_spec("aiohttp"):
        missing.append("python3-aiohttp")
    return missing


given = arguments()
if missing := missing_packages(given.desktop):
    has_choice = given.lacks_web_app and missing != ["python3-aiohttp"]
    problem = (
        "the web app is not built. Run ./labs/page once, and start the class again.\n"
        "To serve remote desktops instead, more packages are needed."
        if has_choice
        else "packages are missing."
    )
    sys.exit(
        f"orrery classroom: {problem} On Debian and Ubuntu this installs them:\n"
        f"  sudo apt-get install --no-install-recommends {' '.join(missing)}"
    )

from start import main

sys.exit(main(given))
