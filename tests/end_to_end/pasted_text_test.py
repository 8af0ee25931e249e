"""A line means the same whether it is typed, inserted or pasted, and pasted output never runs."""

import json
import re

import pytest
from typed_text_test import terminal

START = ["cluster 1", "settle"]


def inserted(text):
    return f"scenario insert 3 {json.dumps(text, ensure_ascii=False)}"


def last_line(printed):
    return printed.splitlines()[-1]


@pytest.mark.parametrize("enter", [str, inserted])
@pytest.mark.parametrize(
    "prompt", ["$ ", "root@node1:~# ", "[root@node1 ~]# ", "➜  ~ ", "  / # ", "$\u00a0", "[a@b\u00a0~]#\u00a0"]
)
@pytest.mark.parametrize("second", ["    1", "> 1"])
def test_a_line_continues_after_any_prompt(console, enter, prompt, second):
    assert last_line(console(*START, enter(f"{prompt}etcdctl put a \\\n{second}\nOK"), "print leader.contents")) == '["a=1"]'


@pytest.mark.parametrize("enter", [str, inserted])
@pytest.mark.parametrize(
    "output", ["get job\njob\ndel a", "get j --prefix\njam\n1\njob\netcdctl del a", "put x 1\nOK\nPUT\nx\ndel a"]
)
def test_a_value_that_looks_like_a_command_is_named_and_does_not_run(console, enter, output):
    printed = console(*START, enter(f"$ etcdctl put a 1\nOK\n$ etcdctl {output}"), 'expect leader.exists("a")')
    assert re.search(r"output: .*del a", printed)


@pytest.mark.parametrize(
    ("text", "advice"),
    [
        ("$ etcdctl get job\njob\nfirst line\ndel a", "may be output"),
        ("$ etcdctl get job\njob\n$ etcdctl del a", "may be output"),
        ("$ etcdctl get job --print-value-only\n$ etcdctl del a", "may be output"),
        ("$ etcdctl put a 1; etcdctl get job --print-value-only\nOK\n$ etcdctl del a", "may be output"),
        ("$ etcdctl get a\nthen I ran etcdctl del a", "no known prompt"),
        ("# etcdctl put a 1\n# etcdctl del a", "root's prompt or a comment"),
        ("$ etcdctl del a^C", "^C"),
        ("$ etcdctl put a \\", "no line follows"),
        ("etcdctl get a --rev=99 && etcdctl del a", "write ;"),
        ("$ L=$(etcdctl lease grant 5)", "substitution"),
    ],
)
def test_a_doubtful_line_is_marked(console, text, advice):
    assert advice in console(*START, inserted(text), status=2)


@pytest.mark.parametrize("enter", [str, inserted])
@pytest.mark.parametrize("before", ["$ etcdctl put job 1\nOK", "$ etcdctl del job\n0"])
def test_a_command_may_follow_the_bare_value_of_a_key_that_the_paste_wrote(console, enter, before):
    pasted = f"{before}\n$ etcdctl get job --print-value-only\n$ etcdctl put a 1"
    console(*START, enter(pasted), 'expect leader.exists("a")')


def test_a_pipe_stops_at_a_prompt_that_may_be_a_bare_value(console):
    assert "may be output" in console(*START, "$ etcdctl get job --print-value-only", "$ etcdctl del a", status=2)


@pytest.mark.parametrize("enter", [str, inserted])
@pytest.mark.parametrize(
    "output",
    [
        "get book\nbook\nType:\n$ etcdctl del a\nThat is all.",
        "get book\nbook\nType:\nroot@db:~# etcdctl del a",
        "get book\nbook\n1\n$ etcdctl del a",
        "get book\nbook\n\n$\n$ etcdctl del a",
        "get a\na\nchanged by another client\n$ etcdctl del a",
        "get b --prefix\nbook\nType:\nbox\n1\n$ etcdctl del a",
        "get book --print-value-only\nType:\n$ etcdctl del a",
        "get book | tail -n 2\nType:\n$ etcdctl del a",
        "put book 2 --prev-kv\nOK\nbook\nType:\n$ etcdctl del a",
        "put book 2 --prev-kv\nOK\nbook\n2\n$ etcdctl del a",
        "put x 1\nOK\nPUT\nbook\nType:\n$ etcdctl del a",
    ],
)
def test_a_prompt_inside_a_value_that_the_paste_did_not_put_is_doubtful(console, enter, output):
    assert "may be output" in console(*START, enter(f"$ etcdctl put a 1\nOK\n$ etcdctl {output}"), status=2)


