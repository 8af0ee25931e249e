"""A discovery service as etcd's old one: keys over HTTP, as version 2 of etcd's API has them.

    discovery_service.py PORT SIZE    serves http://127.0.0.1:PORT/new, a cluster of SIZE; "" is one without a size

/moved sends on to /new, /broken answers with what is no JSON. It is there for tests, on loopback alone.
"""
import json
import sys
import threading
import urllib.parse
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

WAIT = 60.0  # seconds that somebody is kept waiting

changed = threading.Condition()
keys = {}  # by path: a node, as it is shown
count = 0  # of changes


def put(path, value):
    global count
    count += 1
    keys[path] = {"key": path, "value": value, "createdIndex": count, "modifiedIndex": count}
    return keys[path]


class Service(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def answer(self, status, page, head=()):
        body = page if isinstance(page, bytes) else json.dumps(page).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.send_header("X-Etcd-Index", str(count))
        for name, value in head:
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    def refuse(self, status, code, message, path):
        self.answer(status, {"errorCode": code, "message": message, "cause": path, "index": count})

    def look(self, path, asked):
        if asked.get("wait") == ["true"]:
            since = int(asked["waitIndex"][0])
            changed.wait_for(lambda: any(node["modifiedIndex"] >= since for node in keys.values()), WAIT)
            later = [node for node in keys.values() if node["modifiedIndex"] >= since]
            return self.answer(200, {"action": "create", "node": later[0]} if later else b"")
        if path in keys:
            return self.answer(200, {"action": "get", "node": keys[path]})
        inside = [node for name, node in keys.items() if name.startswith(path + "/") and "/_" not in name]
        if path == "/new":
            return self.answer(200, {"action": "get", "node": {"key": path, "dir": True, "nodes": inside}})
        return self.refuse(404, 100, "Key not found", path)

    def do_GET(self):
        place = urllib.parse.urlsplit(self.path)
        if place.path.startswith("/moved"):
            there = f"http://127.0.0.1:{sys.argv[1]}/new{self.path.removeprefix('/moved')}"
            return self.answer(307, b"", [("Location", there)])
        if place.path.startswith("/broken"):
            return self.answer(200, b"<html>a page</html>")
        with changed:
            return self.look(place.path, urllib.parse.parse_qs(place.query))

    def do_PUT(self):
        place = urllib.parse.urlsplit(self.path)
        body = self.rfile.read(int(self.headers["Content-Length"])).decode()
        if place.path.startswith("/moved"):
            there = f"http://127.0.0.1:{sys.argv[1]}/new{self.path.removeprefix('/moved')}"
            return self.answer(307, b"", [("Location", there)])
        with changed:
            if place.path in keys and "prevExist=false" in place.query:
                return self.refuse(412, 105, "Key already exists", place.path)
            node = put(place.path, urllib.parse.parse_qs(body)["value"][0])
            changed.notify_all()
            return self.answer(201, {"action": "create", "node": node})


if __name__ == "__main__":
    server = ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Service)
    if len(sys.argv) > 2 and sys.argv[2]:
        put("/new/_config/size", sys.argv[2])
    print("serves", flush=True)
    server.serve_forever()
