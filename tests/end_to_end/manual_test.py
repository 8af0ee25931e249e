"""Types the manual's sessions into the real program, and compares what it prints with the page.

A session is a `console` block. A line that begins with `$ ` is a shell command, and one with `> ` goes to the console,
which stays open from block to block until the next shell command. `$ cat FILE` first writes the file if it is missing.
In the output, `...` stands for any text. Step numbers, times and line numbers may have moved, as in `orrery play`.
"""

import os
import re
import subprocess
from dataclasses import dataclass, field
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
BLOCK = re.compile(r"^```console\n(.*?)^```$", re.MULTILINE | re.DOTALL)
CANDIDATES = [ROOT / "README.md", *sorted(ROOT.glob("docs/start/*.md")), *sorted(ROOT.glob("docs/guides/*.md"))]
PAGES = [page for page in CANDIDATES if BLOCK.search(page.read_text("utf-8"))]
BOOK_SCRIPTS = sorted(ROOT.glob("docs/examples/book/*.crank"))
SEPARATOR = "@@next@@"
SLOW_MACHINE = re.compile(r"^(orrery: this build is not optimized|Trying faults, .* so far).*\n", re.MULTILINE)
POSITIONS = [
    r"\b[Ss]tep \d+( of \d+)?|\d+ steps",
    r"(\d+ +)?\d+\.\d{6}s",  # a time, and the step before it
    r"(?<=\.cc:)\d+|^>? +\d+ (\||  (?=\w))",  # a line number, after a file or before a line of code
    r"^ +\d+(-\d*)? +[\d.]+ [mu]?s \|.*\|",  # the steps, duration and bar of a span in a trace
]
MOVABLE = re.compile("|".join(POSITIONS), re.MULTILINE)


@dataclass
class Command:
    prompt: str
    text: str
    output: list[str] = field(default_factory=list)


def commands_of(page):
    commands = []
    for block in BLOCK.findall(page):
        for line in block.splitlines():
            # `source` marks its current line with "> 250 |".
            if re.match(r"[$>] \D", line):
                commands.append(Command(line[0], line[2:]))
            else:
                commands[-1].output.append(line)
    return commands


def comparable(text):
    return " ".join(MOVABLE.sub("#", text).split())


def matches(expected, printed):
    parts = (re.escape(part.strip()) for part in comparable(expected).split("..."))
    return re.fullmatch(".*".join(parts), comparable(printed)) is not None


def run_shell(command, folder, typed=""):
    environment = {name: value for name, value in os.environ.items() if not name.startswith("XDG_")}
    programs = Path(os.environ["ORRERY"]).resolve().parent
    environment |= {"HOME": str(folder), "PATH": f"{programs}{os.pathsep}{os.environ['PATH']}"}
    done = subprocess.run(
        ["bash", "-c", command], input=typed, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, cwd=folder,
        env=environment, timeout=600,
    )
    return SLOW_MACHINE.sub("", done.stdout)


def play(commands, folder):
    """Yields each command with what it printed."""
    while commands:
        opener = commands.pop(0) if commands[0].prompt == "$" else None
        if opener and not re.fullmatch(r"orrery console[^|<]*", opener.text):
            if (file := re.fullmatch(r"cat ([\w.-]+)", opener.text)) and not (folder / file[1]).exists():
                (folder / file[1]).write_text("\n".join(opener.output) + "\n")
            yield opener, run_shell(opener.text, folder)
            continue
        typed = []
        while commands and commands[0].prompt == ">":
            typed.append(commands.pop(0))
        lines = "".join(f"echo {SEPARATOR}\n{command.text}\n" for command in typed)
        greeting, *outputs = run_shell(opener.text if opener else "orrery console", folder, lines).split(SEPARATOR + "\n")
        if opener:
            yield opener, greeting
        yield from zip(typed, outputs, strict=True)


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.name)
def test_each_session_prints_what_the_page_shows(page, tmp_path):
    (tmp_path / "labs").symlink_to(ROOT / "labs")
    (tmp_path / "docs").symlink_to(ROOT / "docs")
    differences = [
        f"{command.prompt} {command.text}\n{printed}"
        for command, printed in play(commands_of(page.read_text("utf-8")), tmp_path)
        if not matches("\n".join(command.output), printed)
    ]
    if differences:
        pytest.fail(f"{page.name} shows other output for these commands:\n" + "\n".join(differences), pytrace=False)


@pytest.mark.parametrize("script", BOOK_SCRIPTS, ids=lambda script: script.name)
def test_each_script_of_the_book_shows_its_claim(script, tmp_path):
    assert re.search(r"^expect ", script.read_text("utf-8"), re.MULTILINE)
    command = [Path(os.environ["ORRERY"]).resolve(), "play", "--strict", script]
    done = subprocess.run(command, capture_output=True, text=True, cwd=tmp_path, timeout=600)
    assert done.returncode == 0, done.stdout + done.stderr


def test_the_book_links_to_each_of_its_scripts():
    book = "".join(chapter.read_text("utf-8") for chapter in ROOT.glob("docs/book/*.md"))
    assert set(re.findall(r"\]\(\.\./examples/book/([^)]+)\)", book)) == {script.name for script in BOOK_SCRIPTS} != set()


def test_the_readme_quotes_the_source_as_it_is():
    (quoted,) = re.findall(r"^```cpp\n(.*?)^```$", (ROOT / "README.md").read_text("utf-8"), re.MULTILINE | re.DOTALL)
    assert quoted in (ROOT / "core/cluster/raft/replication.cc").read_text("utf-8")


def test_only_positions_and_elided_text_may_differ():
    assert matches("   201 1.066194s  crash n3\n...", "  1202 2.000000s  crash n3\n   - connection reset\n")
    assert not matches("   201 1.066194s  crash n3\n...", "   201 1.066194s  crash n2\n")
    assert not matches("revision 2", "revision 3\n")
    assert not matches("OK", "OK\nError: context deadline exceeded\n")
    assert not matches("", "OK\n")
