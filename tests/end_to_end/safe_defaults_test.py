"""With its default settings, Orrery leaks nothing, destroys nothing, and reports success only for success."""

import base64
import contextlib
import csv
import io
import json
import os
import pty
import re
import resource
import subprocess
import urllib.request

import pytest

PASSWORD = "MadeUpPassw0rd"
USERS = [f"user add root:{PASSWORD}", "role add root", "user grant-role root root", "auth enable"]
BUGGY = ["cluster 1 --bug 18089", "settle", "put b 1", "del b", "compact 3", "run 1s"]


@pytest.fixture
def script(tmp_path):
    def write(*lines, name="s.crank"):
        (tmp_path / name).write_text("\n".join(lines) + "\n")
        return name

    return write


@pytest.fixture
def serve(tmp_path):
    """Yields a server's address, and a function that calls it with texts for the fields that take bytes."""

    @contextlib.contextmanager
    def served(*flags):
        command = [os.environ["ORRERY"], "serve", "--members", "1", "--control", "127.0.0.1:0", *flags]
        with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, cwd=tmp_path) as server:
            try:
                endpoint = json.loads(server.stdout.readline())["endpoints"]["n1"]

                def call(method, **fields):
                    fields |= {name: base64.b64encode(fields[name].encode()).decode() for name in {"key", "value"} & set(fields)}
                    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
                    with opener.open(f"http://{endpoint}/v3/{method}", json.dumps(fields).encode()) as response:
                        return json.load(response)

                yield endpoint, call
            finally:
                server.terminate()

    return served


@pytest.fixture
def at_terminal(tmp_path):
    """Runs Orrery on a terminal. Each step is a text to wait for, and the line to type then."""

    def run(arguments, *steps):
        ours, theirs = pty.openpty()
        environment = {"HOME": str(tmp_path), "TERM": "dumb", "PATH": os.environ["PATH"]}
        command = [os.environ["ORRERY"], *arguments]
        with subprocess.Popen(command, stdin=theirs, stdout=theirs, stderr=theirs, cwd=tmp_path, env=environment):
            os.close(theirs)
            shown, seen = b"", 0
            with contextlib.suppress(OSError):  # the program has ended
                for awaited, line in steps:
                    while awaited.encode() not in shown[seen:]:
                        shown += os.read(ours, 4096)
                    seen = len(shown)
                    os.write(ours, line.encode() + b"\n")
                while more := os.read(ours, 4096):
                    shown += more
        os.close(ours)
        return shown.decode()

    return run


def submit(folder, start, node=""):
    (folder / "mine").mkdir()
    (folder / "mine/start").write_text(start)
    (folder / "mine/node.sh").write_text(node)


@pytest.mark.parametrize("start", ["sh node.sh", "sh -c 'echo got ${COURSE_TOKEN:-nothing}; exit 1'\nsh node.sh"])
def test_submitted_code_and_its_build_do_not_see_the_teachers_variables(tmp_path, start):
    submit(tmp_path, start, 'while read -r _; do echo "[{\\"fail\\": \\"got ${COURSE_TOKEN:-nothing}\\"}]"; done\n')
    environment = os.environ | {"COURSE_TOKEN": "canary", "HOME": str(tmp_path), "XDG_DATA_HOME": str(tmp_path)}
    done = subprocess.run(
        [os.environ["ORRERY"], "grade", "21", "mine"], cwd=tmp_path, env=environment, capture_output=True, text=True
    )
    assert "got nothing" in done.stdout + done.stderr
    assert "canary" not in done.stdout + done.stderr


def test_a_build_with_too_many_processes_is_stopped(orrery, tmp_path):
    submit(tmp_path, "sh -c 'for i in $(seq 300); do sleep 20 & done; wait'\ntrue\n")
    assert "more than 256 processes" in orrery("grade", 21, "mine", status=2, with_errors=True)


