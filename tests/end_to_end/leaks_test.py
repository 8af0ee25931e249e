"""Nothing that is made for others has a password, a token, real data, a deleted line or another branch.

tests/gui/journeys/sharing_test.cc does the same for the window's menus, and tests/page/shared_forms.mjs for the web app.
"""

import base64
import contextlib
import html
import json
import os
import re
import subprocess
import urllib.error
import urllib.request

import pytest
from conftest import runner

PASSWORD, TOKEN, REAL, DELETED, ASIDE = "MarkerPassw0rd", "MarkerTokenAbcde", "marker-real-data", "marker-deleted", "marker-aside"
LOGIN = f"--user=root:{PASSWORD}"
USERS = [f"user add root:{PASSWORD}", "role add root", "user grant-role root root", "auth enable"]
HASH = re.compile(rb"\$2a\$\d\d\$([\w./]{53})")
# The branch that is shared has a failure, and the other one has a mark.
BRANCHES = ["branch aside", f"put {ASIDE} 1 {LOGIN}", f"mark other --title={ASIDE}", "switch main"]
FAILURE = ["mark own --title=Shown", "crash n1", f"put last 1 {LOGIN}"]
# Some tables need a member that is up.
RECOVERY = ["restart n1", "run 3s", "save up.orrery"]


