"""Tests the protocol of `orrery serve --control`. $ORRERY names the program."""

import base64
import http.client
import json
import os
import socket
import subprocess
import sys
from contextlib import contextmanager
from urllib.parse import urlsplit

import pytest

ORRERY = os.environ["ORRERY"]
SERVE = [ORRERY, "serve", "--members", "3", "--seed", "1", "--control", "127.0.0.1:0"]


class Server:
    def __init__(self, process):
        self.process = process
        self.announced = json.loads(process.stdout.readline())
        self.address = urlsplit(self.announced["control"]).netloc

    def request(self, body, method="POST", path="/run", headers=None):
        connection = http.client.HTTPConnection(self.address, timeout=60)
        if headers is None:
            headers = {"Authorization": "Bearer " + self.announced["token"]}
        connection.request(method, path, body, headers)
        return connection.getresponse()

    def run(self, lines, status=200):
        response = self.request(lines)
        reply = json.load(response)
        assert (response.status, reply["ok"]) == (status, status == 200), reply
        return reply

    def call(self, member, path, request, headers=None):
        connection = http.client.HTTPConnection(self.announced["endpoints"][member], timeout=60)
        connection.request("POST", "/v3/" + path, json.dumps(request), headers or {})
        return json.load(connection.getresponse())


@contextmanager
def serving(folder, *flags):
    with subprocess.Popen([*SERVE, *flags], stdout=subprocess.PIPE, cwd=folder) as process:
        try:
            yield Server(process)
        finally:
            process.terminate()
    assert process.returncode == 0


@pytest.fixture
def server(tmp_path):
    with serving(tmp_path) as started:
        yield started


def encoded(text):
    return base64.b64encode(text.encode()).decode()


def test_servers_share_neither_ports_nor_tokens(server, tmp_path):
    with serving(tmp_path) as other:
        assert list(server.announced["endpoints"]) == ["n1", "n2", "n3"]
        assert not set(server.announced["endpoints"].values()) & set(other.announced["endpoints"].values())
        assert server.announced["token"] != other.announced["token"]


def test_a_request_needs_the_token(server):
    for headers in [{}, {"Authorization": "Bearer "}, {"Authorization": "Bearer " + "0" * 32}]:
        assert server.request("crash n1", headers=headers).status == 401
    preflight = server.request(None, "OPTIONS", headers={"Origin": "http://localhost"})
    assert (preflight.status, preflight.getheader("Access-Control-Allow-Origin")) == (401, None)
    assert server.run("print n1.status == up")["output"] == "true\n"


def test_only_post_to_run_is_served(server):
    assert server.request(None, "GET").status == 405
    assert server.request("crash n1", path="/").status == 404


def test_bodies_may_be_long_or_chunked(server):
    server.run("put k " + "v" * 20_000)
    assert json.load(server.request(iter([b"get k --print", b"-value-only"])))["output"] == "v" * 20_000 + "\n"


@pytest.mark.parametrize("address", ["0.0.0.0:0", ":0", "127.0.0.1", "127.0.0.1:65536", "unix:socket:0"])
def test_the_address_must_be_a_loopback_port(address, tmp_path):
    refused = subprocess.run([*SERVE[:-1], address], capture_output=True, text=True, timeout=60, cwd=tmp_path)
    assert refused.returncode == 2 and "127.0.0.1:0" in refused.stderr


def test_a_mistake_is_an_error_reply(server):
    for line in ["", "crsh n1", "crash n9", "run", 'put "k', b"\xff\x00", "print n1.nothing", "restart n1", "put k v > file"]:
        assert server.run(line, 400)["error"]
    assert server.run("put a 1\ncrsh n1", 400)["error"].startswith("request:2:1: ")
    assert server.run("get a")["output"] == ""


def test_lines_before_a_failure_keep_their_effect(server):
    reply = server.run("put a 1\ncompact 99\nput b 1", 409)
    assert "future revision" in reply["error"] and reply["output"].startswith("OK\n")
    assert server.run("get '' --prefix --keys-only")["output"].split() == ["a"]
    server.run("expect leader == none", 409)


def test_no_line_reaches_files_programs_or_the_past(server, tmp_path):
    lines = ["save f", "eject n1 f", "snapshot save f", "snapshot status f", "load f", "open f", "include f", "listen", "quit"]
    lines += ["cluster 1 --program 'touch f'", "back", "counterexample commit_own_term"]
    for line in lines + [f"repeat 2 quietly {line}" for line in lines]:
        assert "not available through --control" in server.run(line, 400)["error"]
    for line in ["show story", "show violations", "show server-log", "until violations > 0", "compact 1 --batch-limit 2"]:
        assert "--record" in server.run(line, 400)["error"]
    assert not list(tmp_path.iterdir())