@pytest.mark.parametrize(
    "line",
    [
        "snapshot save ../a.db",
        "save ../a.orrery",
        "eject n1 ../d",
        "save link/a.orrery",
        "save .profile",
        "include ../other.crank",
        "load ../other.crank",
        "snapshot status ../other.crank",
    ],
)
def test_a_played_script_stays_in_its_folders(tmp_path, script, line):
    (tmp_path / "sent").mkdir()
    (tmp_path / "sent/link").symlink_to(tmp_path)
    script("say canary", name="other.crank")
    script("cluster 1", "settle", line, name="sent/s.crank")
    before = sorted(os.listdir(tmp_path)), sorted(os.listdir(tmp_path / "sent"))
    done = subprocess.run(
        [os.environ["ORRERY"], "play", "s.crank"], cwd=tmp_path / "sent", input="", capture_output=True, text=True
    )
    assert (done.returncode, "--trust" in done.stderr, "canary" in done.stdout) == (2, True, False)
    assert (sorted(os.listdir(tmp_path)), sorted(os.listdir(tmp_path / "sent"))) == before


def test_a_script_can_be_played_twice_but_replaces_no_other_file(orrery, script, tmp_path):
    script("cluster 1", "settle", "save a.orrery", "snapshot save a.db")
    orrery("play", "s.crank")
    orrery("play", "s.crank")
    (tmp_path / "a.orrery").write_text("mine")
    script("cluster 1", "settle", "save a.orrery --force")
    assert "--force" in orrery("play", "s.crank", status=2, with_errors=True)
    assert (tmp_path / "a.orrery").read_text() == "mine"
    orrery("play", "s.crank", "--force")
    assert (tmp_path / "a.orrery").read_text().startswith("orrery ")


@pytest.mark.parametrize(
    "command", ["play s.crank --save thesis.txt", "export s.crank keys --to thesis.txt", "share s.crank --text --page thesis.txt"]
)
def test_an_output_whose_ending_does_not_fit_needs_force(orrery, script, tmp_path, command):
    script("cluster 1", "settle")
    (tmp_path / "thesis.txt").write_text("mine")
    assert "--force" in orrery(*command.split(), status=2, with_errors=True)
    assert (tmp_path / "thesis.txt").read_text() == "mine"
    orrery(*command.split(), "--force")
    assert (tmp_path / "thesis.txt").read_text() != "mine"


def test_a_typed_save_replaces_a_run_but_no_other_file(console, at_terminal, tmp_path):
    console("settle", "save a.orrery")
    console("put a 1", "save a.orrery")
    (tmp_path / "thesis.txt").write_text("mine")
    console("settle", "save thesis.txt", status=2)
    console("settle", "snapshot save thesis.txt", status=2)
    at_terminal(["console"], ("0> ", "save thesis.txt"), ("[y/N]", "n"), ("0> ", "quit"))
    assert (tmp_path / "thesis.txt").read_text() == "mine"
    at_terminal(["console"], ("0> ", "save thesis.txt"), ("[y/N]", "y"), ("0> ", "quit"))
    assert (tmp_path / "thesis.txt").read_text().startswith("orrery ")


def test_a_lab_record_replaces_no_other_file(orrery, tmp_path):
    (tmp_path / "thesis.txt").write_text("mine")
    assert "not a lab record" in orrery("lab", 1, "--record", "thesis.txt", typed="quit\n", status=2, with_errors=True)
    assert (tmp_path / "thesis.txt").read_text() == "mine"
    for _ in range(2):
        orrery("lab", 1, "--record", "work.txt", typed="answer 2\nput hello world\nquit\n")


def test_the_graders_runs_replace_no_recording(orrery, serve, tmp_path):
    with serve("--record", "a.orrery") as (_, call):
        call("kv/put", key="k", value="v")
    recording = (tmp_path / "a.orrery").read_bytes()
    submit(tmp_path, "sh node.sh", "while read -r _; do echo []; done\n")
    for name, status in (("program-99.orrery", 1), ("program-1.orrery", 2)):
        (tmp_path / name).write_bytes(recording)
        orrery("grade", 21, "mine", "--save", ".", status=status)
        assert (tmp_path / name).read_bytes() == recording