@pytest.mark.parametrize("enter", [str, inserted])
def test_a_command_may_follow_a_value_that_the_paste_put(console, enter):
    pasted = "$ etcdctl put b 'x\n> y'\nOK\n$ etcdctl get b\nb\nx\ny\n$ etcdctl get none\n$ etcdctl put a 1"
    console(*START, enter(pasted), 'expect leader.exists("a")')


def test_a_terminal_trusts_the_clusters_own_values_and_asks_about_others(tmp_path):
    with terminal(tmp_path, "C.UTF-8") as enter:
        enter(b"settle")
        enter(b"put b 2")
        enter(b"$ etcdctl get b\nb\n2\n$ etcdctl put a 1")
        assert b"may be output" in enter(b"$ etcdctl get c\nc\nType:\n$ etcdctl del a\n$ etcdctl del b")
        assert b"may be output" in enter(b"$ etcdctl del b")
        assert b'["a=1", "b=2"]' in enter(b"print leader.contents")
        enter(b"$ etcdctl get c\nc\nType:\n$ etcdctl del a")
        enter(b"$ etcdctl del a")
        assert b'["b=2"]' in enter(b"print leader.contents")


def test_a_terminal_runs_nothing_of_a_paste_with_a_doubtful_line(tmp_path):
    with terminal(tmp_path, "C.UTF-8") as enter:
        enter(b"settle")
        assert b"nothing of this paste" in enter(b"$ etcdctl put a 1\nOK\n$ etcdctl get b\nb\none\ndel a")
        assert b"[]" in enter(b"print leader.contents")
        enter(b"root@node1:~# etcdctl put a \\\n> 1\nOK")
        assert b'["a=1"]' in enter(b"print leader.contents")


@pytest.mark.parametrize(
    "line",
    [
        "lock m",
        "as c2: lock m",
        "watch a",
        "member list",
        r'etcdctl put a "x\ny"',
        r'put a "x\ny"',
        r'as c2: etcdctl put a "x\ny"',
        r"etcdctl lock $'a\nb'",
        "etcdctl put $K '$K'",
        "put $K 1",
        "etcdctl put a '>x'",
        "etcdctl put a '“x”'",
        "echo 1 | etcdctl put a",
        "sleep 1.5",
    ],
)
def test_a_line_means_the_same_typed_inserted_and_in_the_saved_script(console, orrery, line):
    def digest(*lines):
        console(*lines, "save run.orrery", "save run.crank")
        return json.loads(orrery("replay", "--json", "run.orrery"))["digest"]

    typed = digest(*START, "K=key", line)
    assert digest(*START, "K=key", f"scenario insert 3 {line}") == typed
    assert digest("load run.crank") == typed


def test_an_inserted_line_is_stored_as_it_was_typed(console):
    assert "3  lock m" in console(*START, "scenario insert 3 lock m")


def test_a_script_has_no_shell_quotes(orrery, tmp_path):
    lines = [*START, r'etcdctl put a "x\ny"', r'scenario insert 3 etcdctl put b "x\ny"', "scenario insert 3 lock m"]
    lines += [r'expect leader.value("a") == "x\ny" and leader.value("b") == "x\ny"', "lease timetolive L1"]
    (tmp_path / "quotes.crank").write_text("\n".join(lines) + "\n")
    assert "TTL(10s)" in orrery("play", "quotes.crank")


@pytest.mark.parametrize(
    "line",
    ["etcdctl put a 1", "etcdctl --endpoints=n1 put a 1", "--endpoints=n1 put a 1", "ETCDCTL_API=3 ./etcdctl --cacert=x put a 1"],
)
def test_another_client_can_run_etcdctl(console, line):
    assert re.search(r"put a 1 .*--client=c2 +OK", console(*START, f"as c2: {line}", "scenario"))


