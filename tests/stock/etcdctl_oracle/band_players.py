"""Plays one run of a band in `orrery console`, and with real etcdctl against real etcd. Both give an Ending."""

import json
import re
import shlex
import subprocess
import threading
import time
from base64 import b64decode
from dataclasses import dataclass, field
from pathlib import Path

from band_runs import COMMAND, TRANSACTION, Run, console
from network import Network
from proxy import Gate
from real_cluster import CLIENT_PORT, ENVIRONMENT, RealCluster, proxy_ports_of
from sessions import MEMBERS, ROOT

# Seconds. The map calls an answer late after 0.3; a real process also has to start and connect.
LATE = 0.5
# A real run is played again if the machine is so busy that something happens this many seconds too late.
TOLERANCE = 0.15
# The other endpoints are this many seconds slower to connect, so that gRPC sends a command's only call to the first one.
HEAD_START = 0.1
TRANSACTION_INPUT = 'value("a") = "0"\n\nput a 1\n\nput b 1\n\n'
CONSOLE_FAULTS = {"kill": "crash {} keep all", "partition": "partition {}", "pause": "freeze {}"}
REPAIRS = {"kill": "restart", "partition": "heal", "pause": "resume"}
SILENT_FAULTS = ("silence", "cut-off")  # of a member and of a client
EFFECT_COMMANDS = ['get "" --from-key -w json', "lease list"]


class FailedSetup(Exception):
    """The real run did not get its fault at the intended moment."""


@dataclass
class Client:
    """The state of one etcdctl at the end of a run."""

    state: str  # "succeeded", "failed", "running", "holding" or "ended"
    output: list[str] = field(default_factory=list)  # what a call printed, or the values that a watch received
    is_late: bool = False  # only for a call that succeeded

    def __str__(self) -> str:
        return " ".join([self.state, *(["late"] if self.is_late else []), *([str(self.output)] if self.output else [])])


@dataclass
class Ending:
    """The outcome, which the subject's clients saw, and the effect, which is what the cluster stores."""

    clients: list[Client]
    keys: list[str]
    leases: int
    transcript: str = field(default="", compare=False)

    def __str__(self) -> str:
        return f"{' and '.join(map(str, self.clients))}; keys {self.keys}; {self.leases} leases"


def subjects(run: Run) -> dict[str, str]:
    """Returns the commands whose outcome counts, by their client: c4's, and that of a client that waits for its lock."""
    commands = re.findall(COMMAND, "\n".join(run.scenario.lines))
    return {client: command for command, client in commands if client == "c4" or "--name" in command}


def answered_call(output: str, seconds: float) -> Client:
    """A new lease's ID differs between any two runs."""
    return Client("succeeded", [re.sub(r"\b[0-9a-f]{16}\b", "ID", line) for line in output.splitlines() if line], seconds > LATE)


def stored(printed: str) -> tuple[list[str], int]:
    """Returns the keys and the number of leases, from the output of EFFECT_COMMANDS. A version reveals a repeated put."""
    keys = []
    for pair in json.loads(re.findall(r'(?m)^\{"header".*', printed)[0]).get("kvs", []):
        key = re.sub(r"^m/\w+", "m/ID", b64decode(pair["key"]).decode())
        keys.append(f"{key}={b64decode(pair.get('value', '')).decode()} v{pair['version']}")
    return keys, int(re.findall(r"found (\d+) leases", printed)[0])


def login(run: Run) -> str:
    return ROOT if "auth enable" in run.scenario.setup else ""


def script_of(run: Run) -> list[str]:
    """Returns the run as lines for the console."""
    is_silent = run.fault in SILENT_FAULTS
    fault = f"{CONSOLE_FAULTS['partition' if is_silent else run.fault].format(run.member)} for {run.seconds * 1000:.0f}ms"
    fault += " --silent" if is_silent else ""
    lines, during = run.scenario.lines, run.scenario.during
    return [*run.scenario.preamble(), *lines[:during], f"when {run.event} {fault}" if run.event else fault, *lines[during:]]


