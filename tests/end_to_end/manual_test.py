"""Types the manual's sessions into the real program, and compares what it prints with the page.

A session is a `console` block. A line that begins with `$ ` is a shell command, and one with `> ` goes to the console,
which stays open from block to block until the next shell command. `$ cat FILE` first writes the file if it is missing.
In the output, `...` stands for any text. Step numbers, times and line numbers move whenever the code does, so
ORRERY_REWRITE=1 renews them in the page. Then read the text around them, which may quote them.
"""

import itertools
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
SLOW_MACHINE = re.compile(r"^(orrery: this build is not optimized|(Trying faults|Shrinking), .* so far).*\n", re.MULTILINE)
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
    start: int  # of its output, in the page
    output: list[str] = field(default_factory=list)


def commands_of(page):
    commands = []
    for block in BLOCK.finditer(page):
        end = block.start(1)
        for line in block[1].splitlines():
            end += len(line) + 1
            # `source` marks its current line with "> 250 |".
            if re.match(r"[$>] \D", line):
                commands.append(Command(line[0], line[2:], end))
            else:
                commands[-1].output.append(line)
    return commands


def renewed(expected, printed):
    """Returns the expected text with the printed positions in it, or None if they differ in anything else."""
    count = itertools.count()
    numbered = " ".join(MOVABLE.sub(lambda _: f"\0{next(count)}\0", printed).split())
    parts = " ".join(MOVABLE.sub("\0", expected).split()).split("...")
    match = re.fullmatch(".*?".join(re.escape(part.strip()).replace("\0", "\0(\\d+)\0") for part in parts), numbered)
    if match is None:
        return None
    positions = [position[0] for position in MOVABLE.finditer(printed)]
    matched = (positions[int(index)] for index in match.groups())
    return MOVABLE.sub(lambda old: new if (new := next(matched)).split() != old[0].split() else old[0], expected)


def matches(expected, printed):
    return renewed(expected, printed) == expected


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
    text, differences = page.read_text("utf-8"), []
    for command, printed in reversed(list(play(commands_of(text), tmp_path))):
        expected = "\n".join(command.output)
        if "ORRERY_REWRITE" in os.environ and (new := renewed(expected, printed)) not in (None, expected):
            assert text[command.start :].startswith(expected)
            text = text[: command.start] + new + text[command.start + len(expected) :]
            page.write_text(text, "utf-8")
        elif not matches(expected, printed):
            differences.insert(0, f"{command.prompt} {command.text}\n{printed}")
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


def test_only_elided_text_may_differ_and_only_positions_are_renewed():
    assert matches("   201 1.066194s  crash n3\n...", "   201 1.066194s  crash n3\n   - connection reset\n")
    assert not matches("step 201\n...", "step 202\nstep 201\n")
    assert renewed("step 201\n...\nlog.cc:7", "step 202\nstep 9\nlog.cc:8\n") == "step 202\n...\nlog.cc:8"
    assert renewed("step 201 of n1", "step 202 of n2") is None
    assert not matches("   201 1.066194s  crash n3\n...", "   201 1.066194s  crash n2\n")
    assert not matches("revision 2", "revision 3\n")
    assert not matches("OK", "OK\nError: context deadline exceeded\n")
    assert not matches("", "OK\n")
