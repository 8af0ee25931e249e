"""How many students a machine carries whose windows run on it: they open the first lab and press a key every few seconds, as people do.

usage:  /usr/bin/python3 tests/bench/classroom.py build/bin/orrery [STUDENTS] [SECONDS]
Prints the time from a key to the changed picture, as a browser would have it, and the memory of everything together.
"""

import asyncio
import random
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import aiohttp
from yarl import URL

GREETING = b"RFB 003.008\n"
ENCODINGS = (16, 1)  # ZRLE, and copied rectangles
PAUSE = (3.0, 8.0)  # seconds between two keys


def key(symbol, down):
    return bytes([4, down, 0, 0]) + symbol.to_bytes(4)


class Screen:
    """What a browser shows, without showing it."""

    def __init__(self, socket):
        self.socket = socket
        self.rest = bytearray()
        self.size = (0, 0)

    async def read(self, count):
        while len(self.rest) < count:
            message = await self.socket.receive()
            if message.type != aiohttp.WSMsgType.BINARY:
                raise ConnectionError("the class has hung up")
            self.rest += message.data
        out = bytes(self.rest[:count])
        del self.rest[:count]
        return out

    async def greet(self):
        await self.read(12)
        await self.socket.send_bytes(GREETING)
        await self.read((await self.read(1))[0])
        await self.socket.send_bytes(b"\1")
        await self.read(4)
        await self.socket.send_bytes(b"\1")
        head = await self.read(24)
        await self.read(int.from_bytes(head[20:24]))
        self.size = (int.from_bytes(head[:2]), int.from_bytes(head[2:4]))
        words = b"".join(one.to_bytes(4) for one in ENCODINGS)
        await self.socket.send_bytes(bytes([2, 0]) + len(ENCODINGS).to_bytes(2) + words)
        await self.ask(is_new=True)

    async def ask(self, is_new=False):
        width, height = self.size
        area = bytes(4) + width.to_bytes(2) + height.to_bytes(2)
        await self.socket.send_bytes(bytes([3, not is_new]) + area)

    async def picture(self):
        """The next change, whole."""
        while (kind := (await self.read(1))[0]) != 0:
            if kind == 3:  # something was copied
                await self.read(int.from_bytes((await self.read(7))[3:]))
        for _ in range(int.from_bytes((await self.read(3))[1:])):
            encoding = int.from_bytes((await self.read(12))[8:])
            await self.read(4 if encoding == 1 else int.from_bytes(await self.read(4)))
        await self.ask()


async def study(session, door, seconds, times):
    async with session.post(door, data={"name": f"Student {id(asyncio.current_task())}"}) as answer:
        seat = answer.url
    async with session.ws_connect(seat.join(URL("screen")), max_msg_size=0) as socket:
        screen = Screen(socket)
        await screen.greet()
        pressed = [0.0]

        async def look():
            while True:
                await screen.picture()
                if pressed[0]:
                    times.append(time.monotonic() - pressed[0])
                    pressed[0] = 0.0

        looking = asyncio.create_task(look())
        await asyncio.sleep(5)
        end = time.monotonic() + seconds
        # 1 opens the first lab; afterwards N is a step, P one back.
        symbols = iter([ord("1")])
        while time.monotonic() < end and not looking.done():
            symbol = next(symbols, 0) or ord(random.choice("nnnp"))
            pressed[0] = time.monotonic()
            await socket.send_bytes(key(symbol, 1) + key(symbol, 0))
            await asyncio.sleep(random.uniform(*PAUSE))
        looking.cancel()


def memory_of(process):
    """MB of it and all that it has started; what they share counts once."""
    out, waiting = 0, [process]
    while waiting:
        one = waiting.pop()
        try:
            lines = Path(f"/proc/{one}/smaps_rollup").read_text().splitlines()
            waiting += map(
                int, Path(f"/proc/{one}/task/{one}/children").read_text().split()
            )
        except OSError:
            continue
        out += sum(int(line.split()[1]) for line in lines if line.startswith("Pss:"))
    return out // 1024


async def measure(door, process, students, seconds):
    times = []
    async with aiohttp.ClientSession() as session:
        all_of_them = []
        for _ in range(students):
            all_of_them.append(
                asyncio.create_task(study(session, door, seconds, times))
            )
            await asyncio.sleep(0.5)
        await asyncio.sleep(seconds / 2)
        memory = memory_of(process)
        ended = await asyncio.gather(*all_of_them, return_exceptions=True)
    lost = [one for one in ended if one is not None]
    ranked = sorted(times)
    print(
        f"{students} students, {seconds} s, {len(times)} keys: "
        f"median {1000 * statistics.median(ranked):.0f} ms, "
        f"95th percentile {1000 * ranked[int(0.95 * len(ranked))]:.0f} ms, "
        f"{memory} MB, {len(lost)} lost"
    )
    for one in lost[:3]:
        print(repr(one))


def main(orrery, students=30, seconds=600):
    with tempfile.TemporaryDirectory() as folder:
        command = [orrery, "classroom", "--desktop", "--listen", "127.0.0.1:0"]
        command += ["--folder", folder]
        server = subprocess.Popen(command, stdout=subprocess.PIPE, text=True)
        try:
            door = server.stdout.readline().split()[-1]
            asyncio.run(measure(door, server.pid, int(students), int(seconds)))
        finally:
            server.terminate()
            server.wait()


if __name__ == "__main__":
    main(*sys.argv[1:])
