"""A pytest fixture that gives each test its own three-member Orrery cluster. Copy this file into your project.

It starts the program that $ORRERY names, or else `orrery`.
"""

import http.client
import json
import os
import subprocess
from collections.abc import Iterator
from typing import Any
from urllib.parse import urlsplit

import pytest

# python-etcd3's generated code predates protobuf 4, whose native implementation refuses to load it.
os.environ.setdefault("PROTOCOL_BUFFERS_PYTHON_IMPLEMENTATION", "python")


class Orrery:
    def __init__(self, announcement: str) -> None:
        announced = json.loads(announcement)
        self.endpoints: dict[str, str] = announced["endpoints"]  # {"n1": "127.0.0.1:40001", ...}
        self._control = urlsplit(announced["control"])
        self._headers = {"Authorization": f"Bearer {announced['token']}"}

    def run(self, *lines: str) -> dict[str, Any]:
        """Runs script lines, and returns when they are done. No client is served between them."""
        connection = http.client.HTTPConnection(self._control.netloc)
        connection.request("POST", self._control.path, "\n".join(lines).encode(), self._headers)
        reply: dict[str, Any] = json.load(connection.getresponse())
        if not reply["ok"]:
            raise RuntimeError(reply["error"])
        return reply

    def leader(self) -> str:
        """Skips time until a leader reaches a majority, and returns its name."""
        return str(self.run("settle quorum")["leader"])


@pytest.fixture
def orrery() -> Iterator[Orrery]:
    command = [os.environ.get("ORRERY", "orrery"), "serve", "--members", "3", "--control", "127.0.0.1:0"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as server:
        try:
            assert server.stdout is not None
            yield Orrery(server.stdout.readline())
        finally:
            server.terminate()
