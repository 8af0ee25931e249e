#!/usr/bin/env python3
"""An agent that executes tasks: fix it, or write your own in any language.

The contract: ETCD_ENDPOINTS names the members ("127.0.0.1:2379,127.0.0.1:22379"). For each key task/NAME the agent does the
task by writing done/NAME with the same value, once. It runs until it's stopped, and misses no task, despite
crashes, broken connections and compactions.

The members speak JSON over HTTP; keys and values are in base64. The code below works as long as nothing fails.
"""
import base64
import json
import os
import urllib.request

MEMBERS = os.environ["ETCD_ENDPOINTS"].split(",")


def text(coded):
    return base64.b64decode(coded).decode()


def coded(words):
    return base64.b64encode(words.encode()).decode()


def ask(member, what, question):
    """Asks a member; the answer can be read line by line."""
    request = urllib.request.Request(f"http://{member}/v3/{what}", json.dumps(question).encode())
    return urllib.request.urlopen(request)


def do(member, key, value):
    """Does a task, and notes that it's done: only if nobody has noted it yet."""
    name = coded("done/" + key.removeprefix("task/"))
    ask(member, "kv/txn", {
        "compare": [{"key": name, "target": "VERSION", "version": "0"}],
        "success": [{"request_put": {"key": name, "value": coded(value)}}],
    }).read()


def main():
    member = MEMBERS[0]
    tasks = {"key": coded("task/"), "range_end": coded("task0")}

    # List the existing tasks. The response header has the list's revision: found["header"]["revision"].
    found = json.load(ask(member, "kv/range", tasks))
    for pair in found.get("kvs", []):
        do(member, text(pair["key"]), text(pair["value"]))

    # Watch for new tasks. A watch can have a "start_revision", and ends with a "compact_revision" if that is compacted.
    for line in ask(member, "watch", {"create_request": tasks}):
        news = json.loads(line).get("result", {})
        for event in news.get("events", []):
            if event.get("type") != "DELETE":
                do(member, text(event["kv"]["key"]), text(event["kv"]["value"]))


main()
