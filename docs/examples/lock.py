#!/usr/bin/env python3
"""Two workers that add to a list in etcd, one at a time because of a lock, and print what they asked and were told.

The lock is a key with a lease. Whoever has it reads the list, works, and writes the list with an item more. Nothing
says with the write that the lock is still held: `orrery fuzz --client 'python3 docs/examples/lock.py'` finds it.
"""
from __future__ import annotations

import base64
import json
import os
import threading
import time
import urllib.error
import urllib.request
from typing import Any

ROUNDS = 2
LEASE_SECONDS = 2
PATIENCE = 2.0  # units: seconds, for one answer
printing = threading.Lock()


def tell(process: int, kind: str, what: str, value: object) -> None:
    """A line of the history, as `orrery check-history` reads it."""
    with printing:
        print(json.dumps({"process": process, "type": kind, "f": what, "value": value}), flush=True)


def text(value: str) -> str:
    return base64.b64encode(value.encode()).decode()


class Etcd:
    """One member, asked again and again until it answers."""

    def __init__(self, endpoint: str) -> None:
        self.url = f"http://{endpoint}/v3/"

    def ask(self, method: str, request: dict[str, Any]) -> dict[str, Any]:
        while True:
            try:
                body = json.dumps(request).encode()
                with urllib.request.urlopen(self.url + method, body, timeout=PATIENCE) as answer:
                    out: dict[str, Any] = json.load(answer)
                    return out
            except urllib.error.HTTPError as error:
                if error.code < 500:  # it was refused, as the end of a lease that is over
                    return {}
            except (urllib.error.URLError, TimeoutError, ConnectionError):
                pass
            time.sleep(0.1)

    def get(self, key: str) -> str:
        found = self.ask("kv/range", {"key": text(key)}).get("kvs", [])
        return base64.b64decode(found[0].get("value", "")).decode() if found else ""

    def put(self, key: str, value: str) -> None:
        self.ask("kv/put", {"key": text(key), "value": text(value)})

    def take(self, key: str, owner: str) -> str:
        """The lease with which the lock is ours."""
        while True:
            lease = str(self.ask("lease/grant", {"TTL": LEASE_SECONDS})["ID"])
            nobody = {"key": text(key), "target": "VERSION", "result": "EQUAL", "version": 0}
            put = {"requestPut": {"key": text(key), "value": text(owner), "lease": lease}}
            if self.ask("kv/txn", {"compare": [nobody], "success": [put]}).get("succeeded"):
                return lease
            self.ask("lease/revoke", {"ID": lease})
            time.sleep(0.1)


def renew(etcd: Etcd, lease: str, over: threading.Event) -> None:
    while not over.wait(LEASE_SECONDS / 4):
        etcd.ask("lease/keepalive", {"ID": lease})


def work(process: int, name: str, endpoint: str) -> None:
    etcd = Etcd(endpoint)
    for number in range(1, ROUNDS + 1):
        item = f"{name}{number}"
        tell(process, "invoke", "append", item)
        lease = etcd.take("/lock", name)
        over = threading.Event()
        threading.Thread(target=renew, args=(etcd, lease, over), daemon=True).start()
        items = etcd.get("/list")
        etcd.put("/state", f"{item}-begins")
        time.sleep(0.2)
        etcd.put("/list", f"{items} {item}".strip())
        over.set()
        etcd.ask("lease/revoke", {"ID": lease})
        tell(process, "ok", "append", item)


def main() -> None:
    endpoints = os.environ["ETCDCTL_ENDPOINTS"].split(",")
    workers = [threading.Thread(target=work, args=(i, "AB"[i], endpoints[i % len(endpoints)])) for i in range(2)]
    for one in workers:
        one.start()
    for one in workers:
        one.join()
    tell(9, "invoke", "read", None)
    tell(9, "ok", "read", Etcd(endpoints[0]).get("/list").split())


if __name__ == "__main__":
    main()
