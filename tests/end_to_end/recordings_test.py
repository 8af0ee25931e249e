"""What real clients did becomes lines, which give the same results and keep their meaning through an edit.

The clients here use the JSON gateway. tests/stock/recorded does the same with real libraries.
"""

import base64
import contextlib
import json
import os
import re
import subprocess
import urllib.error
import urllib.request

import pytest

LIVE = ["cluster 3 --latency=none", "settle"]


def b64(text):
    return base64.b64encode(text.encode()).decode()


class Server:
    def __init__(self, ready):
        self.ready = ready

    def post(self, url, body, token):
        request = urllib.request.Request(url, body.encode(), {"Authorization": token})
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=60) as response:
            return json.loads(response.readline())

    def call(self, method, via="n1", token="", **fields):
        with contextlib.suppress(urllib.error.HTTPError):
            return self.post(f"http://{self.ready['endpoints'][via]}/v3/{method}", json.dumps(fields), token)
        return None

    def control(self, lines):
        self.post(self.ready["control"], lines, "Bearer " + self.ready["token"])


@pytest.fixture
def recorded(tmp_path, console):
    """Records a function of a server, and returns the script that is saved for it."""

    def record(program, *flags):
        serve = [
            os.environ["ORRERY"],
            "serve",
            "--members",
            "3",
            "--seed",
            "1",
            "--control",
            "127.0.0.1:0",
            "--record",
            "real.orrery",
            *flags,
        ]
        with subprocess.Popen(serve, stdout=subprocess.PIPE, text=True, cwd=tmp_path) as server:
            try:
                program(Server(json.loads(server.stdout.readline())))
            finally:
                server.terminate()
        console("load real.orrery", "save real.crank")
        return (tmp_path / "real.crank").read_text()

    return record


def lock_and_update(server):
    lease = int(server.call("lease/grant", TTL=3)["ID"])
    key = b64(f"/lock/{lease:x}")
    revision = server.call("kv/put", key=key, value=b64(f"held by {lease}"), lease=lease)["header"]["revision"]
    for _ in range(3):
        server.call("lease/keepalive", ID=lease)
    server.call(
        "kv/txn",
        "n2",
        compare=[{"key": key, "target": "MOD", "mod_revision": revision}],
        success=[{"request_put": {"key": b64("out"), "value": b64("then; $x")}}],
    )
    server.call("kv/range", "n3", key=key, revision=revision)


def test_ids_and_revisions_follow_their_results_through_an_edit(recorded, console):
    script = recorded(lock_and_update)
    assert "give every result" in script
    assert re.search(r'put /lock/\{lease1.id\} "held by \{lease1.id:d\}" --lease=\{lease1.id\}', script)
    assert 'mod("/lock/{lease1.id}") = "{put1.rev}"' in script
    said = console(
        "load real.orrery", 'scenario insert 3 "lease grant 9\\nput earlier 1"', 'expect leader.value("out") == "then; $x"'
    )
    assert "might have acted differently" in said


def test_faults_become_lines_that_why_tests(recorded, console):
    def program(server):
        lease = server.call("lease/grant", TTL=2)["ID"]
        server.call("kv/put", key=b64("a"), value=b64("1"))
        server.control("partition n3")
        server.call("kv/put", key=b64("a"), value=b64("2"))
        server.call("kv/range", "n3", key=b64("a"), serializable=True)
        server.control("heal\ncrash n2\nrun 3s\nrestart n2")
        server.call("kv/put", key=b64("b"), value=b64("1"), lease=lease)

    script = recorded(program)
    assert "give every result" in script
    assert re.findall(r"^(?:partition|heal|crash|restart).*", script, re.MULTILINE) == [
        "partition n3",
        "heal",
        "crash n2",
        "restart n2",
    ]
    assert "Without `partition n3`" in console("load real.crank", "why r4 --details")
    assert "`scenario` turns their calls into lines" in console("load real.orrery", "why r4")


def test_a_call_that_no_line_can_say_is_named_and_makes_answers_untested(recorded, console):
    def program(server):
        member = server.call("maintenance/status")["header"]["member_id"]
        server.call("maintenance/alarm", action="ACTIVATE", memberID=member, alarm="NOSPACE")
        server.call("kv/put", key=b64("a"), value=b64("1"))

    script = recorded(program)
    assert "these lines give 1 of 3" in script
    assert re.search(r"# left out: c\d+ sent Alarm to n1, but no line raises an alarm", script)
    assert '# differs: the program got the error "' in script
    assert "this answer is untested" in console("load real.crank", "why request")


