"""The gateway serves other people's HTTP and WebSocket clients: curl, Python's http.client and aiohttp."""

import asyncio
import base64
import http.client
import json
import os
import re
import socket
import subprocess

import aiohttp
import pytest

WATCH = json.dumps({"create_request": {"key": "YQ=="}})


def put_of(value):
    return json.dumps({"key": "YQ==", "value": base64.b64encode(value).decode()})


@pytest.fixture(scope="module")
def address(tmp_path_factory):
    folder = tmp_path_factory.mktemp("serve")
    command = [os.environ["ORRERY"], "serve", "--members", "1", "--listen-client-port", "0"]
    options = {"cwd": folder, "env": os.environ | {"HOME": str(folder)}, "text": True}
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, **options) as server:
        try:
            yield next(found[1] for line in server.stdout if (found := re.search(r"ENDPOINTS=\S*?(127\.0\.0\.1:\d+)", line)))
        finally:
            server.kill()


def post(address, path, body):
    connection = http.client.HTTPConnection(address, timeout=120)
    connection.request("POST", path, body)
    return connection.getresponse()


def stored(address):
    with post(address, "/v3/kv/range", '{"key": "YQ=="}') as response:
        return base64.b64decode(json.load(response)["kvs"][0]["value"])


@pytest.mark.parametrize(
    "options",
    [[], ["--http1.0"], ["-H", "Transfer-Encoding: chunked"], ["-H", "Expect: 100-continue"], ["-H", "Cookie: " + "c" * 20_000]],
    ids=["plain", "1.0", "chunked", "continue", "long header"],
)
def test_curl_puts_a_large_value(address, options):
    value = str(options).encode()[:40] + bytes(range(256)) * 1000
    command = ["curl", "-qsSf", "--noproxy", "*", *options, "--data-binary", "@-", f"http://{address}/v3/kv/put"]
    subprocess.run(command, input=put_of(value), text=True, capture_output=True, timeout=120, check=True)
    assert stored(address) == value


def test_a_body_may_come_in_chunks_of_one_byte(address):
    with post(address, "/v3/kv/put", (bytes([byte]) for byte in put_of(b"slow").encode())) as response:
        assert response.status == 200
    assert stored(address) == b"slow"


def test_a_watch_streams_its_events(address):
    with post(address, "/v3/watch", WATCH) as watch:
        assert json.loads(watch.readline())["result"]["created"]
        post(address, "/v3/kv/put", put_of(b"b")).close()
        assert json.loads(watch.readline())["result"]["events"][0]["kv"]["value"] == "Yg=="


@pytest.mark.parametrize("start", ["POST /v3/kv/put", "GET /version"])
@pytest.mark.parametrize(
    "headers", ["Content-Length: 2\r\nContent-Length: 3", "Content-Length: 2\r\nTransfer-Encoding: chunked", "A B: c", "no colon"]
)
def test_an_ambiguous_request_is_refused(address, start, headers):
    host, port = address.split(":")
    with socket.create_connection((host, int(port)), timeout=120) as connection:
        connection.sendall(f"{start} HTTP/1.1\r\nHost: {address}\r\n{headers}\r\n\r\n".encode())
        assert connection.recv(100).startswith(b"HTTP/1.1 400 ")


def over_websocket(address, path, talk, **options):
    async def connect():
        async with aiohttp.ClientSession() as session, session.ws_connect(f"ws://{address}{path}", **options) as connection:
            await asyncio.wait_for(talk(connection), 120)

    asyncio.run(connect())


@pytest.mark.parametrize("size", [1, 200, 100_000])
def test_a_websocket_carries_messages_of_each_length_form_both_ways(address, size):
    value = b"v" * size

    async def put(connection):
        await connection.send_str(put_of(value))
        assert "header" in await connection.receive_json()

    async def get(connection):
        await connection.send_bytes(b'{"key": "YQ=="}')
        assert base64.b64decode((await connection.receive_json())["kvs"][0]["value"]) == value

    over_websocket(address, "/v3/kv/put", put)
    over_websocket(address, "/v3/kv/range", get)


def test_a_watch_over_a_websocket_answers_pings_and_closes_cleanly(address):
    async def watch(connection):
        await connection.send_str(WATCH)
        assert (await connection.receive_json())["result"]["created"]
        await connection.ping(b"there?")
        assert (await connection.receive())[:2] == (aiohttp.WSMsgType.PONG, b"there?")
        post(address, "/v3/kv/put", put_of(b"b")).close()
        assert (await connection.receive_json())["result"]["events"][0]["kv"]["value"] == "Yg=="
        await connection.close(code=aiohttp.WSCloseCode.GOING_AWAY)
        assert connection.close_code == aiohttp.WSCloseCode.GOING_AWAY

    over_websocket(address, "/v3/watch", watch, autoping=False, compress=15, headers={"Cookie": "other=" + "c" * 5000})


def test_a_websocket_names_the_protocol_that_carries_a_token(address):
    async def look(connection):
        assert connection.protocol == "Bearer"

    over_websocket(address, "/v3/watch", look, protocols=["Bearer", "made-up"])


def test_text_that_is_not_utf8_closes_the_websocket(address):
    async def send(connection):
        await connection.send_frame(b"\xff", aiohttp.WSMsgType.TEXT)
        assert (await connection.receive())[:2] == (aiohttp.WSMsgType.CLOSE, aiohttp.WSCloseCode.INVALID_TEXT)

    over_websocket(address, "/v3/watch", send)
