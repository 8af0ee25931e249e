"""What users of etcd3gw do, over JSON. Usage: with_etcd3gw.py HOST:PORT"""
import sys
import threading

from etcd3gw.client import Etcd3Client
from etcd3gw.lock import Lock

host, port = sys.argv[1].split(":")
client = Etcd3Client(host=host, port=int(port), api_path="/v3/")


def later(act):
    threading.Timer(0.3, act).start()


assert client.status()["version"] == "3.4.23"
assert client.put("foo", "bar") and client.get("foo") == [b"bar"]
assert [found["key"] for _, found in client.get_prefix("f")] == [b"foo"]

lease = client.lease(ttl=60)
assert client.put("leased", "1", lease=lease) and lease.keys() == [b"leased"]
assert lease.refresh() == 60 and 0 < lease.ttl() <= 60
assert lease.revoke() and client.get("leased") == []

assert client.create("new", "1") and not client.create("new", "2")
assert client.replace("new", "1", "3") and client.get("new") == [b"3"]
with Lock("held", ttl=10, client=client) as lock:
    assert lock.is_acquired()
    assert not Lock("held", ttl=10, client=client).acquire()

later(lambda: client.put("awaited", "1"))
assert client.watch_once("awaited", timeout=20)["kv"]["value"] == b"1"
later(lambda: (client.put("p1", "1"), client.delete("p1")))
events, cancel = client.watch_prefix("p")
assert next(events)["kv"]["key"] == b"p1" and next(events)["type"] == "DELETE"
cancel()

assert client.delete("foo") and len(client.members()) == 1