def test_derived_names_replace_nothing(orrery, script, tmp_path):
    script("cluster 3", "settle", "put k v", 'expect exists("k")')
    for name in ("s.html", "s-found.crank"):
        (tmp_path / name).write_text("mine")
    orrery("share", "s.crank", "--text", status=2)
    orrery("fuzz", "s.crank", "--faults", 1, "--finds", 1, "--only", "crashes", "--save", ".", status=1)
    assert (tmp_path / "s.html").read_text() == (tmp_path / "s-found.crank").read_text() == "mine"
    assert (tmp_path / "s-found-2.crank").exists()


def test_the_next_save_removes_what_a_killed_one_has_left(orrery, script, tmp_path):
    script("cluster 1", "settle")

    def limit():
        resource.setrlimit(resource.RLIMIT_FSIZE, (100, 100))
        resource.setrlimit(resource.RLIMIT_CORE, (0, 0))

    killed = subprocess.run(
        [os.environ["ORRERY"], "play", "s.crank", "--save", "a.orrery"], cwd=tmp_path, preexec_fn=limit, capture_output=True
    )
    assert killed.returncode != 0
    orrery("play", "s.crank", "--save", "b.orrery")
    assert sorted(os.listdir(tmp_path)) == ["b.orrery", "s.crank"]


def test_the_console_keeps_the_runs_that_it_leaves(orrery, at_terminal):
    shown = at_terminal(["console"], ("0> ", "put first 1"), ("OK", "cluster 1"), ("\n0> ", "put second 2"), ("OK", "quit"))
    files = re.findall(r"orrery console (\S+\.orrery)", shown)
    assert [orrery("export", one, "keys").splitlines()[1].split(",")[0] for one in files] == ['"first"', '"second"']


def test_a_recording_is_never_replaced(orrery, console, serve, script, tmp_path):
    with serve("--record", "a.orrery") as (_, call):
        call("kv/put", key="k", value="v")
    recording = (tmp_path / "a.orrery").read_bytes()
    with serve("--record", "a.orrery"):
        pass
    orrery("serve", "--paused", "--listen-client-port", 0, "--record", "a.orrery", typed="quit\n")
    orrery("play", script("cluster 1"), "--save", "a.orrery", "--force", status=2)
    console("load a.orrery", "cluster 1", "save a.orrery --force", status=2)
    assert (tmp_path / "a.orrery").read_bytes() == recording
    assert (tmp_path / "a-2.orrery").exists() and (tmp_path / "a-3.orrery").exists()
    console("load a.orrery", "mark here", "save a.orrery")


def test_mirror_script_refuses_a_cluster_that_has_keys(orrery, serve, script):
    with serve() as (endpoint, call):
        call("kv/put", key="/jobs/7", value="precious")
        script("cluster 1", "settle", "del /jobs/ --prefix")
        assert "already has 1 key" in orrery("mirror-script", "s.crank", "--endpoints", endpoint, status=2, with_errors=True)
        assert call("kv/range", key="/jobs/7")["count"] == "1"


def test_a_page_has_real_data_only_on_request(orrery, serve):
    with serve("--record", "a.orrery") as (_, call):
        call("kv/put", key="/db/password", value="made-up-canary")
        call("kv/deleterange", key="/db/password")
    orrery("share", "a.orrery", "--text")
    orrery("share", "a.orrery", "--text", "--real-data", "--page", "real.html")
    assert "made-up-canary" not in orrery("export", "a.html", "changes")
    assert "made-up-canary" in orrery("export", "real.html", "changes")


def test_a_disk_is_real_data_unless_the_run_has_made_it(orrery, console, script):
    lines = ["cluster 1", "settle", "put k made-up-canary", "run 1s", "stop n1", "eject n1 d"]
    orrery("share", script(*lines, "load n1 d", "run 3s"), "--text")
    assert "made-up-canary" in orrery("export", "s.html", "keys")
    console(*lines, "open d", "run 3s", "save opened.orrery")
    orrery("share", "opened.orrery", "--text")
    assert "made-up-canary" not in orrery("export", "opened.html", "keys")


