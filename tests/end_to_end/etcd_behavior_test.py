"""Holds the simulated server and client to what etcd's releases do in rare cases."""

import pytest

LEARNER = ("put a 1", "member add n2 --learner --peer-urls=http://127.0.0.1:22380", "join n2", "run 3s")
PERIODIC = "--auto-compaction-mode=periodic --auto-compaction-retention=20s"


def exactly(release, members=1):
    return f"cluster {members} --as {release}\nsettle election"


@pytest.mark.parametrize(("release", "compacted"), [("v3.4.23", "< 3"), ("v3.6.14", "== 3")])
def test_an_idle_round_restarts_the_compactors_wait_only_before_36(console, release, compacted):
    console(
        f"cluster 1 --as {release} {PERIODIC}", "run 45s", "put a 1", "put a 2", "run 28s", f"expect n1.compacted {compacted}"
    )


def test_a_failed_periodic_compaction_is_tried_again(console):
    refused = ("put a 1", "run 1s", "hold n1 apply", "quietly repeat 5100 put b % &", "run 45s", "release", "run 6s")
    console(f"cluster 1 {PERIODIC}", "settle election", *refused, "expect n1.compacted == 2")


@pytest.mark.parametrize(("release", "is_rejected"), [("v3.5.15", True), ("v3.5.2", False), ("v3.5", False)])
def test_a_member_that_lags_by_one_entry_rejects_a_new_token(console, release, is_rejected):
    setup = (
        f"cluster 3 --as {release}",
        "settle election",
        "user add root:pw",
        "auth enable",
        "run 1s",
        "link n3->n1 latency 300ms",
    )
    user = "--user=root:pw --keep-token"
    output = console(*setup, f"get k --consistency=s {user} --endpoints=n3", f"put k 1 {user} --endpoints=n1")
    assert ("invalid auth token" in output) == is_rejected


def test_a_learner_ends_a_watch_from_36_on(console):
    output = console(
        exactly("v3.6.14"), *LEARNER, "watch a --rev=2 --endpoints=n2 &", "run 3s", "expect w1.canceled and w1.events == 0"
    )
    assert "not supported for learner" in output


def test_an_older_client_waits_until_the_learner_is_promoted(console):
    waits = ("watch a --rev=2 --endpoints=n2 &", "run 3s", "expect w1.events == 0")
    console(exactly("v3.4.23"), *LEARNER, *waits, "member promote n2", "run 2s", "expect w1.events == 1")


@pytest.mark.parametrize(
    ("release", "url", "is_valid"),
    [
        ("v3.6.14", "http://::1:22380", False),
        ("v3.6.14", "http://[::1]:22380", True),
        ("v3.6.14", "http://127.0.0.1:22380x", False),
        ("v3.6.14", "http://127.0.0.1:22380/", False),
        ("v3.6.14", "HTTP://127.0.0.1:22380", True),
        ("v3.5.13", "unix:///peers/n2.sock", True),
        ("v3.5.12", "unix:///peers/n2.sock", False),
    ],
)
def test_peer_urls_are_parsed(console, release, url, is_valid):
    assert ("added to cluster" in console(exactly(release), f'member add n2 --peer-urls="{url}"')) == is_valid


def test_the_client_refuses_an_update_that_etcd_would_take(console):
    assert "expected peer URLs" in console(exactly("v3.6.14"), "member update n1 --peer-urls=nowhere", status=2)


@pytest.mark.parametrize(("release", "events"), [("v3.4.23", 2), ("v3.4.24", 1), ("v3.4", 1)])
def test_an_old_client_repeats_an_event_after_a_progress_notification(console, release, events):
    notified = ("settle election", "watch a", "put a 1", "run 1s", "progress", "run 1s")
    console(f"cluster 1 --as {release}", *notified, "crash n1", "restart n1", "run 5s", f"expect w1.events == {events}")


def test_an_overloaded_member_still_proposes_a_membership_change(console):
    overloaded = ("run 6s", "hold n3 apply", "quietly repeat 5100 put a % --endpoints=n1", "put z 1 --endpoints=n3")
    add = "member add n4 --learner --peer-urls=http://127.0.0.1:42380 --endpoints=n3"
    assert "too many requests" in console(exactly("v3.6.14", 3), *overloaded, add, "expect count(n1.learners) == 1")


@pytest.mark.parametrize(("release", "error"), [("v3.6.14", "key not found"), ("v3.7.1", "lease not found")])
def test_the_order_of_a_transactions_checks(console, release, error):
    assert error in console(exactly(release), 'txn if version("a") = "0" then put a --ignore-value --lease=5')


