"""Packs the bundle as a Python wheel, whose two commands start Orrery's programs."""

import base64
import hashlib
import platform
import zipfile
from pathlib import Path

# The name "orrery" on PyPI belongs to an unrelated project.
NAME = "orrery_etcd"

LAUNCHER = '''\
"""Starts Orrery's native programs."""

import os
import signal
import sys


def _start(name):
    # Qt finds its plugins through argv[0], so that must be the program's full path.
    program = os.path.join(os.path.dirname(os.path.abspath(__file__)), "bin", name)
    os.environ.setdefault("ORRERY_PYTHON", sys.executable)
    # Python ignores these signals, and the program would inherit that.
    for ignored in signal.SIGPIPE, signal.SIGXFSZ:
        signal.signal(ignored, signal.SIG_DFL)
    os.execv(program, [program, *sys.argv[1:]])


def orrery():
    _start("orrery")


def orrery_gui():
    _start("orrery-gui")
'''

METADATA = """\
Metadata-Version: 2.1
Name: {name}
Version: {version}
Summary: Educational etcd v3 with a deterministic simulator and a visual debugger
License: Apache-2.0; the bundled libraries' licenses are in share/doc/orrery/licenses
Requires-Python: >=3.6
Provides-Extra: classroom
Requires-Dist: aiohttp; extra == "classroom"
"""


def pack_wheel(prefix: Path, version: str, folder: Path) -> Path:
    tag = f"py3-none-manylinux_2_28_{platform.machine()}"
    info = f"{NAME}-{version}.dist-info"
    path = folder / f"{NAME}-{version}-{tag}.whl"
    record = []
    with zipfile.ZipFile(path, "w") as wheel:

        def add(name: str, data: bytes, mode: int = 0o100644) -> None:
            entry = zipfile.ZipInfo(name)
            entry.external_attr = mode << 16
            wheel.writestr(entry, data, zipfile.ZIP_DEFLATED, compresslevel=9)
            digest = base64.urlsafe_b64encode(hashlib.sha256(data).digest()).decode().rstrip("=")
            record.append(f'"{name}",sha256={digest},{len(data)}\n')

        for file in sorted(prefix.rglob("*")):
            if file.is_file():
                add(f"{NAME}/{file.relative_to(prefix)}", file.read_bytes(), file.stat().st_mode & 0o100755)
        add(f"{NAME}/__init__.py", LAUNCHER.encode())
        add(f"{info}/METADATA", METADATA.format(name=NAME.replace("_", "-"), version=version).encode())
        add(f"{info}/WHEEL", f"Wheel-Version: 1.0\nGenerator: orrery\nRoot-Is-Purelib: false\nTag: {tag}\n".encode())
        add(f"{info}/entry_points.txt", f"[console_scripts]\norrery = {NAME}:orrery\norrery-gui = {NAME}:orrery_gui\n".encode())
        add(f"{info}/RECORD", "".join([*record, f"{info}/RECORD,,\n"]).encode())
    return path