def test_ranges_and_counts_in_a_transaction_and_one_alarm_have_lines(recorded, console):
    def program(server):
        lease = int(server.call("lease/grant", TTL=60)["ID"])
        own = {"key": b64(f"/private/{lease:x}/"), "range_end": b64(f"/private/{lease:x}0")}
        others = {"key": b64("hidden-a"), "range_end": b64("hidden-z")}
        put = {"request_put": {"key": b64(f"/private/{lease:x}/job"), "value": b64("1")}}
        count = {"request_range": own | {"count_only": True}}
        for _ in range(2):
            compares = [keys | {"target": "VERSION", "version": 0} for keys in (own, others)]
            member = server.call("kv/txn", compare=compares, success=[put], failure=[count])["header"]["member_id"]
        server.call("maintenance/alarm", action="DEACTIVATE", memberID=member, alarm="NOSPACE")

    script = recorded(program)
    assert "give every result" in script
    assert 'version("/private/{lease1.id}/" --prefix) = "0" and version("hidden-a" "hidden-z") = "0"' in script
    assert "alarm disarm n1 nospace" in script
    assert "compare failed" in console("load real.orrery", "scenario insert 3 lease grant 9")
    report = console("load real.crank", "why r3 --report")
    assert '" --prefix) = "0"' in report
    assert "private" not in report
    assert "hidden" not in report


@pytest.mark.parametrize(
    ("setup", "line"),
    [([], "as c101: put a 1"), (["user add root:x", "auth enable"], "its user was named by a certificate")],
)
def test_a_certificate_needs_no_line_unless_it_names_the_user(console, tmp_path, setup, line):
    put = f"perform c101 guest 1 n1 ask /etcdserverpb.KV/Put CgFhEgEx cn:{b64('root')}"
    console(*LIVE, *setup, put, "run 1s", "save --branch real.orrery")
    console("load real.orrery", "save real.crank")
    assert line in (tmp_path / "real.crank").read_text()


def test_a_recording_with_work_that_is_in_no_file_stays_and_says_how_to_get_its_lines(recorded, console):
    recorded(lambda server: server.call("kv/put", key=b64("a"), value=b64("1")))
    printed = console("load real.orrery", "mark mine", "scenario")
    assert "`save FILE.crank`" in printed
    assert "--recorded" not in printed


def stale_read(server):
    server.call("kv/put", key=b64("/private/other"), value=b64("secret-text"))
    server.call("kv/put", key=b64("/private/mode"), value=b64("secret-old"))
    server.control("partition n2")
    server.call("kv/put", key=b64("/private/mode"), value=b64("secret-new"))
    server.call("kv/range", "n2", key=b64("/private/mode"), serializable=True)


def assert_has_pseudonyms(printed):
    report = printed[printed.index("## Why") :]
    assert "--recorded" in report
    assert "private" not in report
    assert "secret" not in report


def test_shrink_keeps_the_harm_and_the_release_of_a_recording(recorded, console):
    script = recorded(stale_read, "--preset", "v3.5.16")
    assert "--preset v3.5.16" in script
    assert "--bug" not in script
    printed = console("load real.orrery", "scenario shrink", "why request --report")
    assert re.search(r"Shrunk from \d+ lines to 4: line 4 still .* stale", printed)
    assert "# Before any edit" not in printed
    assert_has_pseudonyms(printed)


def test_a_find_keeps_the_mark_of_real_data(recorded, console, orrery, tmp_path):
    recorded(lambda server: server.call("kv/put", key=b64("/private/mode"), value=b64("secret-text")))
    printed = console("load real.orrery", "outcomes --find failed-write --faults crash", "why request --report")
    assert "window of 0" not in printed
    assert_has_pseudonyms(printed)
    orrery("fuzz", "real.crank", "--goal", "failed-write", "--only", "crash", "--finds", "1", "--save", "found", status=1)
    assert (tmp_path / "found/real-found.crank").stat().st_mode & 0o077 == 0
    assert_has_pseudonyms(console("load found/real-found.crank", "why request --report"))


