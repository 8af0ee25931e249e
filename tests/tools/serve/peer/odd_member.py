"""A member of a cluster that does everything wrong: its clock is behind, and its streams break or carry nonsense.

    odd_member.py PORT    listens at 127.0.0.1:PORT, as the address of one of a cluster's members

Whoever asks for its stream of appends hears bytes that are no message, and for the other one half of a message. It is
there for tests of the others, on loopback alone.
"""
import json
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


class Member(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def answer(self, status, body, more=()):
        self.send_response(status)
        self.send_header("X-Etcd-Cluster-ID", self.headers.get("X-Etcd-Cluster-ID", ""))
        self.send_header("X-Server-Version", self.headers.get("X-Server-Version", ""))
        for name, value in more:
            self.send_header(name, value)
        if not more:
            self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self):
        chunked = [("Transfer-Encoding", "chunked")]
        if self.path == "/raft/probing":
            return self.answer(200, json.dumps({"OK": True, "Now": "2026-01-01T01:00:00.5+01:00"}).encode())
        if self.path.startswith("/raft/stream/msgapp"):
            self.answer(200, b"a\r\n\xffnonsense!\r\n", chunked)
        elif self.path.startswith("/raft/stream/message"):
            self.answer(200, b"c\r\n" + (1000).to_bytes(8, "big") + b"half\r\n", chunked)
        else:
            return self.answer(404, b"404 page not found\n")
        self.close_connection = True
        return None

    def do_POST(self):
        self.rfile.read(int(self.headers.get("Content-Length", "0")))
        self.answer(500, b"error processing raft message\n")

    def log_message(self, *words):
        pass


if __name__ == "__main__":
    server = ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Member)
    print("serves", flush=True)
    server.serve_forever()
