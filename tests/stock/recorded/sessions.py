"""Short programs that use python-etcd3. run.py records one against `orrery serve`, and checks the lines that it becomes."""

import contextlib
import os
import sys
import threading
import time
import urllib.request

import etcd3
import grpc

ENDPOINTS = os.environ["ENDPOINTS"].split(",")


def fault(line):
    headers = {"Authorization": "Bearer " + os.environ["TOKEN"]}
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    opener.open(urllib.request.Request(os.environ["CONTROL"], line.encode(), headers)).close()


def connect(member, **options):
    host, port = ENDPOINTS[member - 1].removeprefix("http://").split(":")
    return etcd3.client(host, int(port), **options)


def may_fail():
    return contextlib.suppress(etcd3.exceptions.Etcd3Exception, grpc.RpcError)


def keys():
    client = connect(1)
    for i, value in enumerate([b"plain", b"two words", b"\x00\xff binary", b"", b"-1", b"then; else", b"$HOME | 'x' \"y\""]):
        client.put(f"/config/{i}", value)
    list(client.get_prefix("/config/", sort_order="descend", sort_target="value"))
    list(client.get_range("/config/2", "/config/5"))
    list(client.get_all(keys_only=True))
    client.replace("/config/5", "then; else", "and")
    client.put_if_not_exists("/config/0", "again")
    connect(2).get("/config/5", serializable=True)
    client.delete("/config/1", prev_kv=True)
    client.delete_prefix("/config/")


def leases():
    client = connect(2)
    kept, dropped = client.lease(2), client.lease(2, lease_id=77)
    client.put(f"/services/{kept.id}", "up", lease=kept)
    client.put("/services/old", "up", lease=dropped)
    client.add_watch_prefix_callback("/services/", lambda response: None)
    for _ in range(5):
        time.sleep(0.6)
        kept.refresh()
    client.get_lease_info(kept.id)
    client.get_lease_info(77)
    kept.revoke()


def members():
    client = connect(3)
    client.status()
    time.sleep(5.2)  # etcd adds a member only when the others have been connected for five seconds
    added = client.add_member(["http://127.0.0.1:42380"])
    client.put(f"/members/{added.id:x}", "joining")
    client.remove_member(added.id)
    list(client.members)
    list(client.list_alarms())
    client.defragment()


def counters():
    def count(member):
        client = connect(member)
        for _ in range(4):
            value, meta = client.get("/count")
            client.transaction([client.transactions.mod("/count") == meta.mod_revision],
                               [client.transactions.put("/count", str(int(value) + 1))], [client.transactions.get("/count")])

    connect(1).put("/count", "0")
    threads = [threading.Thread(target=count, args=(member,)) for member in (1, 2, 3)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()


def watches():
    client, writer = connect(1), connect(3)
    first = writer.put("/tasks/1", "new").header.revision
    old = client.add_watch_prefix_callback("/tasks/", lambda response: None, start_revision=first, prev_kv=True)
    client.add_watch_callback("/tasks/2", lambda response: None)
    time.sleep(0.3)
    writer.put("/tasks/2", "new")
    client.cancel_watch(old)
    last = writer.put("/tasks/2", "done").header.revision
    writer.compact(last, physical=True)
    with may_fail():
        client.add_watch_callback("/tasks/1", lambda response: None, start_revision=first)
    time.sleep(0.3)


def write(clients, count, faults):
    for i in range(count):
        if i in faults:
            fault(faults[i])
        with may_fail():
            clients[i % len(clients)].put("/state", f"step {i}")
        with may_fail():
            clients[(i + 1) % len(clients)].get("/state", serializable=i % 2 == 0)
        time.sleep(0.1)


def everyone(timeout):
    return [connect(member, timeout=timeout) for member in (1, 2, 3)]


def stale_reads():
    write(everyone(0.4), 12, {2: "partition n2", 8: "heal"})


def no_quorum():
    write([connect(1, timeout=9)], 4, {1: "crash n2\ncrash n3", 2: "restart n2"})


def slow_disk():
    write(everyone(1), 9, {2: "disk n1 slow 150ms\ndisk n2 slow 150ms", 6: "disk n1 ok\ndisk n2 ok"})


def expired_lease():
    client = connect(1, timeout=0.5)
    lease = client.lease(2)
    client.put("/workers/a", "alive", lease=lease)
    connect(2).add_watch_prefix_callback("/workers/", lambda response: None)
    for i in range(9):
        if i in (2, 8):
            fault("freeze n1" if i == 2 else "thaw n1")
        time.sleep(0.4)
        with may_fail():
            lease.refresh()
    with may_fail():
        client.put("/workers/a", "back", lease=lease)


def rolling_restart():
    write(everyone(0.6), 14, {1: "stop n1", 4: "restart n1", 7: "stop n2", 10: "restart n2"})


if __name__ == "__main__":
    globals()[sys.argv[1].replace("-", "_")]()
    os._exit(0)  # the library's watch thread never ends