def test_a_read_leaves_a_member_that_is_down(console):
    console(
        "cluster 3", "settle", "put a 1", "run 3s", "as c2: get a &", "step 5", "crash n3", "run 6s", 'expect c2.told("a") == "1"'
    )


def test_a_software_transaction_fails_at_a_member_that_lags(console):
    lagging = ("cluster 3", "settle election", "link n3->n1 latency 20ms", "put a 10 --endpoints=n3", "put b 10 --endpoints=n3")
    assert "future revision" in console(*lagging, "transfer a b 1 --isolation=serializable --endpoints=n3,n1")


@pytest.mark.parametrize(
    ("flag", "outcome"), [("--ignore-expiry", "holds(B) and holds(C)"), ("", "not holds(B) and not holds(C)")]
)
def test_candidates_without_leases_all_win_if_they_ignore_their_sessions(console, flag, outcome):
    waiting = [f"elect svc {name} --name {name} --ttl=2 {flag}" for name in "BC"]
    ended = ("lease revoke L2", "lease revoke L3", "run 3s", "cancel A", "run 1s")
    console("cluster 1", "settle election", "elect svc A --name A", *waiting, *ended, f"expect {outcome}")


@pytest.mark.parametrize(
    ("release", "flag", "holders"), [("v3.4.3", "--ignore-expiry", 2), ("v3.4.3", "", 0), ("v3.5.0", "--ignore-expiry", 0)]
)
def test_waiters_without_leases_all_get_a_bare_mutex_only_in_an_early_release(console, release, flag, holders):
    waiting = [f"lock job --name {name} --ttl=2 {flag}" for name in "BC"]
    ended = ("lease revoke L2", "lease revoke L3", "run 3s", "cancel A", "run 1s")
    console(exactly(release, 1), "settle election", "lock job --name A", *waiting, *ended, f"expect holders == {holders}")


@pytest.mark.parametrize(("release", "is_endless"), [("v3.4.23", True), ("v3.4.32", False), ("v3.5.13", True), ("v3.6.4", False)])
@pytest.mark.parametrize("length", ["3s", "3200ms"])
def test_a_deposed_leader_of_an_early_release_reports_an_endless_lease(console, release, is_endless, length):
    question = "etcdctl lease timetolive L1 --endpoints=n2"
    setup = (exactly(release, 3), "move-leader n3", "run 1s", "lease grant 60", question)
    answer = console(*setup, f"partition n3 for {length} --silent", question).splitlines()[-1]
    assert "remaining(" in answer
    assert ("remaining(9223372036s)" in answer) == is_endless


@pytest.mark.parametrize(
    ("release", "refusal"),
    [
        ("v3.4.13", "permission denied"),
        ("v3.4.23", ""),
        ("v3.4.25", "invalid auth token"),
        ("v3.5.5", "permission denied"),
        ("v3.5.6", ""),
        ("v3.6.4", "invalid auth token"),
    ],
)
def test_a_new_watch_on_a_stream_with_an_expired_token_depends_on_the_release(console, release, refusal):
    setup = (f"cluster 1 --as {release} --exact --auth-token-ttl 10", "settle", "user add root:pw", "auth enable")
    watches = ("watch a --user root:pw --keep-token", "run 12s", "watch b --user root:pw --keep-token --with w1 &", "run 1s")
    puts = ("put a 1 --user root:pw", "put b 1 --user root:pw", "run 1s")
    output = console(*setup, *watches, *puts, f"expect w1.events == 1 and w2.events == {0 if refusal else 1}")
    assert refusal in output


def test_a_watch_from_the_empty_key_is_checked_as_one_from_the_smallest(console):
    users = ("user add root:pw", "user add u:pw", "role add r", "user grant-role u r", 'role grant-permission r read "" --prefix')
    watch = ("auth enable", 'watch "" z --user=u:pw', "put k v --user=root:pw", "run 1s", "expect w1.events == 1")
    console(exactly("v3.6.4"), *users, *watch)


@pytest.mark.parametrize(("state", "panic"), [("existing", "tocommit"), ("new", "already been bootstrapped")])
def test_the_initial_cluster_state_decides_how_a_wiped_member_fails(console, state, panic):
    wiped = (exactly("v3.4.23", 3), "move-leader n3", "put a 1", "stop n2", "wipe n2")
    assert panic in console(*wiped, f"restart n2 --initial-cluster-state {state}", "run 3s")


def test_a_member_with_data_ignores_the_initial_cluster_state(console):
    restart = ("crash n2", "restart n2 --initial-cluster-state existing", "run 3s")
    console(exactly("v3.6.4", 3), "put a 1", *restart, 'expect n2.exists("a")')
