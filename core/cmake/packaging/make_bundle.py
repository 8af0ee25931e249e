"""Turns an installed Orrery into the relocatable tarball and the wheel. core/cmake/packaging/bundle calls it.

usage: make_bundle.py PREFIX CONDA_ENVIRONMENT OUTPUT_FOLDER

Everything that `cmake --install` put into PREFIX is kept, except the C++ library for other projects, the tools' sources,
Pyodide, and the second copies of the web app's core and of the manual's pictures.
The whole web app, with Pyodide, goes into an archive of its own.
"""

import platform
import re
import shutil
import subprocess
import sys
import tarfile
from pathlib import Path

from bundled_libraries import add_libraries
from bundled_licenses import add_licenses
from pack_wheel import pack_wheel

# Catches files that were added by accident. By default, PyPI refuses a wheel above 100 MB.
SIZE_LIMIT = 95_000_000
# What Orrery's headers include, and so a student's function too.
HEADER_FOLDERS = ("fmt", "nlohmann")
# Libraries without a shared object, whose code is in the programs.
HEADER_ONLY = ("include/boost/beast/version.hpp", "include/CLI/CLI.hpp", "include/nlohmann/json.hpp")
DEJAVU = ("DejaVuSans.ttf", "DejaVuSans-Bold.ttf", "DejaVuSansMono.ttf", "DejaVuSansMono-Bold.ttf")
INTER = ("Regular", "Italic", "Medium", "SemiBold", "Bold")
TERMINALS = ("xterm", "xterm-*color", "screen", "screen*256color", "tmux*", "vt100", "vt220", "linux", "dumb")
TERMINALS_OF_EMULATORS = ("alacritty", "foot", "rxvt-unicode*", "st-256color", "konsole*256color")


def remove_cpp_library(prefix: Path) -> None:
    """It repeats the archives in lib/orrery, and its CMake package needs the user's own fmt."""
    for path in [*prefix.glob("lib*/liborrery_cluster.a"), *prefix.glob("lib*/cmake"), prefix / "include"]:
        if path.is_dir():
            shutil.rmtree(path)
        else:
            path.unlink()


def pack_site(prefix: Path, folder: Path) -> None:
    """A web server needs Pyodide, but the bundle's user grades Python programs natively."""
    share = prefix / "share/orrery"
    print(shutil.make_archive(str(folder / "orrery-site"), "zip", share, "site"))
    # The other pages then take the core from orrery.html.
    (share / "site/orrery.wasm.gz").unlink()
    if (share / "site/pyodide").exists():
        shutil.rmtree(share / "site/pyodide")


def remove_repeated_pictures(prefix: Path) -> None:
    """The web app has the manual with all its pictures."""
    share = prefix / "share/orrery"
    for picture in [*share.glob("docs/**/*.png"), *share.glob("docs/**/*.gif")]:
        if (share / "site" / picture.relative_to(share / "docs")).exists():
            picture.unlink()


def remove_tool_sources(prefix: Path) -> None:
    """Grading needs only their headers. The cluster's code stays, for students to read."""
    core = prefix / "share/orrery/core"
    for source in list(core.rglob("*.cc")):
        if not source.is_relative_to(core / "cluster"):
            source.unlink()


def add_grading_files(prefix: Path, environment: Path) -> None:
    build = prefix / "lib/orrery"
    for name in HEADER_FOLDERS:
        shutil.copytree(environment / "include" / name, build / "include" / name)
    (build / "core/toolchain.txt").write_text("headers include\nlibraries ..\n")
    subprocess.run(["strip", "--strip-unneeded", *build.rglob("*.a")], check=True)


def add_fonts(prefix: Path, environment: Path) -> list[Path]:
    """Returns the files that came from the environment."""
    folder = prefix / "share/orrery/fonts"
    folder.mkdir()
    dejavu = [environment / "fonts" / name for name in DEJAVU]
    inter = [next(Path("/usr/share/fonts").rglob(f"Inter-{style}.[ot]tf"), None) for style in INTER]
    for font in [*dejavu, *inter]:
        if font is None:
            sys.exit("make_bundle: the font Inter is missing; install Debian's package fonts-inter")
        shutil.copy(font, folder)
    return dejavu


def add_terminal_descriptions(prefix: Path, environment: Path) -> None:
    source = environment / "share/terminfo"
    for pattern in TERMINALS + TERMINALS_OF_EMULATORS:
        for entry in source.glob(f"*/{pattern}"):
            target = prefix / "share/orrery/terminfo" / entry.relative_to(source)
            target.parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(entry, target)


def pack_tarball(prefix: Path, folder: Path) -> Path:
    """The name has no version, so that a script can download the latest release's. Minimal systems lack xz."""

    def without_owner(entry: tarfile.TarInfo) -> tarfile.TarInfo:
        entry.uid = entry.gid = 0
        entry.uname = entry.gname = ""
        entry.mtime = int(entry.mtime)
        entry.mode &= 0o755
        return entry

    path = folder / f"orrery-linux-{platform.machine()}.tar.gz"
    with tarfile.open(path, "w:gz", compresslevel=9) as archive:
        archive.add(prefix, "orrery", filter=without_owner)
    return path


def version_of(prefix: Path) -> str:
    printed = subprocess.check_output([prefix / "bin/orrery", "--version"], text=True)
    match = re.search(r"\d+\.\d+\.\d+", printed)
    if not match:
        sys.exit(f"make_bundle: orrery --version printed no version: {printed}")
    return match[0]


def main() -> int:
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    prefix, environment, output = (Path(word).resolve() for word in sys.argv[1:])
    remove_cpp_library(prefix)
    pack_site(prefix, output)
    remove_repeated_pictures(prefix)
    remove_tool_sources(prefix)
    add_grading_files(prefix, environment)
    add_terminal_descriptions(prefix, environment)
    copied = add_libraries(prefix, environment) + add_fonts(prefix, environment)
    add_licenses(prefix, environment, copied + [environment / name for name in HEADER_ONLY])
    status = 0
    for path in pack_tarball(prefix, output), pack_wheel(prefix, version_of(prefix), output):
        size = path.stat().st_size
        print(f"{path} ({size / 1e6:.1f} MB)")
        if size > SIZE_LIMIT:
            print(f"make_bundle: {path.name} is larger than {SIZE_LIMIT / 1e6:.0f} MB", file=sys.stderr)
            status = 1
    return status


if __name__ == "__main__":
    sys.exit(main())
