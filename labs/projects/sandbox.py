"""Says what a submission may reach, and wraps its commands in the graders' sandbox (core/tools/platform/sandbox)."""

import os
import re
import subprocess
from dataclasses import dataclass
from pathlib import Path

from project import FOLDER, ROOT, Project, ProjectError

PROGRAM = "orrery-sandbox"
BUILD = ROOT / "build"
SYSTEM_PROGRAMS = ("/usr", "/bin", "/lib", "/lib64", "/opt", "/nix/store")
SYSTEM_FILES = ("/etc/ld.so.cache", "/etc/localtime", "/dev/urandom", "/proc/meminfo", "/sys/fs/cgroup/memory.max")
# The rest of a tool's installation is left out, because that may be a home folder.
INSTALLED = ("bin", "include", "lib", "lib64", "libexec", "share/cmake*", "*-linux-gnu")
TOOLS = "CMAKE_CXX_COMPILER|CMAKE_COMMAND|CMAKE_MAKE_PROGRAM|ORRERY_CCACHE|ORRERY_LLD"


@dataclass(frozen=True)
class Limits:
    cpu_seconds: int
    memory_bytes: int
    file_bytes: int


BUILDING = Limits(cpu_seconds=3600, memory_bytes=16 << 30, file_bytes=2 << 30)


def text_of(file: Path) -> str:
    return file.read_text() if file.is_file() else ""


def tool_folders() -> list[Path]:
    named = [Path(path) for path in re.findall(rf"^(?:{TOOLS}):\w+=(/.*)$", text_of(BUILD / "CMakeCache.txt"), re.MULTILINE)]
    tools = {*named, *(path.resolve() for path in named)}
    prefixes = {tool.parents[1] for tool in tools if tool.parent.name == "bin"}
    return sorted({*tools, *(folder for prefix in prefixes for pattern in INSTALLED for folder in prefix.glob(pattern))})


def sources() -> list[Path]:
    """Leaves out whatever else the teacher keeps in the working copy, such as results and other submissions."""
    command = ["git", "ls-tree", "-z", "--name-only", "HEAD"]
    listed = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    return [ROOT / name for name in listed.stdout.split("\0") if name not in ("", BUILD.name)]


class Sandbox:
    def __init__(self, project: Project) -> None:
        """Does all that cannot be done inside, such as installing libraries. So the submitted files must not be in place yet."""
        built = subprocess.run([FOLDER / "build", PROGRAM, *project.files], stdout=subprocess.PIPE, text=True, check=False)
        if built.returncode != 0:
            raise ProjectError(f"submitted code is not run, because its sandbox cannot be built.\n{built.stdout}".strip())
        readable = [*SYSTEM_FILES, *sources()]
        runnable = [*SYSTEM_PROGRAMS, *tool_folders()]
        self.paths = [
            *(word for path in readable for word in ("--read", str(path))),
            *(word for path in runnable for word in ("--run", str(path))),
        ]
        tried = subprocess.run(self.around_build(["true"]), capture_output=True, text=True, check=False)
        if tried.returncode != 0:
            raise ProjectError(tried.stderr.strip() or f"submitted code is not run, because its sandbox fails. {tried.stdout}")

    def around(self, command: list[str], limits: Limits, writable: Path, programs: list[Path]) -> list[str]:
        numbers = map(str, (limits.cpu_seconds, limits.memory_bytes, limits.file_bytes))
        paths = [*self.paths, *(word for path in programs for word in ("--run", str(path)))]
        return [str(BUILD / "bin" / PROGRAM), *numbers, str(writable), *paths, "--", "env", f"TMPDIR={writable}", *command]

    def around_build(self, command: list[str]) -> list[str]:
        """Only compilers may write the build folder, because the teacher later runs what is there."""
        settings = [
            f"ORRERY_DEPENDENCIES={text_of(BUILD / 'dependencies').strip() or 'system'}",
            f"CMAKE_BUILD_PARALLEL_LEVEL={os.environ.get('CMAKE_BUILD_PARALLEL_LEVEL', '')}",
            "CCACHE_DISABLE=1",
        ]
        return self.around([*settings, *command], BUILDING, BUILD, [BUILD, FOLDER / "build"])

    def around_run(self, command: list[str], lines: str, limits: Limits, writable: Path) -> list[str]:
        """`lines` are the command's input."""
        writable.mkdir(parents=True, exist_ok=True)
        fed = ["sh", "-c", 'printf %s "$0" | "$@"', lines] if lines else []
        return self.around([*fed, *command], limits, writable, [ROOT / command[0], BUILD / "env", BUILD / "toolchain"])
