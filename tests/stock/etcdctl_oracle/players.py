"""Plays a session in `orrery console`, and with real etcdctl against real etcd. Both give one Result for each block."""

import re
import select
import signal
import subprocess
import tempfile
import time
from dataclasses import dataclass, field
from pathlib import Path

from real_cluster import ENVIRONMENT, RealCluster
from sessions import LEADER, MEMBERS, Session, Step

STILL_RUNNING = 124  # the console's status for a command that a shell would still wait for
TIME_LIMIT = 25  # seconds, for a real command that should end by itself
SENDING = 700  # milliseconds for a request to reach its member, which has not yet missed its leader by then
SIMULATED_IDS = {"n1": 0xB71F75320DC06A6C, "n2": 0x9E737FEBB6B99EEE, "n3": 0x628170C800DBCEE}
SIMULATED_PORTS = {"n1": "2379", "n2": "22379", "n3": "32379"}
CONSOLE_FAULTS = {"kill": "crash", "pause": "freeze", "resume": "thaw"}


@dataclass
class Result:
    """What a block's commands printed, with the members' names for their IDs and addresses, and how they exited."""

    out: str = ""
    err: str = ""
    statuses: list[int] = field(default_factory=list)


def with_names(text: str, ids: dict[str, int], addresses: dict[str, str]) -> str:
    """Replaces what differs between any two clusters."""
    for member, id in ids.items():
        text = re.sub(rf"\b({id}|{id:x})\b", f"<{member}>", text)
    for address, name in addresses.items():
        text = re.sub(re.escape(address) + r"\b", name, text)
    return text


def console_lines(step: Step) -> list[str]:
    """Returns the lines for one step."""
    if step.kind == "start":
        return [f"etcdctl {step.text} --name={step.name}", 'echo "#status $?"', "run 1s", 'echo "#status $?"']
    if step.kind == "send":
        return [f"etcdctl {step.text} &", f"run {SENDING}ms"]
    if step.kind == "demote":
        url = f"http://127.0.0.1:{int(SIMULATED_PORTS[step.text]) + 1}"
        lines = [f"member remove {step.text} --endpoints={LEADER}", "run 3s"]
        lines += [f"member add {step.text} --learner --peer-urls={url} --endpoints={LEADER}", f"join {step.text}"]
        return [f"quietly {line}" for line in lines]
    if step.kind == "run":
        stdin = f"printf '{step.stdin}' | ".replace("\n", "\\n") if step.stdin else ""
        # The console's lock takes the rest of its line for the command.
        arguments = re.sub(r"(lock m)( echo mine)(.*)", r"\1\3\2", step.text)
        return [f"{stdin}etcdctl {arguments}{{redirection}}", 'echo "#status $?"']
    if step.kind in ("wait", "interrupt"):
        return [f"run {step.text}s" if step.kind == "wait" else f"cancel {step.text}", 'echo "#status $?"']
    return [f"quietly {CONSOLE_FAULTS.get(step.kind, step.kind)} {step.text}"]


def console_script(session: Session, redirection: str = "") -> str:
    """Returns the console's input."""
    lines = [f"cluster 3 --as v{session.release}", "settle election", f'expect leader == "{LEADER}"']
    lines += [f"quietly {command}" for command in session.setup()]
    for block in session.blocks:
        lines += ['echo "#block"', *(line for step in block for line in console_lines(step))]
    return "\n".join(lines).replace("{redirection}", redirection) + "\n"