@pytest.mark.parametrize("release", ["v3.4.23", "v3.6.0"])
def test_no_page_or_export_has_a_typed_password(orrery, script, tmp_path, release):
    login = f"--user=root:{PASSWORD}"
    script(
        f"cluster 1 --as {release}",
        "settle",
        *USERS,
        f"put a 1 {login}",
        f"repeat 2 put b% 1 {login}",
        f"quietly get a {login}",
        f"put wrong 1 {login}2",
        f"user passwd root {PASSWORD}3 {login}",
        f"put c 1 {login}3",
    )
    orrery("share", "s.crank", "--text")
    assert PASSWORD not in (tmp_path / "s.html").read_text() + orrery("export", "s.crank", "jsonl")
    assert [row[0] for row in table(orrery("export", "s.html", "keys"))] == ["a", "b1", "b2", "c"]


@pytest.mark.parametrize("last", [f"put b 1 --user=root:{PASSWORD}", f"user add bob:{PASSWORD}2 --user=root:{PASSWORD}"])
def test_a_why_report_has_no_typed_password_and_still_reproduces(orrery, console, script, last):
    report = console(
        "cluster 1 --as v3.4.23", "settle", *USERS, f"put a 1 --user=root:{PASSWORD}", "crash n1", last, "why request --report"
    )
    assert PASSWORD not in report
    played = orrery("play", script(report.split("```")[-2]), "--quiet", with_errors=True)
    assert "OK" in played and "deadline exceeded" in played


def test_serve_hashes_passwords_at_etcds_cost(serve, tmp_path):
    with serve("--data-dir", "d") as (_, call):
        call("auth/user/add", name="root", password=PASSWORD)
    hashed = base64.b64encode(b"$2a$10")
    assert any(hashed in one.read_bytes() for one in (tmp_path / "d/member/wal").glob("*.wal"))


@pytest.mark.parametrize("release", ["v3.4.23", "v3.6.0"])
def test_a_stored_hash_is_not_a_password(orrery, console, tmp_path, release):
    setup = [f"cluster 1 --as {release}", "settle", *USERS]
    console(*setup, f"put a 1 --user=root:{PASSWORD}", "save own.crank", "run 1s", "stop n1", "eject n1 d")
    stored = re.search(rb"\$2a\$\d\d\$[\w./]{53}", (tmp_path / "d/member/snap/db").read_bytes())[0].decode()
    assert "authentication failed" in console(*setup, f"etcdctl put a 1 --user='root:{stored}'")
    assert orrery("play", "own.crank", "--quiet").endswith("OK\n")


@pytest.mark.parametrize(
    "more, status",
    [
        ([], 1),
        (["cluster 1", "settle"], 1),
        (["quietly cluster 1"], 1),
        (['expect violations("StateEq") == 0'], 1),
        (["expect violations > 0"], 0),
        (["expect violations > 0", "cluster 1"], 0),
        (["expect violations > 0", *BUGGY], 1),
        (["jump 5"], 1),
        (["jump 5", "put x 1"], 1),
        (["expect violations > 0", "jump 5", "put x 1"], 0),
        (["repeat 1 cluster 1"], 1),
        (["counterexample one_vote_per_term on"], 1),
    ],
)
def test_play_fails_on_a_violation_that_the_script_does_not_expect(orrery, script, more, status):
    script(*BUGGY, *more)
    assert ("WatchResumable" in orrery("play", "s.crank", "--quiet", status=status, with_errors=True)) == (status == 1)
    assert json.loads(orrery("play", "s.crank", "--json", status=status).splitlines()[-1])["holds"] == (status == 0)


