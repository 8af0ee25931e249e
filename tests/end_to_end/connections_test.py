"""Holds the simulated network to what the kernel does with connections whose packets are dropped."""

import re

import pytest

CLUSTER = ("cluster 3 --as v3.6.4 --exact", "settle election", "move-leader n3", "run 1s")
RENEWER = ("lease grant 15", "put k alive --lease=L1", "etcdctl lease keep-alive L1 --endpoints=n1,n2", "run 1s")


@pytest.mark.parametrize("cut", ["c1<->n1 --silent", "c1->n1 --silent", "n1->c1 --silent", "c1<->n1"])
def test_a_client_leaves_a_member_that_acknowledges_nothing_for_six_seconds(console, cut):
    output = console(*CLUSTER, *RENEWER, f"cut {cut}", "run 21s", 'expect n2.exists("k")')
    assert "expired or revoked" not in output


def test_a_paused_member_still_acknowledges_so_only_a_ping_times_out(console):
    output = console(*CLUSTER, *RENEWER, "freeze n1", "run 21s", 'expect not n2.exists("k")')
    assert "expired or revoked" in output


def test_a_connection_that_the_client_has_closed_delivers_nothing(console):
    def in_flight(time):
        output = console(*CLUSTER, *RENEWER, "cut c1<->n1 --silent", f"run {time}", "show network")
        return re.findall(r"message c1->n1 \S+ (.*) \d+", output)

    assert in_flight("9s") == ["lease keep-alive request, call"]
    # After a heal, the member learns only that the stream has ended.
    assert in_flight("12s") == ["end of call"]


@pytest.mark.parametrize(("idle", "is_renewed"), [("12s", True), ("1s", False)])
def test_a_follower_gives_up_a_dial_but_not_a_request_on_an_open_connection(console, idle, is_renewed):
    renewal = "etcdctl lease keep-alive --once L1 --endpoints=n1"
    lines = (*CLUSTER, "lease grant 60", renewal, f"run {idle}", "partition n3 --silent", f"{renewal} &", "run 8s")
    assert console(*lines).count("keepalived with") == (2 if is_renewed else 1)


@pytest.mark.parametrize(("kind", "effect"), [("", "not"), ("--silent", "")])
def test_only_a_silent_partition_keeps_a_proposal_that_is_in_flight(console, kind, effect):
    fault = (f"when n3:MsgProp partition n1 {kind}", "put a 1 --endpoints=n1 &", "run 60s")
    console(*CLUSTER, *fault, "heal", "run 3s", f'expect {effect} n3.exists("a")')


def test_a_plain_cut_loses_a_clients_request_that_is_in_flight(console):
    console(*CLUSTER, "put a 1 --endpoints=n1 &", "cut c1->n1", "run 60s", "heal", "run 3s", 'expect not n3.exists("a")')


def test_a_snapshot_that_a_cut_has_lost_is_sent_again(console):
    behind = ("crash n1", "quietly repeat 30 put a %", "hold n3->n1 MsgSnap", "restart n1", "run 1s")
    lost = ("expect messages(n3->n1, MsgSnap) == 1", "partition n1", "expect messages(n3->n1) == 0", "release", "heal")
    flags = " --snapshot-count 10 --snapshot-catchup-entries 2"
    console(CLUSTER[0] + flags, *CLUSTER[1:], *behind, *lost, "run 2s", 'expect n1.exists("a")')