def console_blocks(orrery: str, session: Session, redirection: str) -> list[list[str]]:
    """Returns the lines that each block prints, without the console's indented notes."""
    script = console_script(session, redirection)
    ran = subprocess.run([orrery, "console"], input=script, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    addresses = {f"127.0.0.1:{port}": f"{member}:2379" for member, port in SIMULATED_PORTS.items()}
    addresses |= {f"127.0.0.1:{int(port) + 1}": f"{member}:2380" for member, port in SIMULATED_PORTS.items()}
    blocks = with_names(ran.stdout, SIMULATED_IDS, addresses).split("#block\n")[1:]
    if len(blocks) != len(session.blocks):
        raise RuntimeError(f"the console did not finish this session:\n{script}\n{ran.stdout}")
    return [[line for line in block.splitlines(keepends=True) if not line.startswith("    ")] for block in blocks]


def play_in_console(orrery: str, session: Session) -> list[Result]:
    """The console prints both streams in one, so a second run without standard error tells them apart."""
    results = []
    both = console_blocks(orrery, session, "")
    is_single = len(session.blocks) == 1
    for lines, out in zip(both, both if is_single else console_blocks(orrery, session, " 2>/dev/null"), strict=True):
        result = Result()
        for line in lines:
            is_output = out[:1] == [line]
            out = out[1:] if is_output else out
            if line.startswith("#status "):
                result.statuses.append(int(line.split()[1]))
            elif is_output:
                result.out += line
            else:
                result.err += line
        results.append(result)
    return results


class RealPlayer:
    """Plays the steps of a session on a running cluster."""

    def __init__(self, cluster: RealCluster) -> None:
        self.cluster = cluster
        self.leases: list[str] = []
        self.running: dict[str, subprocess.Popen[str]] = {}

    def arguments(self, text: str) -> list[str]:
        """Returns etcdctl's arguments, with real addresses and IDs."""
        words = []
        for word in re.sub(r"(lock m)( echo mine)(.*)", r"\1\3\2", text).split():
            if word.startswith("--endpoints="):
                words.append(re.sub(r"n\d", lambda member: self.cluster.endpoints[member[0]], word))
            elif word in MEMBERS:
                words.append(f"{self.cluster.ids[word]:x}")
            elif re.fullmatch(r"L\d", word):
                words.append(self.leases[int(word[1]) - 1])
            else:
                # A member that is added is never started, but its peers dial it.
                words.append(word.replace("127.0.0.1", self.cluster.host))
        return words

    def set_up(self, session: Session) -> None:
        """Runs the commands whose output is not compared."""
        for command in session.setup():
            printed = self.cluster.insist(*self.arguments(f"{command} --endpoints={LEADER}"))
            self.leases += re.findall(r"^lease (\w+) granted", printed)

    def start(self, step: Step) -> subprocess.Popen[str]:
        """Starts etcdctl."""
        command = [str(self.cluster.programs / "etcdctl"), *self.arguments(step.text)]
        pipe = subprocess.PIPE
        return subprocess.Popen(command, env=ENVIRONMENT, stdin=pipe, stdout=pipe, stderr=pipe, text=True)

    def collect(self, process: subprocess.Popen[str], result: Result, stdin: str, time_limit: float) -> None:
        """Adds what the process prints within the time limit, and then ends it."""
        try:
            out, err = process.communicate(stdin, timeout=time_limit)
            result.statuses.append(process.returncode)
        except subprocess.TimeoutExpired:
            process.kill()
            out, err = process.communicate()
            result.statuses.append(STILL_RUNNING)
        cluster = self.cluster
        addresses = {address: f"{member}:2379" for member, address in cluster.endpoints.items()}
        addresses |= {url.removeprefix("http://"): f"{member}:2380" for member, url in cluster.peer_urls.items()}
        addresses[cluster.host] = "127.0.0.1"
        result.out += with_names(out, cluster.ids, addresses)
        # The client library's log is not etcdctl's output.
        result.err += with_names(re.sub(r'(?m)^\{"level":.*\n', "", err), cluster.ids, addresses)

    def play(self, block: list[Step]) -> Result:
        """Plays one block, and ends the commands that it has started."""
        result = Result()
        try:
            for step in block:
                if step.kind == "run":
                    self.collect(self.start(step), result, step.stdin, TIME_LIMIT)
                elif step.kind == "start":
                    self.running[step.name] = self.start(step)
                    # Some commands print nothing when they are ready. The others are waited for, since the machine may be busy.
                    is_quiet = step.text.startswith(("watch a --end", "elect -l")) or len(self.running) > 1
                    select.select([self.running[step.name].stdout], [], [], 4 if is_quiet else 15)
                elif step.kind == "send":
                    self.running[step.name] = self.start(step)
                    time.sleep(SENDING / 1000)
                elif step.kind == "demote":
                    self.cluster.demote(step.text)
                elif step.kind == "interrupt":
                    self.running[step.text].send_signal(signal.SIGINT)
                elif step.kind == "wait":
                    time.sleep(int(step.text))
                else:
                    self.cluster.inject(step.kind, step.text)
        finally:
            while self.running:
                self.collect(self.running.popitem()[1], result, "", 0.2)
        return result


def play_on_etcd(programs: Path, session: Session) -> list[Result]:
    """Plays the session on a new cluster, with the etcd and etcdctl in the folder `programs`."""
    has_proxy = any(step.kind == "partition" for block in session.blocks for step in block)
    with tempfile.TemporaryDirectory() as folder, RealCluster(programs, Path(folder), has_proxy) as cluster:
        player = RealPlayer(cluster)
        player.set_up(session)
        return [player.play(block) for block in session.blocks]