@pytest.mark.parametrize("included, status", [(["cluster 1"], 1), (["run 1ms"], 0)])
def test_play_judges_a_run_when_an_included_script_ends_it(orrery, script, included, status):
    script(*included, name="part.crank")
    script(*BUGGY, "quietly include part.crank", *(["expect violations > 0"] if status == 0 else []))
    orrery("play", "s.crank", "--quiet", status=status)


@pytest.mark.parametrize("command", ["include", "load"])
@pytest.mark.parametrize("more, status", [([], 1), (["expect violations > 0"], 0), (["expect violations > 0", *BUGGY], 1)])
def test_play_judges_a_run_that_begins_and_ends_in_another_script(orrery, script, command, more, status):
    script(*BUGGY, *more, "cluster 1", name="part.crank")
    played = orrery("play", script(f"{command} part.crank"), "--quiet", status=status, with_errors=True)
    assert ("WatchResumable" in played) == (status == 1)


def test_an_empty_script_does_not_pass(orrery, script):
    assert "no commands" in orrery("play", script("# nothing"), status=3, with_errors=True)


def test_play_accepts_checks_that_have_no_condition(orrery, script):
    orrery("play", script("cluster 1", "settle", "put k v &", "until committed", "get k", "expect output", "k", "v"))


@pytest.mark.parametrize(
    "lines",
    [
        ["put k v", 'expect exists("k")'],
        ["put k v", 'expect eventually within 1s: exists("k")'],
        ["always up: count(m.status == up) == 3", "put k v"],
    ],
)
def test_the_search_finds_a_fault_that_breaks_a_check(orrery, script, lines):
    orrery("play", script("cluster 3", "settle", *lines))
    found = orrery("fuzz", "s.crank", "--faults", 1, "--finds", 1, "--only", "crashes", status=1)
    assert "crash" in found
    orrery("play", script(found, name="found.crank"), status=1)


def test_a_history_has_an_initial_value_only_if_the_user_gives_it(orrery, script):
    script("0 :invoke :read nil", "0 :ok :read 0", name="h.txt")
    assert "--initial 0" in orrery("check-history", "h.txt", status=1, with_errors=True)
    orrery("check-history", "h.txt", "--initial", 0)


@pytest.mark.parametrize(
    "line, error",
    [
        ('{"Input":{"Op":0,"Key":"a"},"Call":3,"Output":{"Value":"stale"}}', "no Return field"),
        ('{"process":0,"type":"invoke","f":"cas","value":[1]}', "[OLD NEW]"),
    ],
)
def test_an_incomplete_operation_is_an_input_error(orrery, script, line, error):
    assert error in orrery("check-history", script(line, name="h.json"), status=2, with_errors=True)


def table(exported):
    return list(csv.reader(io.StringIO(exported)))[1:]


def test_different_values_get_different_cells(orrery, script):
    script("cluster 1", "settle", r'put a "x\x01"', r"put b 'x\x01'", "put c -- -5", '''put d "'-5"''')
    for name in ("keys", "changes"):
        assert [row[-1] for row in table(orrery("export", "s.crank", name))] == [r"x\x01", r"x\\x01", "'-5", "''-5"]


def test_an_export_says_what_happened(orrery, script):
    long = "k" * 100
    script("cluster 1", "settle", 'txn if value("a") = "1" then put b 1', f"put {long}1 v", f"put {long}2 v", "crash n1")
    calls = table(orrery("export", "s.crank", "calls"))
    assert [row[4] for row in calls] == ["answered"] * 3
    assert calls[1][5] != calls[2][5]
    assert "no etcd member is running" in orrery("export", "s.crank", "keys", status=2, with_errors=True)


def test_the_table_of_calls_has_whole_keys_and_values(orrery, script):
    key, value = "/registry/pods/default/web-1/status/phase", "v" * 30
    script("cluster 1", "settle", f"put {key} {value}", f"get {key} {key}z", f"del {key} --from-key")
    requests = [row[5] for row in table(orrery("export", "s.crank", "calls"))]
    assert requests == [f"put {key} {value}", f"get {key} to {key}z", f"delete {key} and on"]