def simulated_client(command: str, output: str, terms: list[str]) -> Client:
    """`terms` are the values of `terms_of`."""
    if "--name" not in command:
        calls, error, latency = terms
        if calls != "0":
            return Client("running")
        return answered_call(output, int(latency) / 1e9) if error == '""' else Client("failed")
    state = "ended" if terms[0] == "true" else "holding" if terms[1:] == ["true"] else "running"
    return Client(state, json.loads(terms[1]) if command.startswith("watch") else [])


def terms_of(client: str, command: str) -> list[str]:
    """Returns the expressions that describe a simulated client."""
    if not (name := re.search(r"--name=(\w)", command)):
        return [f"{client}.calls", f"{client}.error", f"{client}.latency"]
    more = {"watch": [f"{name[1]}.values"], "lock": [f"{name[1]}.holds"]}
    return [f"{name[1]}.canceled", *more.get(command.split()[0], [])]


def play_simulated(orrery: str, run: Run) -> Ending:
    """A run that the console cannot finish, or whose fault never strikes, has an ending that matches no real one."""
    script, start = script_of(run), len(run.scenario.preamble())
    parts = [script[:start], script[start:], ["events fault"], [f"as c9: {one}{login(run)}" for one in EFFECT_COMMANDS]]
    parts[2:2] = [[f"print {term}" for term in terms_of(*subject)] for subject in subjects(run).items()]
    printed = console(orrery, [line for part in parts for line in [*part, 'echo "#part"']])
    *answers, rest = printed.split("#part\n")
    if len(answers) < len(parts):
        return Ending([Client("stopped the console")], [], 0, rest)
    _, transcript, *terms, faults, effect = answers
    if not re.search(rf" fault .*\b{run.member}\b", faults):
        return Ending([Client("never got its fault")], [], 0, transcript)
    # The console indents its own notes.
    output = re.sub(r"(?m)^ .*\n", "", transcript)
    pairs = zip(subjects(run).values(), terms, strict=True)
    clients = [simulated_client(command, output, values.splitlines()) for command, values in pairs]
    return Ending(clients, *stored(effect), transcript)


class Etcdctl:
    """A real etcdctl in the background. Its output goes to files in the cluster's folder."""

    def __init__(self, cluster: RealCluster, client: str, arguments: list[str]) -> None:
        self.verb, self.out, self.err = arguments[0], cluster.folder / f"{client}.out", cluster.folder / f"{client}.err"
        self.began, self.seconds = time.monotonic(), 0.0
        with self.out.open("w") as out, self.err.open("w") as err:
            command = [str(cluster.programs / "etcdctl"), *arguments]
            self.process = subprocess.Popen(command, env=ENVIRONMENT, stdin=subprocess.PIPE, stdout=out, stderr=err, text=True)
        threading.Thread(target=self.wait).start()

    def wait(self) -> None:
        self.process.communicate(TRANSACTION_INPUT if self.verb == "txn" else "")
        self.seconds = time.monotonic() - self.began

    def as_client(self, is_call: bool) -> Client:
        output = self.out.read_text()
        values = output.splitlines()[2::3] if self.verb == "watch" else []
        if not self.seconds:
            return Client("holding" if self.verb == "lock" and output else "running", values)
        if not is_call:
            return Client("ended", values)
        return answered_call(output, self.seconds) if self.process.returncode == 0 else Client("failed")

    def transcript(self) -> str:
        """Returns its last words, without the client library's log."""
        lines = [line for line in (self.out.read_text() + self.err.read_text()).splitlines() if line and line[0] != "{"]
        ending = f"exits after {self.seconds:.1f} s" if self.seconds else "runs"
        return re.sub(r"10\.[\d.]+:\d+", "ADDRESS", " ".join([f"{self.verb} {ending}:", *lines[-1:]]))


