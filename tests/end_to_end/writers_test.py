"""No command loses a file, and none exits with 0 unless its output was written.

The writers are not listed. Every argument that can name a path is taken from the programs' own help, and counts as a
writer if a file appears when it names a new one.
"""

import os
import re
import resource
import shlex
import shutil
import signal
import subprocess
from dataclasses import dataclass
from pathlib import Path

import pytest

OTHER = b"Something else, of which this is the only copy.\n"
SILENT_NODE = "/bin/sh -c 'while read -r a; do echo []; done'"
LOCAL = "http://127.0.0.1:0"
LAB_INPUT = "answer 1\nput hello world\nquit\n"

# For each subcommand, command lines that work on the files of `inputs`, with what is typed into them.
STARTS = {
    "play": ["s.crank --quiet"],
    "ask": ["1"],
    "console": ["s.crank"],
    "lab": [("1", LAB_INPUT), ("1 --record class/anna.json", "quit\n")],
    "lab check": [],  # it takes a minute, and has no path besides the lab
    "lab new": ["two-tills"],
    "lab starter": ["1 starter"],
    "grade": ["1 --class class", "1 class/anna.json"],
    "classroom": [],  # tests/classroom has its folder
    "replay": ["s.orrery"],
    "rerun": ["node.orrery --trust"],
    "debug": ["node.orrery --trust --events events.jsonl"],
    "share": ["s.orrery --text"],
    "export": ["s.orrery steps"],
    "join": ["member.orrery --to all.orrery"],
    "raft-script": ["raft.txt"],
    "sweep": ["s.crank --every 50"],
    "fuzz": ["--bug auth_ops_skip_ci_save --seeds 1..5 --workers 1"],
    "bugs": ["19179"],
    "rules": ["commit_own_term"],
    "check-history": ["s.orrery"],
    "mirror-script": [],  # it only reads, from a live cluster
    "confirm": ["s.crank --etcd /bin/false --runs 1"],
    "symptoms": ["--seen differ --json"],
    "open": ["member.etcd"],
    "dump-logs": ["member.etcd"],
    "dump-db": ["member.etcd"],
    "diff-db": ["member.etcd member.etcd"],
    "check-db": ["member.etcd"],
    "snapshot": [],
    "snapshot save": ["member.etcd saved.db"],
    "snapshot status": ["backup.db"],
    "snapshot restore": ["backup.db --data-dir restored.etcd"],
    "monitor": [],  # the same
    "serve": [("--members 1 --listen-client-port 0 --console", "quit\n")],
    "etcd": [(f"--console --listen-client-urls {LOCAL} --advertise-client-urls {LOCAL} --listen-peer-urls {LOCAL}", "quit\n")],
}


@dataclass(frozen=True)
class Call:
    """A command in which PLACE stands for a path. One without PLACE can still write files that it names itself."""

    variable: str
    words: tuple[str, ...]
    typed: str = ""
    ending: str = ""

    def __str__(self):
        return f"{' '.join(self.words)} {self.typed.splitlines()[-1] if 'PLACE' in self.typed else ''}{self.ending}"

    def run(self, folder, place, is_disk_full=False):
        def fill_disk():
            signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
            resource.setrlimit(resource.RLIMIT_FSIZE, (60, 60))

        home = folder.with_name("home")
        environment = {name: value for name, value in os.environ.items() if not name.startswith(("XDG_", "ETCD_"))}
        return subprocess.run(
            [os.environ[self.variable], *(word.replace("PLACE", place) for word in self.words)],
            input=self.typed.replace("PLACE", place),
            capture_output=True,
            text=True,
            errors="replace",
            cwd=folder,
            env=environment | {"HOME": str(home), "XDG_CACHE_HOME": str(folder.parent / "cache"), "QT_QPA_PLATFORM": "offscreen"},
            preexec_fn=fill_disk if is_disk_full else None,
            timeout=120,
            check=False,
        )


def help_of(*words, variable="ORRERY", typed=None):
    command = [os.environ[variable], *words, *([] if typed else ["--help"])]
    return subprocess.run(command, input=typed or "", capture_output=True, text=True, check=False).stdout


def subcommands(*above):
    for section in re.findall(r"^[\w ]*[cC]ommands:\n((?:  .*\n)+)", help_of(*above), re.MULTILINE):
        for name in re.findall(r"^  ([\w-]+)", section, re.MULTILINE):
            yield (*above, name)
            if not above and name != "classroom":
                yield from subcommands(name)


def endings_in(description):
    return sorted({"", *re.findall(r"(?:\*|OUT|ends in )(\.\w+)", description)})


def with_option(words, name):
    at = words.index(name) if name in words else len(words)
    return (*words[:at], name, "PLACE", *words[at + 2 :])


