"""Copies the shared libraries and Qt plugins of Orrery's programs from a conda environment into the bundle."""

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

from icu_data import shrink_icu_data

GLIBC = (2, 28)
PART_OF_GLIBC = re.compile(r"lib(c|m|dl|rt|pthread|resolv|util)\.so")
# Wayland desktops run the X11 plugin through XWayland.
PLUGINS = (
    "platforms/libqxcb.so",
    "platforms/libqoffscreen.so",
    "platforminputcontexts/libcomposeplatforminputcontextplugin.so",
    "imageformats/libqsvg.so",
)


def libraries_of(file: Path, environment: Path) -> dict[str, Path]:
    listing = subprocess.check_output(["ldd", file], env=os.environ | {"LD_LIBRARY_PATH": str(environment / "lib")}, text=True)
    found = {}
    for name, place in re.findall(r"^\t(lib\S+) => (.*?)(?: \(0x\w+\))?$", listing, re.MULTILINE):
        if PART_OF_GLIBC.match(name):
            continue
        if not Path(place).resolve().is_relative_to(environment):
            sys.exit(f"make_bundle: {file.name} needs {name} ({place}), which environment.yml does not provide")
        found[name] = Path(place).resolve()
    return found


def point_to_system(file: Path, environment: Path) -> None:
    """Conda writes the environment's path into libraries, which would then read settings from that path on every computer."""
    own = bytes(environment)

    def replace(match: re.Match[bytes]) -> bytes:
        path = match[0].replace(own + b"/etc", b"/etc").replace(own + b"/var", b"/var")
        return path.replace(own + b"/ssl", b"/etc/ssl").replace(own, b"/usr").ljust(len(match[0]), b"\0")

    file.write_bytes(re.sub(re.escape(own) + rb"[^\0]*", replace, file.read_bytes()))


def check_glibc(file: Path) -> None:
    needs = subprocess.check_output(["readelf", "--version-info", "--wide", file], text=True)
    newest = max(((int(a), int(b)) for a, b in re.findall(r"Name: GLIBC_(\d+)\.(\d+)", needs)), default=GLIBC)
    if newest > GLIBC:
        sys.exit(f"make_bundle: {file.name} needs glibc {newest[0]}.{newest[1]}")


def add_libraries(prefix: Path, environment: Path) -> list[Path]:
    """Returns the files of the environment that were copied."""
    programs = sorted((prefix / "bin").iterdir())
    sources = {prefix / "lib/qt6/plugins" / name: environment / "lib/qt6/plugins" / name for name in PLUGINS}
    for file in [*programs, *sources.values()]:
        sources |= {prefix / "lib" / name: path for name, path in libraries_of(file, environment).items()}
    for target, source in sources.items():
        target.parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(source, target)
        if target.name.startswith("libicudata."):
            shrink_icu_data(target)
    for file in [*programs, *sources]:
        subprocess.run(["strip", "--strip-unneeded", file], check=True)
        # Unlike a RUNPATH, an RPATH comes before the LD_LIBRARY_PATH that many university machines set.
        to_libraries = os.path.relpath(prefix / "lib", file.parent)
        subprocess.run(["patchelf", "--force-rpath", "--set-rpath", f"$ORIGIN/{to_libraries}", file], check=True)
        check_glibc(file)
    for file in sources:
        point_to_system(file, environment)
    (prefix / "bin/qt.conf").write_text("[Paths]\nPrefix=..\nPlugins=lib/qt6/plugins\n")
    return list(sources.values())
