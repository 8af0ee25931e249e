#!/usr/bin/env python3
"""Plays tests/golden/kept-token.crank with a real clientv3 program against real etcd, and compares its expected output."""

import argparse
import difflib
import re
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from players import RealPlayer
from real_cluster import RealCluster
from run import fetched

HERE = Path(__file__).resolve().parent
SCRIPT = HERE.parents[1] / "golden/kept-token.crank"
# The client has to match the server: 3.6's logs in again with its rejected token attached, which etcd 3.4.23 refuses.
RELEASE = "3.6.4"
CLIENT = f"go.etcd.io/etcd/client/v3@v{RELEASE}"


def built_client(folder: Path) -> Path:
    """Builds kept_token.go."""
    shutil.copy(HERE / "kept_token.go", folder)
    for command in (["mod", "init", "kept"], ["get", CLIENT], ["build", "-mod=mod", "-o", "kept", "."]):
        subprocess.run(["go", *command], cwd=folder, check=True, capture_output=True)
    return folder / "kept"


def play_line(line: str, player: RealPlayer, client: subprocess.Popen[str]) -> list[str]:
    """Returns what one line of the script prints."""
    assert client.stdin and client.stdout
    words = line.removeprefix("quietly ").split()
    if words[0] == "run":
        time.sleep(int(words[1].removesuffix("s")))
    elif words[0] in ("crash", "restart"):
        player.cluster.inject("kill" if words[0] == "crash" else "restart", words[1])
    elif "--keep-token" in words:
        login = next(word.removeprefix("--user=") for word in words if word.startswith("--user="))
        print(login, *(word for word in words if not word.startswith("--")), file=client.stdin, flush=True)
        return [printed.rstrip("\n") for printed in iter(lambda: client.stdout and client.stdout.readline() or ".\n", ".\n")]
    elif words[0] != "settle":
        printed = player.cluster.insist(*player.arguments(" ".join(words)))
        return [] if line.startswith("quietly") else printed.splitlines()
    return []


def play(programs: Path, program: Path, lines: list[str]) -> list[str]:
    """Plays the lines from one `cluster` command to the next."""
    with tempfile.TemporaryDirectory() as folder:
        key = Path(folder) / "key"
        key.write_text("a secret for this test")
        tokens = f"jwt,sign-method=HS256,priv-key={key}" if lines[0].endswith("=jwt") else "simple"
        with RealCluster(programs, Path(folder), flags=(f"--auth-token={tokens}",)) as cluster:
            command = [str(program), cluster.endpoints["n1"]]
            with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as client:
                return [printed for line in lines[1:] for printed in play_line(line, RealPlayer(cluster), client)]


def main() -> int:
    """Returns 0 if the program sees what the script expects."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", nargs="?", type=Path, help=f"with etcd and etcdctl of {RELEASE}")
    folder = parser.parse_args().folder or fetched(RELEASE)
    blocks = [block.partition("\n----\n") for block in re.sub(r"(?m)^#.*\n", "", SCRIPT.read_text()).strip().split("\n\n")]
    clusters = re.split(r"\n(?=cluster )", "\n".join(commands for commands, _, _ in blocks))
    expected = [line for _, _, output in blocks for line in output.splitlines()]
    with tempfile.TemporaryDirectory() as scratch:
        program = built_client(Path(scratch))
        real = [printed for lines in clusters for printed in play(folder, program, lines.splitlines())]
    difference = "\n".join(difflib.unified_diff(expected, real, "the script", "clientv3", lineterm=""))
    print(difference or f"clientv3 and etcd {RELEASE} print the {len(real)} lines that the script expects")
    return 1 if difference else 0


if __name__ == "__main__":
    sys.exit(main())