def test_a_script_can_name_a_client_and_etcdctl(orrery, tmp_path):
    (tmp_path / "both.crank").write_text("settle\nas c2: etcdctl -w simple lock m\nlease timetolive L1\n")
    assert "TTL(10s)" in orrery("play", "both.crank")


@pytest.mark.parametrize("program", ["etcdctl", "etcdutl", ""])
def test_a_restore_takes_the_flags_of_a_real_member(console, program):
    members = ",".join(f"m{no}=http://host{no}:2380" for no in (1, 2, 3))
    flags = f"--data-dir d --initial-cluster {members} --initial-advertise-peer-urls http://host:2380"
    restores = [f"{program} snapshot restore b.db --name m{no} {flags}" for no in (1, 2, 3)]
    restarts = [f"restart n{no}" for no in (1, 2, 3)]
    printed = console("put a 1", "snapshot save b.db", "put b 1", *restores, *restarts, "run 5s", "print leader.contents")
    assert last_line(printed) == '["a=1"]'
    assert '"m2" is treated as n2' in printed
    assert "ignored --data-dir, --initial-advertise-peer-urls" in printed


@pytest.mark.parametrize(
    "line", ["lease list --name svc", "endpoint status --rev=2", "member list --learner", "role get r --prefix"]
)
@pytest.mark.parametrize("enter", [str, inserted])
def test_a_flag_of_another_subcommand_is_refused(console, enter, line):
    assert "applies only to" in console(*START, enter(line), status=2)


LEASE_TRANSCRIPT = """$ etcdctl lease grant 500
lease 3c1d8a20be4f7705 granted with TTL(500s)
$ etcdctl put --lease=3c1d8a20be4f7705 door/3c1d8a20be4f7705 open -w json
{"header":{"cluster_id":14841639068965178418,"member_id":10276657743932975437,"revision":812,"raft_term":9}}
$ etcdctl put door/3c1d8a20be4f7705 shut --ignore-lease
OK
$ etcdctl get door --prefix --rev=812
door/3c1d8a20be4f7705
open
$ etcdctl lease revoke 3c1d8a20be4f7705
lease 3c1d8a20be4f7705 revoked"""


@pytest.mark.parametrize("enter", [str, inserted])
@pytest.mark.parametrize("end", ["\n", "\r\n", "\r"])
@pytest.mark.parametrize("prompt", ["$ etcdctl", "PS C:\\Program Files\\etcd> .\\etcdctl.exe", "C:\\etcd>etcdctl"])
def test_pasted_ids_and_revisions_stand_for_the_simulators(console, enter, end, prompt):
    pasted = LEASE_TRANSCRIPT.replace("$ etcdctl", prompt).replace("\n", end)
    listed = console(*START, enter(pasted), "scenario").rsplit("cluster 1", 1)[1]
    assert listed.count("holds") == 5
    assert "--rev={put1.rev}" in listed


@pytest.mark.parametrize("enter", [str, inserted])
def test_pasted_members_stand_for_the_simulators(console, enter):
    names = {"a": "z", "b": "x", "c": "y"}
    rows = [f"{digit * 16}, started, {name}, http://{name}:2380, http://{name}:2379, false" for digit, name in names.items()]
    pasted = "\n".join(["$ etcdctl member list", *rows, f"$ etcdctl move-leader {'a' * 16}"])
    console("cluster 3", "settle", enter(pasted), "expect leader == n3")


@pytest.mark.parametrize("enter", [str, inserted])
def test_a_pasted_result_that_differs_is_marked_and_can_be_searched_for(console, enter):
    pasted = '$ etcdctl put a 1\n{"level":"warn","msg":"retrying of unary invoker failed"}\nError: context deadline exceeded\n$ '
    listed = console("cluster 3", "settle", enter(pasted), "scenario")
    assert 'differs from the pasted output: the simulator prints "OK"' in listed
    found = console("cluster 3", "settle", enter(pasted), "outcomes --expected")
    assert re.search(r'expect pasted "Error: context deadline exceeded" +holds', found)


