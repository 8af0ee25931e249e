"""Makes a project's working copy: the checkout's files, with one module's function bodies emptied.

usage: working_copy.py NAME [FOLDER]. labs/start --project runs it.
"""

import os
import shlex
import shutil
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path

from project import FOLDER, MARKER, ROOT, Project, ProjectError, read_project

INCLUDE = ["", "// Only the empty functions need this.", '#include "base/not_written.h"']


@dataclass(frozen=True)
class Function:
    name: str
    brace_line: int
    last_line: int


def functions_by_file(project: Project) -> dict[str, list[Function]]:
    """Asks the parser that also places the debugger's probes."""
    found = {}
    with tempfile.TemporaryDirectory() as scratch:
        tool = f"{scratch}/list_functions"
        source = "core/debugger/code_outline/list_functions.cc"
        subprocess.run([os.environ.get("CXX", "g++"), "-std=c++23", "-Icore", source, "-o", tool], cwd=ROOT, check=True)
        for file in project.files:
            listed = subprocess.run([tool, file], input=(ROOT / file).read_bytes(), capture_output=True, check=False)
            if listed.returncode != 0:
                raise ProjectError(f"the brackets of {file} do not match; repair it, or undo your edit with git")
            rows = (line.split() for line in listed.stdout.decode().splitlines())
            found[file] = [Function(name, int(brace), int(last)) for name, brace, last in rows]
    return found


def emptied_files(project: Project, functions: dict[str, list[Function]], solved: int = 0) -> dict[str, str]:
    """Returns the text of each of the project's files in which only the first `solved` stages are written."""
    bodies: dict[str, str] = {}
    for stage in project.stages[solved:]:
        bodies |= {name: f'not_written("{name}", {stage.number});' for name in stage.functions}
        bodies |= {name: f'not_written("{name}", {stage.number});  // optional helper' for name in stage.helpers}
    texts = {}
    for file in project.files:
        lines = (ROOT / file).read_text().splitlines()
        for function in reversed(functions[file]):
            if function.name not in bodies:
                continue
            if function.brace_line == function.last_line:
                raise ProjectError(f"{file}:{function.brace_line}: the body of {function.name} needs lines of its own")
            indent = lines[function.last_line - 1].partition("}")[0]
            lines[function.brace_line : function.last_line - 1] = [f"{indent}  {bodies[function.name]}"]
        last_include = max(i for i, line in enumerate(lines) if line.startswith("#include"))
        lines[last_include + 1 : last_include + 1] = INCLUDE
        texts[file] = "\n".join(lines) + "\n"
    return texts


def checkout_files() -> list[str]:
    """The files that git tracks, and new sources, which a CMakeLists.txt may name."""
    names = []
    for arguments in (["--cached"], ["--others", "--exclude-standard", "*.cc", "*.h"]):
        listed = subprocess.run(["git", "ls-files", "-z", *arguments], cwd=ROOT, capture_output=True, text=True, check=False)
        if listed.returncode != 0:
            raise ProjectError("the projects need a git checkout of Orrery; see docs/start/install.md")
        names += listed.stdout.split("\0")
    return [name for name in names if (ROOT / name).is_file()]


def make_working_copy(project: Project, folder: Path) -> None:
    solutions = tuple(f"labs/{lab}/key/" for lab in project.labs)
    names = [name for name in checkout_files() if not name.startswith(solutions)]
    texts = emptied_files(project, functions_by_file(project))
    for name in names:
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(ROOT / name, folder / name)
    for name, text in texts.items():
        (folder / name).write_text(text)
    shutil.copy(FOLDER / "not_written.h", folder / "core/base")
    # A new history, so that `git diff` shows the student's work and `git log -p` does not show the solution.
    identity = ["-c", "user.name=Orrery", "-c", "user.email=orrery@example.org", "-c", "commit.gpgsign=false"]
    (folder / MARKER).write_text(project.name + "\n")
    for command in (["init", "--quiet"], ["add", "--all"], ["commit", "--quiet", "-m", f"Start the project {project.name}"]):
        # With so many new files, git may go on packing them in the background after this program has ended.
        subprocess.run(["git", *identity, "-c", "gc.auto=0", *command], cwd=folder, check=True)


def main(name: str, place: str = "") -> None:
    project = read_project(name)
    if (ROOT / MARKER).exists():
        raise ProjectError("this is a project's working copy. Run ./labs/projects/check here, and start projects in the checkout")
    folder = Path(place).resolve() if place else ROOT.with_name(f"{ROOT.name}-{name}")
    if (folder / MARKER).is_file() and (folder / MARKER).read_text().strip() == name:
        print(f"Your working copy is in {folder}. It is unchanged.")
    elif folder.exists() and (not folder.is_dir() or any(folder.iterdir())):
        raise ProjectError(f"{folder} exists and is not this project. Name a new folder: labs/start --project {name} FOLDER")
    else:
        make_working_copy(project, folder)
        print(f"Made a working copy in {folder}, with {len(project.stages)} stages to write.")
    print(f"\n  cd {shlex.quote(str(folder))}\n  less labs/projects/{name}/README.md\n  ./labs/projects/check")


if __name__ == "__main__":
    try:
        main(*sys.argv[1:])
    except (ProjectError, OSError, subprocess.CalledProcessError) as error:
        print(f"orrery: {error}", file=sys.stderr)
        sys.exit(2)
