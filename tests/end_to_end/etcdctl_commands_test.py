"""Holds the console's commands to etcdctl's deadlines, logins and exits."""

import pytest

CLUSTER = ("cluster 1 --as v3.6.4 --exact", "settle")
AUTH = ("put a 1", "user add root:pw", "auth enable")
CANDIDATES = ("etcdctl elect boss alice --name alice", "etcdctl elect boss bob --name bob")


@pytest.mark.parametrize(
    ("command", "is_done"),
    [("put a 2", False), ("del a", False), ("lease grant 60", False), ("compaction 2", True), ("user add u:pw", True)],
)
def test_the_login_counts_toward_the_timeout_of_most_commands(console, command, is_done):
    slow = ("freeze n1 for 1500ms", f"etcdctl {command} --user=root:pw --command-timeout=1s &", "run 3s")
    output = console(*CLUSTER, *AUTH, *slow, 'expect n1.value("a") == "1"')
    assert ("deadline exceeded" not in output) == is_done


@pytest.mark.parametrize(
    ("command", "waits"),
    [
        ("snapshot save s.db", True),
        ("snapshot save s.db --command-timeout=6s", False),
        ("user add u:pw", True),
        ("role list", True),
        ("lease list", True),
        ("lease timetolive L1", True),
        ("lease revoke L1", False),
        ("auth status", False),
    ],
)
def test_some_commands_have_no_timeout(console, command, waits):
    output = console(*CLUSTER, "lease grant 60", "freeze n1 for 8s", f"etcdctl {command} &", "run 10s")
    assert ("deadline exceeded" not in output) == waits


def test_an_observer_exits_if_its_watch_cannot_resume(console):
    compacted = ("put a 1", "put b 1", "put c 1", "compaction 5", "crash n1", "restart n1", "run 10s")
    assert "Error: elect: observer lost" in console(*CLUSTER, CANDIDATES[0], "etcdctl elect -l boss", *compacted)


def test_an_observer_follows_a_resignation_and_keeps_its_session(console):
    output = console(*CLUSTER, *CANDIDATES, "etcdctl elect -l boss", "cancel alice", "run 70s", "lease list")
    assert output.splitlines().count("bob") == 2
    assert "found 2 leases" in output


def test_a_candidate_whose_key_was_deleted_prints_nothing_and_goes_on(console):
    keys = console(*CLUSTER, *CANDIDATES, "get boss/ --prefix --keys-only --sort-by=CREATE")
    key = [line for line in keys.splitlines() if line.startswith("boss/")][-1]
    output = console(*CLUSTER, *CANDIDATES, f"del {key}", "cancel alice", "run 2s", "expect not bob.canceled")
    assert "Error" not in output
    assert "bob" not in output.splitlines()


def test_a_resignation_spares_a_key_that_was_created_anew(console):
    key = next(line for line in console(*CLUSTER, CANDIDATES[0]).splitlines() if line.startswith("boss/"))
    console(*CLUSTER, CANDIDATES[0], f"del {key}", f"put {key} other", "cancel alice", "run 1s", f'expect n1.exists("{key}")')