def calls_of(subcommand):
    described = help_of(*subcommand)
    options = re.findall(r"^  (?:-\w,)?(--[\w-]+)(?: \[?TEXT| {8,}(?=[a-z]))(.*(?:\n {10,}.*)*)", described, re.MULTILINE)
    paths = [(name, words) for name, words in options if re.search(r"\b(files?|director|folder)", words)]
    for start in STARTS.get(" ".join(subcommand), []):
        line, typed = (start, "") if isinstance(start, str) else start
        words = (*subcommand, *shlex.split(line))
        yield Call("ORRERY", words, typed)
        for name, description in paths:
            yield from (Call("ORRERY", with_option(words, name), typed, ending) for ending in endings_in(description))
        for at in range(len(subcommand), len(words)):
            if words[at].startswith("-"):
                break
            yield from (Call("ORRERY", (*words[:at], "PLACE", *words[at + 1 :]), typed, ending) for ending in ["", ".zip"])


def console_calls():
    names = re.findall(r"^  ([a-z][\w-]*) ", help_of("console", typed="help\n"), re.MULTILINE)
    pages = help_of("console", typed="".join(f"help {name}\n" for name in names))
    for usage, description in re.findall(r"^([a-z][\w-]* .*\b(?:FILE|FOLDER)\b(?!:).*)\n  (.*)", pages, re.MULTILINE):
        name, forms = re.sub(r"\[[^][]*\]|\.\.\.|[()]", "", usage).split(" ", 1)
        for form in forms.split("|"):
            line = re.sub("FILE|FOLDER", "PLACE", f"{name} {form.strip()}").replace("MEMBER", "n1")
            typed = f"open member.etcd\nrun 3s\n{line}\n"
            yield from (Call("ORRERY", ("console",), typed, ending) for ending in endings_in(description))


def window_calls():
    described = help_of(variable="ORRERY_GUI") if "ORRERY_GUI" in os.environ else ""
    for name, value in re.findall(r"^  (--[\w-]+) <(OUT\S*|FILE|FOLDER)>", described, re.MULTILINE):
        # A seat is a folder that the class server gives over to the window.
        if name != "--seat":
            words = with_option(("--scenario", "story.crank", "--size", "640x400", "--render", "drawn.png"), name)
            yield Call("ORRERY_GUI", words, ending=endings_in(value)[-1])


SUBCOMMANDS = list(subcommands())
CALLS = [*(call for one in SUBCOMMANDS for call in calls_of(one)), *console_calls(), *window_calls()]


@pytest.fixture(scope="module")
def inputs(tmp_path_factory):
    folder = tmp_path_factory.mktemp("inputs") / "work"
    (folder / "class").mkdir(parents=True)
    (folder / "s.crank").write_text("cluster 1\nsettle\nput a 1\nexpect n1.keys == 1\n")
    (folder / "story.crank").write_text("cluster 1\nsettle\nsay One\nput a 1\n")
    (folder / "raft.txt").write_text("add-nodes 1\n----\n")

    def run(*words, typed=""):
        done = Call("ORRERY", words, typed).run(folder, "")
        assert done.returncode == 0, done.stdout + done.stderr

    run("play", "s.crank", "--save", "s.orrery")
    run("console", typed="cluster 1\nsettle\nput a 1\nsnapshot save backup.db\nrun 1s\nstop n1\neject n1 member.etcd\n")
    run("console", typed=f'cluster 1 --program "{SILENT_NODE}"\nrun 200ms\nsave node.orrery\n')
    run("lab", "1", "--record", "class/anna.json", typed=LAB_INPUT)
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("ORRERY_RECORD", "member.orrery")
        run("etcd", *shlex.split(STARTS["etcd"][0][0]), typed="quit\n")
    shutil.rmtree(folder / "default.etcd")
    return folder


