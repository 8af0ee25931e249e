"""Tests code that uses python-etcd3 against a failover, a compaction and a partition. Run it with `pytest`."""

from collections.abc import Iterator
from typing import Any

import etcd3
import grpc
import pytest
from conftest import Orrery

# python-etcd3's watch thread ends with an exception whenever its client is closed.
pytestmark = pytest.mark.filterwarnings("ignore::pytest.PytestUnhandledThreadExceptionWarning")


def connect(endpoint: str) -> Any:
    host, port = endpoint.rsplit(":", 1)
    return etcd3.client(host, int(port), timeout=60)


def mirror(endpoints: list[str], prefix: str) -> Iterator[dict[bytes, bytes]]:
    """The code under test. It yields the keys under a prefix at the start and after each change.

    When its member fails, it resumes at the next one. When the events that it missed are compacted, it lists again.
    """
    keys: dict[bytes, bytes] = {}
    revision = 0  # 0 = it has to list
    while True:
        with connect(endpoints[0]) as client:
            try:
                if revision == 0:
                    listed = client.get_prefix_response(prefix)
                    keys, revision = {kv.key: kv.value for kv in listed.kvs}, listed.header.revision
                    yield keys
                events, _ = client.watch_prefix(prefix, start_revision=revision + 1)
                for event in events:
                    if isinstance(event, etcd3.events.DeleteEvent):
                        del keys[event.key]
                    else:
                        keys[event.key] = event.value
                    revision = event.mod_revision
                    yield keys
            except etcd3.exceptions.RevisionCompactedError:
                revision = 0
            except (etcd3.exceptions.ConnectionFailedError, grpc.RpcError):
                endpoints = endpoints[1:] + endpoints[:1]


def test_a_watcher_survives_a_failover_and_a_compaction(orrery: Orrery) -> None:
    leader = orrery.leader()
    leader_first = sorted(orrery.endpoints.values(), key=lambda endpoint: endpoint != orrery.endpoints[leader])
    states = mirror(leader_first, "/jobs/")
    assert next(states) == {}
    orrery.run("put /jobs/a 1")  # revision 2
    assert next(states) == {b"/jobs/a": b"1"}

    # The watcher cannot reconnect between these lines, so it always misses revision 3.
    orrery.run("crash leader", "settle quorum", "del /jobs/a", "put /jobs/b 2", "compact 4", "settle")
    assert next(states) == {b"/jobs/b": b"2"}

    orrery.run("put /jobs/c 3")
    assert next(states) == {b"/jobs/b": b"2", b"/jobs/c": b"3"}


def write_if_owner(client: Any, lock: Any, key: str, value: str) -> bool:
    """The code under test. The write is fenced: etcd itself checks that the lock is still held."""
    succeeded, _ = client.transaction(
        compare=[client.transactions.value(lock.key) == lock.uuid], success=[client.transactions.put(key, value)], failure=[]
    )
    return bool(succeeded)


def test_a_lock_is_lost_in_a_partition(orrery: Orrery) -> None:
    isolated = orrery.leader()
    other = next(name for name in orrery.endpoints if name != isolated)
    with connect(orrery.endpoints[isolated]) as alice, connect(orrery.endpoints[other]) as bob:
        alices_lock, bobs_lock = alice.lock("job", ttl=60), bob.lock("job", ttl=60)
        assert alices_lock.acquire()
        assert write_if_owner(alice, alices_lock, "/result", "alice")

        # The majority elects a leader, which lets the lease expire. This minute takes no real time.
        orrery.run(f"partition {isolated}", 'until not exists(leader, "/locks/job") within 2m')
        assert bobs_lock.acquire()
        assert write_if_owner(bob, bobs_lock, "/result", "bob")

        orrery.run("heal", "settle quorum")
        assert not write_if_owner(alice, alices_lock, "/result", "alice again")
        assert alice.get("/result")[0] == b"bob"