@pytest.mark.parametrize(
    "changes",
    [
        ["scenario edit 3 put /private/mode secret-new"],
        ["crash n1", "crash n2", "get /private/mode", "scenario shrink"],
    ],
)
def test_the_mark_of_real_data_outlives_the_last_recorded_line(console, changes):
    assert_has_pseudonyms(console(*LIVE, "put /private/mode secret-old --recorded", *changes, "why request --report"))


def test_the_map_is_about_the_last_request_and_not_the_end_of_a_watch(console):
    lines = [*LIVE, "watch a --recorded", "put a 1 --via=n1 --recorded", "cancel w1 --kill"]
    printed = console(*lines, "outcomes --faults crash")
    assert "What could go wrong with `put a 1" in printed
    assert "fails, but takes effect" in printed


def test_a_login_is_a_line_and_later_calls_have_its_user(recorded):
    def program(server):
        server.call("auth/user/add", name="root", password="tiger-lily")
        server.call("auth/user/grant", user="root", role="root")
        server.call("auth/enable")
        server.call("auth/authenticate", name="root", password="wrong")
        token = server.call("auth/authenticate", name="root", password="tiger-lily")["token"]
        server.call("kv/put", "n2", token, key=b64("a"), value=b64("1"))

    script = recorded(program)
    assert "give every result" in script
    assert script.count("auth login") == 2
    assert re.search(r'put a 1 --via=n2 --user="root:bcrypt:', script)
    assert "tiger-lily" not in script


def test_renewals_at_an_interval_are_one_line_and_survive_a_saved_run(console):
    lines = [*LIVE, "lease grant 2 --name=a", "put k v --lease={a.id}", "lease keep-alive {a.id} --every=1s --times=5"]
    said = console(
        *lines,
        "run 2500ms --exact",
        "save half.orrery",
        "load half.orrery",
        "run 3s --exact",
        'expect leader.exists("k")',
        "run 2s",
        'expect not leader.exists("k")',
        "scenario",
    )
    assert "OK, 5 requests" in said


def test_endless_renewals_end_with_their_first_failure(console):
    said = console(
        *LIVE,
        "lease grant 2 --name=a",
        "lease keep-alive {a.id} --every=1s",
        "run 3500ms --exact",
        "lease revoke {a.id}",
        "run 9s",
        "scenario",
    )
    assert "1 of 5: lease is gone" in said


def test_a_recorded_watch_ends_with_its_connection(console):
    console(*LIVE, "watch a --via=n2 --recorded", "crash n2 for 1s", "run 5s", "put a 1", "run 1s", "expect w1.events == 0")


def test_a_reports_script_keeps_the_references_but_not_the_data(console):
    report = console(
        *LIVE,
        "lease grant 2 --name=a --recorded",
        "put /private/{a.id} secret-text --lease={a.id} --recorded",
        "lease keep-alive {a.id} --every=1s --recorded",
        "run 1500ms --exact",
        "partition n1",
        "run 6s --exact",
        "why lease L1 --report",
    )
    assert "--lease={a.id}" in report
    assert r"Without \`partition n1\`" in report
    assert "private" not in report
    assert "secret-text" not in report


@pytest.mark.parametrize(
    ("line", "error"),
    [
        ("put a 1 --lease={b.id}", "no earlier request has the name b"),
        ("get a --rev={a.id}", "expected a revision"),
        ("put a 1 --lease={p.id}", "has no lease or member"),
        ("lease keep-alive L1 --times=2", "--times needs --every"),
        ("auth login", "needs --user"),
        ('txn if mod("a" --from-key) = 0 then', "expected the end of the range, or --prefix"),
        ('txn if mod("a" "b" "c") = 0 then', "found"),
    ],
)
def test_a_mistake_is_explained(console, line, error):
    assert error in console(*LIVE, "lease grant 9 --name=a", "put p 1 --name=p", line, status=2)


def test_text_that_only_looks_like_a_reference_stays(console):
    console(*LIVE, "put p 1 --name=p", "put a {n1.id}{x.id}{p.rev}", 'expect n1.value("a") == "{n1.id}{x.id}{p.rev}"')
