"""A line has one meaning, which is etcdctl's, but stored runs and records keep the meaning that they had."""

import re
from pathlib import Path

import pytest

OLD_RUNS = Path(__file__).resolve().parents[1] / "golden/release-0.4.5"
LOGIN = ["settle", "user add root:pw", "role add root", "user grant-role root root", "auth enable"]


@pytest.fixture(params=["script", "prompt"])
def play(request, orrery, console, tmp_path):
    def as_script(*lines, status=0):
        (tmp_path / "lines.crank").write_text("\n".join(lines) + "\n")
        return orrery("play", "lines.crank", status=status, with_errors=True)

    return as_script if request.param == "script" else console


@pytest.mark.parametrize(
    ("flags", "is_granted"),
    [
        ("--preset v3.5.21", True),
        ("--as v3.5.21", True),
        ("--as v3.5.0", True),
        ("--as v3.5.28", False),
        ("--as v3.5.21 --exact=false", False),
    ],
)
def test_a_patch_number_means_that_release(play, flags, is_granted):
    assert ("granted with TTL" in play(f"cluster 1 {flags}", *LOGIN, "lease grant 10")) == is_granted


def test_the_fuzzer_simulates_the_named_release(orrery):
    found = orrery("fuzz", "--as", "v3.5.9", "--without", "reply_after_apply", "--seeds", "1..50", "--shrink", status=1)
    assert re.search(r"cluster \d .*--as v3\.5\.9 ", found)


def test_two_releases_are_refused(play):
    assert "name different releases" in play("cluster 1 --as v3.5.21 --preset v3.5.0", status=2)


def test_as_has_the_known_bugs_off_and_says_so(console):
    assert "`--preset v3.5.21` has" in console("cluster 1 --as v3.5.21", "expect count(n1.bugs) == 0")
    assert "switched off" not in console("cluster 1 --preset v3.5.21", "expect count(n1.bugs) > 0")
    assert "switched off" not in console("cluster 1 --as v3.5")
    console("cluster 1 --preset v3.5.0", "crash n1", "restart n1 --as v3.5.21", "expect count(n1.bugs) == 0")


def test_a_cluster_of_36_gets_the_etcdctl_of_36(play):
    assert "STORAGE VERSION" in play("cluster 1", "settle", "endpoint status -w table")


@pytest.mark.parametrize(("flag", "keys"), [("", 0), ("--ttl=60", 1)])
def test_the_lock_of_a_killed_holder_lasts_ten_seconds(play, flag, keys):
    play("settle", f"lock m --name=a {flag}", "cancel a --kill", "run 20s", f"expect leader.keys == {keys}")


@pytest.mark.parametrize(("flag", "canceled"), [("", "true"), ("--require-leader=false", "false")])
def test_a_watch_requires_a_leader(play, orrery, flag, canceled):
    play(
        "settle", f"watch a --endpoints=n1 {flag}", "partition n1", "run 8s", f"expect w1.canceled == {canceled}", "save a.orrery"
    )
    orrery("replay", "a.orrery")


def test_settle_finishes_an_election(play):
    play("cluster 3 --as v3.4", "settle", "campaign n2", "settle", "expect leader == n2")


def test_a_flag_of_another_subcommand_is_refused(play):
    assert "applies only to" in play("settle", "lease list --name svc", status=2)


@pytest.mark.parametrize(
    ("lines", "members"),
    [
        (["etcd &"], 1),
        (["ETCD_NAME=a ./bin/etcd --log-level=debug > etcd.log 2>&1 &"], 1),
        (["etcd --snapshot-count=5 &"], 1),
        (["etcd --name a --initial-cluster a=http://x:1,b=http://y:1,c=http://z:1 &", "etcd --name b &"], 3),
        (["etcd --discovery https://discovery.example/1 &"], 3),
        (["cluster 5", "etcd &"], 5),
    ],
)
def test_a_pasted_etcd_starts_the_members_that_it_names(console, lines, members):
    console(*lines, f"expect count(members) == {members}")


def test_the_restart_of_a_pasted_etcd_renews_its_lease(console):
    lines = ["etcd &", "etcdctl lease grant 60", "sleep 40", "stop n1", "restart n1", "sleep 3", "etcdctl lease timetolive L1"]
    assert re.search(r"remaining\(5\ds\)", console(*lines))


@pytest.mark.parametrize(
    ("run", "holds"),
    [
        ("lock-lasts-a-minute", "leader.keys == 2"),
        ("watch-without-leader", "not w1.canceled"),
        ("patch-is-ignored", "all id in leader.leases: leader.ttl(id) > 10"),
    ],
)
def test_an_old_run_keeps_its_meaning_when_it_is_edited_or_becomes_a_script(console, run, holds):
    edit = [f"open {OLD_RUNS / run}.orrery", "scenario insert 3 put added 1"]
    console(*edit, f"expect {holds}", "save edited.orrery", "save edited.crank")
    console("open edited.orrery", f"expect {holds}")
    console("load edited.crank", f"expect {holds}")


def test_an_old_record_keeps_its_points_in_a_lab_whose_lines_mean_something_else_now(orrery, tmp_path):
    part = ["cluster 1", "settle", "lock m --name=a", "cancel a --kill", "run 20s", "expect n1.keys == 1"]
    part += ["task Write a key.", "put k 1", 'goal n1.exists("k")', ""]
    (tmp_path / "mine").mkdir()
    (tmp_path / "mine/scenario.crank").write_text("\n".join([*part, "# Part 2", *part]))
    (tmp_path / "old.record").write_text("# Lab: mine\n\n# Part 1\n# Worlds:\n# Release: 0.4.5\nput k 2\n")
    assert "Part 1: 1 of 1" in orrery("grade", "mine", "old.record", status=1)


@pytest.mark.parametrize(
    "line",
    [
        "etcdctl put a 1 --user=root --password=pw",
        "etcdctl --password pw --user root put a 1",
        "etcdctl --debug --cacert ca.crt --dial-timeout=2s -d example.org put a 1 --user root:pw",
    ],
)
def test_etcdctl_takes_its_connection_flags(play, line):
    play(*LOGIN, line, 'expect leader.value("a") == "1"')


def test_a_password_without_a_user_is_an_error_in_a_script(orrery, tmp_path):
    (tmp_path / "lines.crank").write_text("etcdctl get a --password=pw\n")
    assert "1:26: --password needs --user" in orrery("play", "lines.crank", status=2, with_errors=True)


@pytest.mark.parametrize("version", ["v3.4", "v3.6"])
def test_a_separate_password_is_kept_like_a_joined_one(orrery, tmp_path, version):
    login = [f"cluster 1 --as {version}", *(line.replace(":pw", ":s3cret") for line in LOGIN)]
    (tmp_path / "lines.crank").write_text("\n".join([*login, "etcdctl put a 1 --user root --password s3cret", "save r.orrery\n"]))
    assert "s3cret" not in orrery("export", "lines.crank", "jsonl", "--trust")
    assert version == "v3.4" or "s3cret" not in (tmp_path / "r.orrery").read_text()