def test_time_jumps_and_stays_ahead(server):
    lease = server.call("n1", "lease/grant", {"TTL": 60})["ID"]
    server.call("n1", "kv/put", {"key": encoded("k"), "lease": lease})
    jumped = server.run("run 61s")["time_ms"]
    assert jumped >= 61_000
    assert "kvs" not in server.call("n1", "kv/range", {"key": encoded("k")})
    assert server.run("print now")["time_ms"] >= jumped


def test_the_clock_does_not_overflow(server):
    assert "250 years" in server.run("run 2562047h47m16s", 400)["error"]
    server.run("crash leader\nexpect eventually within 2562047h47m16s: leader != none")


def test_steps_have_the_numbers_of_the_whole_run(server):
    fault, steps = server.run("crash n1\nprint steps")["output"].splitlines()
    assert fault.split()[0] == steps


def test_ports_follow_the_members_before_the_reply(server):
    old = server.run("settle")["leader"]
    assert server.run("crash leader")["leader"] is None
    host, port = server.announced["endpoints"][old].split(":")
    with pytest.raises(ConnectionRefusedError):
        socket.create_connection((host, int(port)))
    assert server.run(f"settle election\nrestart {old}\nsettle")["leader"] != old
    assert server.call(old, "kv/put", {"key": encoded("k")})["header"]["revision"] == "2"


def test_the_reply_names_a_leader_of_the_majority_after_a_partition(server):
    isolated = server.run("settle")["leader"]
    leader = server.run("partition leader\nsettle quorum")["leader"]
    assert leader != isolated
    assert server.call(leader, "kv/put", {"key": encoded("k")})["header"]["revision"] == "2"


def test_commands_accept_and_print_the_announced_endpoints(tmp_path):
    with serving(tmp_path, "--record", "run.orrery") as server:
        endpoints = list(server.announced["endpoints"].values())
        assert server.run(f"endpoint status --endpoints={endpoints[1]}")["output"].startswith(endpoints[1] + ", ")
        for command in ["endpoint status -w json", "endpoint hashkv -w fields", "endpoint health", "defrag"]:
            output = server.run(command + " --cluster")["output"]
            assert all(endpoint in output for endpoint in endpoints), output
        assert endpoints[2] in server.run("get a --endpoints=127.0.0.1:1", 400)["error"]
    subprocess.run([ORRERY, "replay", "run.orrery"], cwd=tmp_path, check=True, capture_output=True)


@pytest.mark.parametrize(("release", "accepts_bearer"), [("v3.4.23", False), ("v3.6.13", True), ("v3.6", True)])
def test_the_gateway_takes_a_token_from_the_headers_that_the_release_reads(tmp_path, release, accepts_bearer):
    with serving(tmp_path, "--as", release) as server:
        server.run("user add root:pw\nauth enable")
        token = server.call("n1", "auth/authenticate", {"name": "root", "password": "pw"})["token"]
        for header in ["Authorization", "Grpc-Metadata-Token", "Grpc-Metadata-Authorization"]:
            assert "header" in server.call("n1", "kv/put", {"key": encoded("k")}, {header: token})
        reply = server.call("n1", "kv/put", {"key": encoded("k")}, {"Authorization": "Bearer " + token})
        assert ("header" in reply) == accepts_bearer, reply


def test_a_conditional_fault_outlasts_its_request(server):
    server.run('when exists(n1, "k") crash n3 for 30s')
    server.call("n1", "kv/put", {"key": encoded("k")})
    server.run("expect n3.status == down\nrun 31s\nexpect n3.status == up")


def test_a_fault_cannot_wait_for_an_event_beyond_its_request(server):
    assert "when n1.commit" in server.run("crash n2\nwhen committed crash n3", status=400)["error"]
    server.run("expect n2.status == up\nwhen committed crash n3\nput a 1 &\nrun 1s\nexpect n3.status == down")


def test_a_recorded_run_replays(tmp_path):
    with serving(tmp_path, "--record", "run.orrery") as server:
        server.call("n1", "kv/put", {"key": encoded("a")})
        server.run("watch a --rev=1\ncrash leader\nsettle election\nput a 2\nrun 1s\nexpect events(w1) == 2")
    subprocess.run([ORRERY, "replay", "run.orrery"], cwd=tmp_path, check=True, capture_output=True)


def test_the_server_ends_with_its_parent():
    launcher = "import subprocess, sys; subprocess.Popen(sys.argv[1:]); sys.stdin.read()"
    with subprocess.Popen([sys.executable, "-c", launcher, *SERVE], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as parent:
        Server(parent).run("settle")
        parent.kill()
        # The server holds the other end of the pipe, so this returns only when it has ended.
        assert parent.communicate(timeout=60)[0] == b""
