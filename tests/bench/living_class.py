"""Many students in one class, each with a cluster in a browser: what the server needs, and whether a step is lost.

Started by hand:  /usr/bin/python3 tests/bench/living_class.py build/bin/orrery [STUDENTS] [SECONDS]
What it does:     each student sends a line every three seconds, as the page does. In the middle the server is killed
                  and started again; the students go on and send what it hasn't heard. At the end each one's lines on
                  disk must be those that were typed.
"""

import asyncio
import json
import os
import random
import re
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from aiohttp import ClientError, ClientSession, TCPConnector

KEY = 3.0  # seconds between two of a student's lines
TICKS = os.sysconf("SC_CLK_TCK")


class Server:
    def __init__(self, orrery, folder, students):
        self.command = [orrery, "classroom", "--listen", "127.0.0.1:18850"]
        self.command += ["--students", str(students), "--folder", folder]
        self.used = 0.0
        self.most = 0

    def start(self):
        self.process = subprocess.Popen(self.command, stdout=subprocess.PIPE, text=True)
        self.door = self.process.stdout.readline().split()[-1]
        self.teacher = self.process.stdout.readline().split()[-1]

    def look(self):
        """Its memory in MB, and the seconds that it has computed."""
        place = Path(f"/proc/{self.process.pid}")
        peak = re.search(r"VmHWM:\s+(\d+)", (place / "status").read_text())
        times = (place / "stat").read_text().rpartition(")")[2].split()
        self.most = max(self.most, int(peak[1]) // 1024)
        return (int(times[11]) + int(times[12])) / TICKS

    def kill(self):
        self.used += self.look()
        self.process.send_signal(signal.SIGKILL)
        self.process.wait()


class Student:
    def __init__(self, web, number):
        self.web = web
        self.number = number
        self.lines = []
        self.sent = 0
        self.waits = []

    async def come(self, door):
        form = {"name": f"Student {self.number}"}
        async with self.web.post(door, data=form, allow_redirects=False) as answer:
            self.seat = door.rpartition("/join")[0] + answer.headers["Location"][2:]

    async def work(self, end):
        """Who types doesn't wait for the server."""
        key = time.monotonic() + random.random() * KEY
        while key < end:
            await asyncio.sleep(key - time.monotonic())
            self.lines.append(f"put key{self.number} {len(self.lines)}")
            key += KEY
            await self.tell()
        while self.sent < len(self.lines):
            await self.tell()
            await asyncio.sleep(0.2)

    async def tell(self):
        count = len(self.lines)
        members = [{"is": "follower", "term": 2}] * 3
        shown = {"lab": "a lab", "number": 1, "part": 1, "members": members}
        shown |= {"told": f"Entry {count} is on 3 of 3 disks.", "done": [False] * 4}
        said = {"chapter": "a", "from": self.sent, "lines": self.lines[self.sent :]}
        record = json.dumps({"first-watch 1 lines": "\n".join(self.lines[-20:])})
        work = {"kind": "record", "name": "first-watch", "writer": "a", "clock": {"a": count}, "time": count, "value": record}
        began = time.monotonic()
        try:
            message = {**said, "shown": shown, "work": [work]}
            async with self.web.post(f"{self.seat}sync", json=message) as answer:
                self.sent = (await answer.json())["have"]
                self.waits.append(time.monotonic() - began)
        except ClientError:
            pass  # the server is away


async def bench(server, folder, count, seconds):
    async with ClientSession(connector=TCPConnector(limit=0)) as web:
        students = [Student(web, i + 1) for i in range(count)]
        for one in students:
            await one.come(server.door)
        joined = server.look()
        began = time.monotonic()
        working = [asyncio.create_task(one.work(began + seconds)) for one in students]
        await asyncio.sleep(seconds / 2)
        server.kill()
        await asyncio.sleep(1)
        server.start()
        await asyncio.gather(*working)
        lasted = time.monotonic() - began
        used = server.used - joined + server.look()
    waits = sorted(wait for one in students for wait in one.waits)
    lost = 0
    for one in students:
        text = (folder / f"seats/{one.number:02}/run.jsonl").read_text()
        lost += [json.loads(line) for line in text.splitlines()[1:]] != one.lines
    typed = sum(len(one.lines) for one in students)
    print(f"{count} students typed {typed} lines in {lasted:.0f} s")
    print(f"the server: {server.most} MB, {100 * used / lasted:.1f} % of a core")
    print(
        f"an answer: {1000 * waits[len(waits) // 2]:.1f} ms, the slowest in twenty "
        f"{1000 * waits[len(waits) * 19 // 20]:.1f} ms"
    )
    print(f"killed once in the middle: {lost} students have lost something")
    return lost


def main(orrery, students="300", seconds="60"):
    with tempfile.TemporaryDirectory() as made:
        server = Server(orrery, made, int(students))
        server.start()
        try:
            return asyncio.run(bench(server, Path(made), int(students), float(seconds)))
        finally:
            server.process.terminate()
            server.process.wait()


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