def unpacked(data):
    """The text itself, and whatever it has in base64 or in hexadecimal, down to two levels."""
    levels = [html.unescape(data.decode("latin-1")).encode("latin-1", "replace")]
    for _ in range(2):
        words = re.findall(rb"[A-Za-z0-9+/]{16,}", levels[-1])
        decoded = [base64.b64decode(word[at : at + (len(word) - at) // 4 * 4]) for word in words for at in range(4)]
        decoded += [bytes.fromhex(word.decode()) for word in re.findall(rb"(?:[0-9a-f]{2}){8,}", levels[-1])]
        levels.append(b"\n".join(decoded))
    return b"\n".join(levels)


def typed_run(_orrery, release):
    lines = [
        f"cluster 1 --as {release}",
        "settle",
        f"put {DELETED} {DELETED}",
        "mark gone --title=Gone",
        *USERS,
        "scenario delete 3",
    ]
    return [*lines, f"repeat 2 put b% 1 {LOGIN}", f"quietly get b1 {LOGIN}"], [PASSWORD, DELETED, ASIDE]


def recorded_run(_orrery, release, folder):
    command = [
        os.environ["ORRERY"],
        "serve",
        "--as",
        release,
        "--members",
        "1",
        "--control",
        "127.0.0.1:0",
        "--record",
        "real.orrery",
    ]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, cwd=folder) as server:
        try:
            endpoint = json.loads(server.stdout.readline())["endpoints"]["n1"]

            def call(method, token="", **fields):
                request = urllib.request.Request(
                    f"http://{endpoint}/v3/{method}", json.dumps(fields).encode(), {"Authorization": token}
                )
                with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as response:
                    return json.load(response)

            real = base64.b64encode(REAL.encode()).decode()
            call("auth/user/add", name="root", password=PASSWORD)
            call("auth/role/add", name="root")
            call("auth/user/grant", user="root", role="root")
            call("auth/enable")
            token = call("auth/authenticate", name="root", password=PASSWORD)["token"]
            call("kv/put", token, key=real, value=real)
            with contextlib.suppress(urllib.error.HTTPError):
                call("kv/range", f"{TOKEN}.1", key=real)
        finally:
            server.terminate()
    token_seed = re.search(r"token-seed (\d+)", (folder / "real.orrery").read_text())[1]
    return ["load real.orrery"], [PASSWORD, TOKEN, token.partition(".")[0], token_seed, REAL, ASIDE]


def converted_run(orrery, release, folder):
    """The lines of a recording, after they have been edited and saved as a script."""
    lines, _ = recorded_run(orrery, release, folder)
    orrery("console", typed="\n".join([*lines, "scenario insert 3 run 1s", "save lines.crank"]) + "\n")
    assert (folder / "lines.crank").stat().st_mode & 0o077 == 0
    return ["load lines.crank"], [PASSWORD, REAL, ASIDE]


def opened_run(orrery, release):
    lines = [f"cluster 1 --as {release}", "settle", f"put {REAL} {REAL}", *USERS, "run 1s", "stop n1", "eject n1 real.etcd"]
    orrery("console", typed="\n".join(lines) + "\n")
    return ["open real.etcd", "run 3s", f"get {REAL} {LOGIN}"], [PASSWORD, REAL, ASIDE]


@pytest.fixture(
    scope="module",
    params=[(kind, release) for kind in ["typed", "recorded", "converted", "opened"] for release in ["v3.4.23", "v3.6.0"]],
    ids="-".join,
)
def planted(request, tmp_path_factory):
    """A folder with run.orrery, and all that must not leave it."""
    kind, release = request.param
    folder = tmp_path_factory.mktemp(kind)
    orrery = runner("ORRERY", folder)
    make = {"typed": typed_run, "opened": opened_run, "recorded": recorded_run, "converted": converted_run}[kind]
    lines, markers = make(orrery, release, *([folder] if kind in ("recorded", "converted") else []))
    orrery("console", typed="\n".join([*lines, *BRANCHES, *FAILURE, "save run.orrery", *RECOVERY]) + "\n")
    own = unpacked((folder / "run.orrery").read_bytes())
    secrets = {one.encode() for one in markers if one != PASSWORD} | set(HASH.findall(own))
    assert all(one in own for one in secrets), "the search finds what is there"
    assert PASSWORD.encode() in own or HASH.search(own)
    return folder, secrets | {PASSWORD.encode()}


def export_formats():
    listed = subprocess.run([os.environ["ORRERY"], "export", "--help"], capture_output=True, text=True, check=True).stdout
    return re.findall(r"^ {20,}([\w-]+): ", listed, re.MULTILINE)


def form_of(folder, form):
    orrery = runner("ORRERY", folder)
    kind, *more = form.split()
    if kind == "report":
        return orrery("console", "run.orrery", typed=f"why {' '.join(more)} --report\n").encode()
    if kind == "export":
        return orrery("export", "up.orrery", *more).encode()
    if kind == "page":
        orrery("share", "run.orrery", "--text", "--page", "page.html", *more)
        return (folder / "page.html").read_bytes()
    if "ORRERY_GUI" not in os.environ:
        pytest.skip("the window is not built")
    runner("ORRERY_GUI", folder)("run.orrery", "--render", "picture.svg", *more)
    return (folder / "picture.svg").read_bytes()


FORMS = ["page", "page --real-data", "report request", "report r1", "report request --real-data", "picture --view debugger"]


@pytest.mark.parametrize("form", [*FORMS, *(f"export {name}" for name in export_formats())])
def test_no_form_has_a_marker(planted, form):
    folder, secrets = planted
    keeps_data = "--real-data" in form or form.startswith("export")
    made = unpacked(form_of(folder, form))
    assert len(made) > 10
    assert [one for one in secrets if one in made and not (keeps_data and one == REAL.encode())] == []


def test_the_copy_has_the_same_results_and_real_data_on_request(planted):
    folder, secrets = planted
    orrery = runner("ORRERY", folder)
    page = form_of(folder, "page --real-data")
    assert (REAL.encode() in unpacked(page)) == (REAL.encode() in secrets)
    ends = [
        orrery("console", run, typed="restart n1\nrun 3s\nprint n1.rev\nprint n1.keys\n").split()[-2:]
        for run in ["run.orrery", "page.html"]
    ]
    assert ends[0] == ends[1]


def test_a_page_says_which_marks_it_leaves_out(planted):
    said = runner("ORRERY", planted[0])("share", "run.orrery", "--text", "--page", "page.html", with_errors=True)
    assert "leaves out 1 mark of other branches" in said


def test_pixels_do_not_depend_on_real_data_or_a_password(orrery, tmp_path):
    """A PNG cannot be searched, so two runs that differ only in their secrets must give the same one."""
    if "ORRERY_GUI" not in os.environ:
        pytest.skip("the window is not built")
    pictures = {}
    for secret in ["marker-first", "marker-other"]:
        lines = ["cluster 1", "settle", f"put {secret} {secret}", f"user add root:{secret}", "run 1s", "stop n1"]
        orrery("console", typed="\n".join([*lines, f"eject n1 {secret}/real.etcd\n"]))
        runner("ORRERY", tmp_path / secret)("console", typed=f"open real.etcd\nrun 3s\nget {secret}\nsave run.orrery\n")
        for more in [(), ("--real-data",)]:
            runner("ORRERY_GUI", tmp_path / secret)("run.orrery", "--view", "debugger", "--render", "picture.png", *more)
            pictures[secret, bool(more)] = (tmp_path / secret / "picture.png").read_bytes()
    assert pictures["marker-first", False] == pictures["marker-other", False]
    assert pictures["marker-first", True] != pictures["marker-other", True]


def script_in(report):
    return report.split("```")[-2]


def test_a_reports_script_is_the_branch_that_it_describes(orrery, console, tmp_path):
    report = console(
        "cluster 3",
        "settle",
        "put a 1",
        "put b 2",
        "jump 150",
        "crash n2",
        "partition n1",
        "put c 3 --via=n3",
        "why request --report",
    )
    (tmp_path / "run.crank").write_text(script_in(report))
    assert "deadline exceeded" in orrery("play", "run.crank", "--quiet", with_errors=True)


def test_a_report_of_a_bug_has_a_script_that_violates_the_invariant(orrery, labs, tmp_path):
    report = orrery("console", labs / "museum/A1-lost-delete.crank", typed="why violation --report\n")
    (tmp_path / "run.crank").write_text(script_in(report))
    assert "restore\\_index" in report or "restore_index" in report
    assert "WatchResumable" in orrery("play", "run.crank", with_errors=True)


def test_a_report_has_no_script_that_cannot_be_played(orrery, console):
    lines, _ = opened_run(orrery, "v3.6.0")
    report = console(*lines, "why request --report")
    assert "```" not in report
    assert "no script that reproduces the run" in report


def test_users_text_stays_text_in_a_report(orrery, console, tmp_path):
    put = 'put "<b>*鍵*" "\\u202eabc\\u009b31m ключ"'
    report = console("cluster 1", "settle", put, "why key '<b>*鍵*' --report")
    prose = report[report.index("## ") : report.index("```")]
    assert "\\<b\\>\\*鍵\\*" in prose
    assert not re.search("[\u202e\x9b]", prose)
    # The picture is a block of code, in which markup means nothing.
    assert "<b>" not in re.sub(r"\n\n(    .*\n)+", "\n", prose)
    (tmp_path / "run.crank").write_text(script_in(report) + "get '<b>*鍵*' --hex\n")
    assert "\\xe2\\x80\\xae" in orrery("play", "run.crank", "--quiet")
    assert "ключ" in script_in(report)