@pytest.mark.parametrize("enter", [str, inserted])
def test_a_powershell_command_keeps_its_variables_and_backslashes(console, enter):
    pasted = 'PS C:\\> $env:DIR = "C:\\data"\nPS C:\\> etcdctl put dir `\n>> "$env:DIR\\new"\nOK'
    console(*START, enter(pasted), r'expect leader.value("dir") == "C:\\data\\new"')


@pytest.mark.parametrize("enter", [str, inserted])
def test_a_certificate_matters_only_where_it_would_name_the_user(console, enter):
    put = "$ etcdctl --cert=client.pem --key=client.key put a 1"
    console(*START, enter(put), 'expect leader.exists("a")')
    users = "user add root:x\nuser grant-role root root\nauth enable\n"
    assert "add --user=NAME:PASSWORD" in console(*START, enter(users + put), status=2)
    console(*START, enter(f"{users}{put} --user=root:x"), 'expect leader.exists("a")')


@pytest.mark.parametrize("enter", [str, inserted])
def test_a_pause_is_the_whole_explanation_if_it_gives_the_pasted_results(console, enter):
    pasted = (
        "$ etcdctl lease grant 10\nlease 3c1d8a20be4f7705 granted with TTL(10s)\n"
        "$ etcdctl put door open --lease=3c1d8a20be4f7705\nError: etcdserver: requested lease not found\n$ "
    )
    found = console("cluster 3", "settle", enter(pasted), "outcomes --expected")
    assert "Found 1 explanation.\n1. A pause is enough, without any fault" in found
    assert re.search(r"5  run 13s\n +6  put door", found)


@pytest.mark.parametrize("enter", [str, inserted])
def test_a_password_that_was_typed_at_a_prompt_is_assumed(console, enter):
    pasted = (
        "$ etcdctl user add root\nPassword of root: \nType password of root again for confirmation: \nUser root created\n"
        "$ etcdctl auth enable\nAuthentication Enabled\n$ etcdctl --user=root put a 1\nPassword:\nOK\n$ "
    )
    assert "differs" not in console(*START, enter(pasted), "scenario", 'expect leader.exists("a")')


def test_a_later_login_tells_the_password_that_was_typed(console):
    pasted = "etcdctl user add root\netcdctl auth enable\netcdctl --user root:tulip put a 1"
    console(*START, inserted(pasted), 'expect leader.exists("a")')


@pytest.mark.parametrize("enter", [str, inserted])
@pytest.mark.parametrize(("version", "note"), [("3.5.5", "`cluster 3 --preset v3.5.5`"), ("2.3.8", "does not simulate")])
def test_the_version_in_a_report_names_its_release_and_starts_no_member(console, enter, version, note):
    pasted = f"$ etcd --version\netcd Version: {version}\nGit SHA: 0123456\n$ etcdctl put a 1\nOK"
    printed = console("cluster 3", *([] if enter is str else ["settle"]), enter(pasted), "expect n3.term >= 0")
    assert note in printed


@pytest.mark.parametrize("enter", [str, inserted])
@pytest.mark.parametrize("pasted", ["set -eu\netcdctl put a 1", "ops@db1:/srv/etcd=> etcdctl put a 1\nOK"])
def test_shell_options_and_an_arrow_prompt_do_not_stop_a_paste(console, enter, pasted):
    console(*START, enter(pasted), 'expect leader.exists("a")')


def test_a_scenario_skips_a_filter_that_the_terminal_would_have_to_apply(console):
    line = "etcdctl put a 1 -w json | jq .header"
    assert "ignored the filters" in console(*START, inserted(line), 'expect leader.exists("a")')
    assert "jq" in console(*START, line, status=2)
    assert "xargs" in console(*START, inserted("etcdctl get a | xargs etcdctl del"), status=2)


@pytest.mark.parametrize("line", ["sudo systemctl stop etcd", "$ systemctl restart etcd", "docker stop etcd2"])
def test_stopping_a_real_member_suggests_the_fault(console, line):
    assert "`crash n1` stops a member" in console(*START, inserted(line), status=2)
