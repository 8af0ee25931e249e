#!/usr/bin/env python3
"""Tests a recipe of docs/examples/fuzzing: its shards must report what one process reports for the same seeds.

usage: fuzz_recipes.py ORRERY parallel|slurm

For Slurm it starts a private one-node cluster (munged, slurmctld and slurmd) that listens on loopback only.
"""

import contextlib
import getpass
import ipaddress
import json
import os
import re
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

RECIPES = Path(__file__).resolve().parents[3] / "docs/examples/fuzzing"
# The invariant has blanks and a "<", which must survive the scheduler's quoting.
CAMPAIGN = ["--only", "none", "--members", "1", "--invariant", "rev(n1) < 3", "--budget", "900"]
CAMPAIGN += ["--seeds", "1..5", "--shrink", "--time-limit", "0", "--coverage"]


def require(holds: object, what: str) -> None:
    if not holds:
        sys.exit(f"FAILED: {what}")


def run(*words: str | Path) -> subprocess.CompletedProcess[str]:
    return subprocess.run(words, capture_output=True, text=True, timeout=600, check=False)


def wait_until(is_ready: Callable[[], bool], what: str) -> None:
    deadline = time.monotonic() + 120
    while not is_ready():
        require(time.monotonic() < deadline, f"gave up waiting for {what}")
        time.sleep(0.25)


@contextlib.contextmanager
def daemon(folder: Path, *words: str) -> Iterator[None]:
    log = folder / f"{words[0]}.out"
    with log.open("w") as out, subprocess.Popen(words, stdout=out, stderr=out) as process:
        try:
            yield
        except BaseException:
            print(f"== {words[0]}\n{log.read_text()}", file=sys.stderr)
            raise
        finally:
            process.terminate()
            try:
                process.wait(30)
            except subprocess.TimeoutExpired:
                process.kill()


def free_ports() -> tuple[int, int]:
    with socket.create_server(("127.0.0.1", 0)) as one, socket.create_server(("127.0.0.1", 0)) as two:
        return one.getsockname()[1], two.getsockname()[1]


def listening_addresses(port: int) -> list[str]:
    """Returns the addresses as /proc/net/tcp spells them, in which 127.0.0.1 is 0100007F."""
    rows = [line.split() for table in Path("/proc/net").glob("tcp*") for line in table.read_text().splitlines()]
    return [row[1].split(":")[0] for row in rows if row[3] == "0A" and row[1].endswith(f":{port:04X}")]


def slurm_configuration(folder: Path, host: str, ports: tuple[int, int]) -> str:
    return f"""ClusterName=orrery
SlurmctldHost={host}(127.0.0.1)
SlurmctldPort={ports[0]}
SlurmdPort={ports[1]}
CommunicationParameters=NoCtldInAddrAny,NoInAddrAny
SlurmUser={getpass.getuser()}
SlurmdUser={getpass.getuser()}
AuthInfo=socket={folder}/munge.socket
StateSaveLocation={folder}/state
SlurmdSpoolDir={folder}/spool
SlurmctldPidFile={folder}/slurmctld.pid
SlurmdPidFile={folder}/slurmd.pid
MailProg=/bin/true
ProctrackType=proctrack/linuxproc
SelectType=select/cons_tres
SelectTypeParameters=CR_CPU
SchedulerParameters=batch_sched_delay=0
SlurmdParameters=config_overrides
NodeName={host} NodeAddr=127.0.0.1 CPUs=2
PartitionName=test Nodes=ALL Default=YES State=UP
"""


@contextlib.contextmanager
def private_slurm(folder: Path) -> Iterator[None]:
    host = socket.gethostname().split(".")[0]
    # Slurm cannot be told an address to listen on. It takes that of the host's name.
    address = socket.gethostbyname(socket.gethostname())
    require(ipaddress.ip_address(address).is_loopback, f"Slurm would listen on {address}, which is not loopback")
    ports = free_ports()
    folder.chmod(0o755)  # munged requires that of its socket's folder
    (folder / "spool").mkdir()
    (folder / "munge.key").touch(0o600)
    (folder / "munge.key").write_bytes(os.urandom(128))
    (folder / "slurm.conf").write_text(slurm_configuration(folder, host, ports))
    os.environ["SLURM_CONF"] = str(folder / "slurm.conf")
    os.environ["PATH"] += ":/usr/sbin"
    files = [f"--{name}-file={folder}/munge.{name}" for name in ("key", "pid", "seed")]
    with daemon(folder, "munged", "--foreground", f"--socket={folder}/munge.socket", *files):
        wait_until((folder / "munge.socket").exists, "munged")
        with daemon(folder, "slurmctld", "-D"), daemon(folder, "slurmd", "-D"):
            wait_until(lambda: all(listening_addresses(port) for port in ports), "Slurm's ports")
            addresses = [one for port in ports for one in listening_addresses(port)]
            require(all(one.endswith("7F") for one in addresses), f"Slurm listens on {addresses}")
            wait_until(lambda: run("sinfo", "--noheader", "--format=%t").stdout == "idle\n", "an idle node")
            yield


def finds_in(report: str) -> list[dict[str, Any]]:
    return [{**json.loads(line), "seconds": 0} for line in report.splitlines() if line.startswith('{"seed":')]


def coverage_in(report: str) -> list[str]:
    return [line for line in report.splitlines() if line.startswith(("core/", "coverage: "))]


def check_recipe(orrery: str, recipe: Path, folder: Path) -> None:
    alone = [orrery, "fuzz", "--all", "--workers", "1", *CAMPAIGN]
    finds = finds_in(run(*alone, "--json").stdout)
    coverage = coverage_in(run(*alone).stdout)
    require(len(finds) > 1 and coverage, "the campaign has finds and coverage")

    ran = run(recipe, "3", folder / "a campaign", *CAMPAIGN)

    require(ran.returncode == 1, f"exit status {ran.returncode}, expected 1:\n{ran.stderr}")
    require(finds_in((folder / "a campaign/report.txt").read_text()) == finds, "the finds are those of one process")
    require(coverage_in(ran.stdout) == coverage, "the coverage is that of one process")
    sizes = [int(size) for size in re.findall(r"^always.*: (\d+) seeds? \(", ran.stdout, re.MULTILINE)]
    require(sum(sizes) == len(finds), f"every find is in one group:\n{ran.stdout}")
    require(run(recipe, "3", folder / "a campaign").returncode == 2, "a used folder is refused")
    print(f"{recipe.name}: {len(finds)} finds in {len(sizes)} groups; {coverage[-1]}")


def main() -> None:
    require(len(sys.argv) == 3 and sys.argv[2] in ("parallel", "slurm"), str(__doc__))
    orrery, scheduler = str(Path(sys.argv[1]).resolve()), sys.argv[2]
    with tempfile.TemporaryDirectory(prefix="orrery-recipes-") as name:
        folder = Path(name)
        # ctest gives this test one core.
        os.environ.update(ORRERY=orrery, PARALLEL="--jobs 1", PARALLEL_HOME=name)
        with private_slurm(folder) if scheduler == "slurm" else contextlib.nullcontext():
            check_recipe(orrery, RECIPES / f"{scheduler}.sh", folder)


if __name__ == "__main__":
    main()