class BandPlayer:
    """Plays a run on a new real cluster."""

    def __init__(self, cluster: RealCluster, run: Run) -> None:
        self.cluster, self.run = cluster, run
        self.lease = ""
        self.elections = cluster.elections()
        self.started: dict[str, Etcdctl] = {}
        self.failure = ""  # why the set-up has failed

    def arguments(self, command: str) -> list[str]:
        """Returns the words without the console's `--name`. etcdctl reads a transaction from its input."""
        words = shlex.split(command.replace(TRANSACTION, "txn"))
        return [self.lease if word == "L1" else word for word in words if not word.startswith("--name=")]

    def ask(self, command: str) -> str:
        """Runs a command that does not go through the proxy."""
        return self.cluster.insist(*self.arguments(command), f"--endpoints={self.cluster.endpoints['n1']}")

    def start(self, client: str, command: str) -> None:
        host, ports = self.cluster.host, []
        makes_one_call = ROOT not in command and not command.startswith("lock")
        for index, member in enumerate(re.findall(r"n\d", command)):
            delay = HEAD_START if index > 0 and makes_one_call else 0
            ports.append(proxy_ports_of(client)[int(member[1])])
            target = (self.cluster.hosts[member], CLIENT_PORT + int(member[1]))
            self.cluster.proxy.serve_client((host, ports[-1]), client, member, target, delay)
        endpoints = "--endpoints=" + ",".join(f"{host}:{port}" for port in ports)
        self.started[client] = Etcdctl(self.cluster, client, self.arguments(re.sub(r"--endpoints=\S+", endpoints, command)))

    def sleep(self, seconds: float) -> None:
        """Sleeps in short naps, to notice if the machine stalls."""
        end = time.monotonic() + seconds
        while (now := time.monotonic()) < end:
            time.sleep(nap := min(end - now, TOLERANCE))
            if time.monotonic() - now - nap > TOLERANCE:
                self.failure = "the machine stalled"

    def strike(self) -> float:
        """Injects the fault, and returns when."""
        began = time.monotonic()
        if self.run.fault in SILENT_FAULTS:
            self.cluster.drop_packets(self.run.member, drops=True)
        else:
            self.cluster.inject(self.run.fault, self.run.member)
        if time.monotonic() - began > TOLERANCE:
            self.failure = "the fault began late"
        return began

    def repair(self, began: float) -> None:
        self.sleep(began + self.run.seconds - time.monotonic())
        if self.run.fault in SILENT_FAULTS:
            self.cluster.drop_packets(self.run.member, drops=False)
        else:
            self.cluster.inject(REPAIRS[self.run.fault], self.run.member)

    def strike_at_moment(self) -> None:
        if not self.cluster.proxy.wait_for_moment(time_limit=5):
            self.failure = f"{self.run.moment} did not come, or not after exactly the expected messages"
        began = self.strike()
        self.cluster.proxy.arm(None)
        self.repair(began)

    def begin_fault(self) -> threading.Thread:
        """Returns the thread that sees the fault through."""
        if self.cluster.elections() != self.elections:
            raise FailedSetup("there was an election before the fault")
        if self.run.moment:
            self.cluster.proxy.arm(Gate(self.run.order, self.run.moment))
            thread = threading.Thread(target=self.strike_at_moment)
        else:
            thread = threading.Thread(target=self.repair, args=(self.strike(),))
        thread.start()
        return thread

    def play_lines(self) -> None:
        for index, line in enumerate(self.run.scenario.lines):
            if index == self.run.scenario.during:
                fault = self.begin_fault()
            if command := re.fullmatch(COMMAND, line):
                self.start(command[2], command[1])
            else:
                self.sleep(int(re.findall(r"\d+", line)[0]) / (1000 if line.endswith("ms") else 1))
        fault.join()
        if self.failure:
            raise FailedSetup(self.failure)

    def play(self) -> Ending:
        time.sleep(1)
        for command in self.run.scenario.setup:
            self.lease = "".join(re.findall(r"^lease (\w+) granted", self.ask(command))) or self.lease
        time.sleep(0.02)
        try:
            self.play_lines()
            clients = [self.started[client].as_client("--name" not in command) for client, command in subjects(self.run).items()]
            transcript = "; ".join(one.transcript() for one in self.started.values())
            return Ending(clients, *stored("".join(self.ask(one + login(self.run)) for one in EFFECT_COMMANDS)), transcript)
        finally:
            for one in self.started.values():
                one.process.kill()


def play_real(programs: Path, run: Run, folder: Path) -> Ending:
    """Needs a process of its own, which it moves into a Network. Leaves the logs in the folder. Raises FailedSetup."""
    network = Network(MEMBERS[: run.scenario.size])
    try:
        with RealCluster(programs, folder, has_proxy=True, network=network) as cluster:
            return BandPlayer(cluster, run).play()
    except (RuntimeError, subprocess.TimeoutExpired) as error:
        raise FailedSetup(str(error)) from error
