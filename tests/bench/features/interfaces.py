"""The ways into Orrery that `run` times. Each starts a process and sends it blocks of lines."""

from __future__ import annotations

import json
import os
import subprocess
import threading
import time
import urllib.error
import urllib.request
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

# A debugger is idle when it needs less CPU time than this in an interval. Both are seconds.
IDLE_CPU, IDLE_INTERVAL = 0.01, 0.3


class Failure(Exception):
    """A line has failed, or the process has ended."""


@dataclass(frozen=True)
class Programs:
    build: Path
    chromium: str

    def path(self, name: str) -> str:
        return str(self.build / "bin" / name)


def descendants(pid: int) -> list[int]:
    children: list[int] = []
    with suppress(OSError):
        for task in Path(f"/proc/{pid}/task").iterdir():
            children += map(int, (task / "children").read_text().split())
    return children + [one for child in children for one in descendants(child)]


class Interface:
    """A program that reads lines from standard input, and prints `done` when it has run those before `END`."""

    END = ""
    DONE = "done"
    WORKS_LATER = False  # it summarizes and checks a run between repaints

    def __init__(self, command: list[str], folder: Path) -> None:
        home = {"HOME": str(folder), "XDG_DATA_HOME": str(folder), "XDG_CONFIG_HOME": str(folder)}
        self.process = subprocess.Popen(
            command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, cwd=folder,
            env={"QT_QPA_PLATFORM": "offscreen", "QT_LOGGING_RULES": "*=false", **os.environ, **home},
        )  # fmt: skip
        self.used: dict[int, float] = {}

    def begin(self, members: int) -> list[str]:
        return [f"cluster {members}", "settle"]

    def send(self, lines: list[str]) -> None:
        """Returns when the lines have run, and so has the work that they left for later."""
        writer = threading.Thread(target=self.write, args=["\n".join([*lines, self.END, ""])], daemon=True)
        writer.start()
        self.await_done()
        writer.join()
        while self.WORKS_LATER:
            before = self.cpu_seconds()
            time.sleep(IDLE_INTERVAL)
            if self.cpu_seconds() - before < IDLE_CPU:
                break

    def write(self, text: str) -> None:
        assert self.process.stdin
        with suppress(BrokenPipeError):
            self.process.stdin.write(text)
            self.process.stdin.flush()

    def await_done(self) -> None:
        assert self.process.stdout
        if (answer := self.process.stdout.readline().strip()) != self.DONE:
            raise Failure(answer or "the process has ended")

    def processes(self) -> list[int]:
        return [self.process.pid]

    def cpu_seconds(self) -> float:
        """User and system time. A process that has ended counts with its last reading."""
        for pid in self.processes():
            with suppress(OSError):
                self.used[pid] = time.clock_gettime(~pid << 3 | 2)  # what Linux's clock_getcpuclockid() returns
        return sum(self.used.values())

    def peak_megabytes(self) -> float:
        """Of the largest process."""
        peaks = [0]
        for pid in self.processes():
            with suppress(OSError):
                status = Path(f"/proc/{pid}/status").read_text().splitlines()
                peaks += [int(line.split()[1]) for line in status if line.startswith("VmHWM")]
        return max(peaks) * 1024 / 1e6

    def close(self) -> None:
        self.process.terminate()
        self.process.wait()


class Console(Interface):
    END = 'print "done"'
    DONE = '"done"'

    def __init__(self, programs: Programs, folder: Path) -> None:
        super().__init__([programs.path("orrery"), "console"], folder)

    def await_done(self) -> None:
        assert self.process.stdout
        last = ""
        for line in self.process.stdout:
            if line.strip() == self.DONE:
                return
            last = line
        raise Failure(last.strip())


class Window(Interface):
    WORKS_LATER = True

    def __init__(self, programs: Programs, folder: Path) -> None:
        super().__init__([programs.path("orrery-window-driver")], folder)


class Web(Interface):
    WORKS_LATER = True

    def __init__(self, programs: Programs, folder: Path) -> None:
        driver = Path(__file__).resolve().with_name("web_driver.mjs")
        super().__init__(["node", str(driver), programs.chromium, str(programs.build / "site")], folder)

    def processes(self) -> list[int]:
        """The browser's, without the driver."""
        return descendants(self.process.pid)

    def close(self) -> None:
        """At the end of its input, the driver closes the browser and removes its profile."""
        self.process.communicate()


class Api(Interface):
    def __init__(self, programs: Programs, folder: Path) -> None:
        super().__init__([programs.path("orrery-api-driver")], folder)


class Control(Interface):
    """The server starts only when the number of its members is known."""

    def __init__(self, programs: Programs, folder: Path) -> None:
        self.command = [programs.path("orrery"), "serve", "--control", "127.0.0.1:0"]
        self.folder = folder
        self.announced: dict[str, str] = {}

    def begin(self, members: int) -> list[str]:
        super().__init__([*self.command, "--members", str(members)], self.folder)
        assert self.process.stdout
        self.announced = json.loads(next(line for line in self.process.stdout if line.startswith("{")))
        return ["settle"]

    def send(self, lines: list[str]) -> None:
        headers = {"Authorization": "Bearer " + self.announced["token"]}
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        for line in lines:
            try:
                direct.open(urllib.request.Request(self.announced["control"], line.encode(), headers)).close()
            except urllib.error.HTTPError as error:
                raise Failure(f"{line}: {error.read().decode()}") from error


class Subcommand(Interface):
    """Each block is a process of its own. A first line such as `:share FILE` has its arguments, and the rest is its
    input. Any other block is for the console."""

    def __init__(self, programs: Programs, folder: Path) -> None:
        self.program = programs.path("orrery")
        self.folder = folder
        self.seconds = 0.0
        self.megabytes = 0.0

    def send(self, lines: list[str]) -> None:
        arguments, typed = (lines[0][1:].split(), lines[1:]) if lines[0].startswith(":") else (["console"], lines)
        super().__init__([self.program, *arguments], self.folder)
        assert self.process.stdout
        writer = threading.Thread(target=self.write_and_close, args=["\n".join([*typed, ""])], daemon=True)
        writer.start()
        output = self.process.stdout.read()
        writer.join()
        _, status, usage = os.wait4(self.process.pid, 0)
        self.process.returncode = os.waitstatus_to_exitcode(status)
        self.seconds += usage.ru_utime + usage.ru_stime
        self.megabytes = usage.ru_maxrss * 1024 / 1e6
        if self.process.returncode != 0:
            raise Failure(output.strip())

    def write_and_close(self, text: str) -> None:
        assert self.process.stdin
        self.write(text)
        with suppress(BrokenPipeError):
            self.process.stdin.close()

    def cpu_seconds(self) -> float:
        return self.seconds

    def peak_megabytes(self) -> float:
        return self.megabytes


INTERFACES: dict[str, type[Console | Window | Web | Control | Api | Subcommand]] = {
    "console": Console,
    "window": Window,
    "web": Web,
    "control": Control,
    "api": Api,
    "subcommand": Subcommand,
}