class Desk:
    """A new user's working directory, with the inputs in it."""

    def __init__(self, inputs, tmp_path):
        self.folder = tmp_path / "work"
        self.inputs = inputs

    def clear(self, files=None):
        for old in (self.folder, self.folder.with_name("home")):
            shutil.rmtree(old, ignore_errors=True)
        # A WAL segment has 64 MB of holes, which `cp` keeps.
        subprocess.run(["cp", "-R", self.inputs, self.folder], check=True)
        for name, data in (files or {}).items():
            (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
            (self.folder / name).write_bytes(data)

    def outputs(self):
        """The beginning of each file that is no input."""
        names = [one.relative_to(self.folder) for one in self.folder.rglob("*") if one.is_file()]
        return {name: self.beginning(name) for name in names if not (self.inputs / name).exists()}

    def beginning(self, name):
        with (self.folder / name).open("rb") as file:
            return file.read(1_000_000)


@pytest.fixture
def desk(inputs, tmp_path):
    return Desk(inputs, tmp_path)


def test_every_subcommand_is_tried():
    assert {" ".join(one) for one in SUBCOMMANDS} == set(STARTS)


@pytest.mark.parametrize("call", CALLS, ids=str)
def test_a_writer_loses_nothing_and_admits_a_failure(desk, call):
    place = "./out" + call.ending
    desk.clear()
    first = call.run(desk.folder, place)
    written = desk.outputs()
    has_place = "PLACE" in (*call.words, *call.typed.split())
    if not (desk.folder / place).exists() if has_place else not written:
        return

    def check(what, before, at=place, is_disk_full=False):
        desk.clear(before)
        done = call.run(desk.folder, at, is_disk_full)
        after = desk.outputs()
        lost = [name for name, data in before.items() if not after.get(name, b"").startswith(data)]
        assert not lost, f"{what}: {lost} lost, after {done.stderr}"
        is_written = not is_disk_full and sum(after[name] != before.get(name) for name in after) >= min(len(written), 1)
        assert done.returncode != 0 or is_written, f"{what}: status 0, after {done.stderr}"
        assert done.returncode == 0 or done.stderr or done.stdout or "--log-outputs" in call.words, f"{what}: no message"

    if has_place:
        check("a file that holds something else", {Path("notes.txt"): OTHER}, at="./notes.txt")
    if derived := {name: OTHER for name in written if str(name) not in (place[2:], *call.words)}:
        check("other files under the names that it derives", derived)
    if written and first.returncode == 0:
        check("a full disk", {}, is_disk_full=True)
        if list(written) == [Path(place)]:
            check("a full disk with an earlier output", written, is_disk_full=True)


@pytest.mark.parametrize(
    "words",
    ["play s.crank --quiet --save PLACE", "lab starter 1 PLACE", "grade 1 --class class --csv PLACE", "console save PLACE"],
)
def test_the_help_yields_writers(desk, words):
    call = next(one for one in CALLS if str(one).strip() == words)
    desk.clear()
    assert call.run(desk.folder, "out").returncode == 0
    assert desk.outputs()


@pytest.mark.parametrize(
    "name, data",
    [
        ("package.json", '{"name": "my-app", "version": "1.0.0"}'),
        ("settings.json", '{"format": 2, "width": 80}'),
        ("mine.crank", "# My notes on a partition.\ncluster 3\nsettle\n"),
    ],
)
@pytest.mark.parametrize("more", [["--record"], ["--force", "--record"], ["--add", "own.json", "--record"], ["--hand-in"]])
def test_only_a_file_that_says_so_is_a_record(orrery, tmp_path, name, data, more):
    orrery("lab", 1, typed=LAB_INPUT)
    orrery("lab", 1, "--hand-in", "own.json")
    (tmp_path / name).write_text(data)
    assert "is not a lab record" in orrery("lab", 1, *more, name, typed=LAB_INPUT, status=2, with_errors=True)
    assert (tmp_path / name).read_text() == data


@pytest.mark.parametrize("name", ["first-format.json", "first-format.crank"])
def test_a_record_of_the_first_format_takes_new_work(orrery, labs, tmp_path, name):
    shutil.copy(labs.parent / "tests/tools/course/records" / name, tmp_path)
    orrery("lab", 1, "--record", name, "--part", 2, typed="answer 2\ncut n1<->n3\nquit\n")
    assert all(line in (tmp_path / name).read_text() for line in ["put hello world3", "cut n1<->n3"])


def test_a_lab_that_cannot_save_says_so_after_each_task_and_fails(desk):
    desk.clear()
    typed = "answer 1\nput hello x\ncontinue\nanswer 2\ncut n1<->n3\nrun 50ms\nquit\n"
    done = Call("ORRERY", ("lab", "1"), typed).run(desk.folder, "", is_disk_full=True)
    assert done.returncode == 2
    assert done.stderr.count("is not saved") > done.stdout.count("\nDone") == 2


def test_a_saved_script_keeps_another_disk_and_reuses_its_own(orrery, console, tmp_path):
    for value, folder in [("only-copy", "case.disks/n1"), ("other-data", "other.etcd")]:
        console("cluster 1", "settle", f"put k {value}", "run 1s", "stop n1", f"eject n1 {folder}")
    for _ in range(2):
        console("open other.etcd", "run 3s", "get k", "save case.crank")
    assert sorted(one.name for one in (tmp_path / "case.disks").iterdir()) == ["n1", "n1.2"]
    assert b"only-copy" in (tmp_path / "case.disks/n1/member/snap/db").read_bytes()
    assert "other-data" in orrery("play", "case.crank")


def test_a_unix_socket_replaces_no_file(orrery, tmp_path):
    (tmp_path / "notes:1").write_bytes(OTHER)
    urls = ["--listen-client-urls", "unix://notes:1", "--advertise-client-urls", "unix://notes:1", "--listen-peer-urls", LOCAL]
    assert Call("ORRERY", ("etcd", "--console", *urls), "quit\n").run(tmp_path, "").returncode != 0
    assert (tmp_path / "notes:1").read_bytes() == OTHER
