"""Checks that the code that calls the operating system compiles for macOS, without warnings. Nothing is linked or run.

usage: macos_syntax.py BUILD [TARGET...]       BUILD: a configured Linux build, for its list of sources

The compiler, libc++ and macOS's headers come from the PyPI package ziglang, which is installed into BUILD/zig.
"""

import json
import os
import re
import shlex
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ZIG = "ziglang==0.14.1"
# The libraries that come before these in core/CMakeLists.txt make no system calls, and compile to WebAssembly.
TARGETS = r"orrery(_(base|platform|node_runner|net\w*|etcd|importer|course|function_grader|confirm|cli\w*))?"
# Only these are taken from the host, so that none of Linux's own headers is found.
PORTABLE_HEADERS = (
    *("CLI", "absl", "editline", "fmt", "google", "grpc", "grpcpp", "nghttp2", "nlohmann", "openssl", "tl"),
    *("archive*.h", "mimalloc*.h", "yaml.h", "zconf.h", "zlib.h"),
)
LIBCXX_SETTINGS = (
    "ABI_VERSION=1",
    "ABI_NAMESPACE=__1",
    "HARDENING_MODE=_LIBCPP_HARDENING_MODE_NONE",
    "PSTL_BACKEND_SERIAL",
    "HAS_NO_VENDOR_AVAILABILITY_ANNOTATIONS",
)


def compiler_in(build: Path) -> list[str]:
    zig = build / "zig/ziglang"
    if not zig.exists():
        pip = [sys.executable, "-m", "pip", "install", "--quiet", "--only-binary", ":all:", "--no-compile"]
        subprocess.run([*pip, "--target", str(zig.parent), ZIG], check=True)
    command = [str(zig / "zig"), "clang", "-x", "c++", "-std=c++23", "-target", "arm64-apple-macos14", "-nostdinc"]
    # core/cmake/targets.cmake passes -fexperimental-library on macOS.
    command += ["-fsyntax-only", "-fexperimental-library", "-ferror-limit=0", "-Wall", "-Werror"]
    command += [f"-D_LIBCPP_{setting}" for setting in LIBCXX_SETTINGS]
    for folder in "libcxx/include", "libcxxabi/include", "include", "libc/include/any-macos-any":
        command += ["-isystem", str(zig / "lib" / folder)]
    return command


def library_flags(build: Path) -> list[str]:
    """Debian keeps OpenSSL's configuration header in a second folder."""
    choice = build / "dependencies"
    prefixes = [build / "env/include"] if choice.exists() and choice.read_text() == "conda\n" else []
    flags = []
    for number, prefix in enumerate(prefixes or [Path("/usr/include"), *Path("/usr/include").glob("*-linux-gnu")]):
        links = build / "macos" / f"include{number}"
        links.mkdir(parents=True, exist_ok=True)
        for header in (one for pattern in PORTABLE_HEADERS for one in prefix.glob(pattern)):
            (links / header.name).unlink(missing_ok=True)
            (links / header.name).symlink_to(header)
        flags += ["-isystem", str(links)]
    return flags


def units_of(build: Path, targets: str) -> list[tuple[str, list[str], str]]:
    """Returns each unit's target, flags and text, with the POSIX sources in place of Linux's."""
    units = []
    for entry in json.loads((build / "compile_commands.json").read_text()):
        target = re.search(rf"CMakeFiles/({targets})\.dir/", entry["command"])
        if not target:
            continue
        flags = [word for word in shlex.split(entry["command"]) if word.startswith(("-I", "-D")) and word != "-DORRERY_LINUX"]
        source = Path(entry["file"])
        text = source.read_text() if source.parent.name == "Unity" else f'#include "{source}"\n'
        units.append((target[1], flags, text.replace("_linux.cc", "_posix.cc")))
    return units


def main() -> int:
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    build = Path(sys.argv[1]).resolve()
    units = units_of(build, "|".join(sys.argv[2:]) or TARGETS)
    if not units:
        sys.exit(f"macos_syntax: {build} builds none of the targets")
    command = compiler_in(build) + library_flags(build)

    def check(unit: tuple[str, list[str], str]) -> bool:
        target, flags, text = unit
        done = subprocess.run([*command, *flags, "-"], input=text, capture_output=True, text=True, check=False)
        print(f"{target}: {done.stderr.count('error: ')} errors\n{done.stderr}", end="", flush=True)
        return done.returncode == 0

    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        return 0 if all(list(pool.map(check, units))) else 1


if __name__ == "__main__":
    sys.exit(main())
