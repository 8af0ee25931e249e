#!/usr/bin/env python3
"""Records programs that use real client libraries, and checks that the lines of each recording give every recorded result.

Usage: run.py ORRERY [--folder DIR] [--record-only] [SESSION...]

It needs Go, npm and pip, which fetch the libraries. A recording that is in DIR already is used again.
"""

import argparse
import concurrent.futures
import json
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
SESSIONS = {
    "go": "mutex election history logins transfers lost-lock missed-event watch-through-crash failover logins-through-crash",
    "python": "keys leases members counters watches stale-reads no-quorum slow-disk expired-lease rolling-restart",
    "node": "namespace lock election roles transactions watch-through-crash leader-crash lease-through-partition frozen-member "
    "one-way-cut",
}
SERVERS = {"go.missed-event": ["--members", "1", "--preset", "v3.5.16"]}
# A session with a harm: the question about it, and the line that must be its tested cause.
HARMS = {"go.lost-lock": ("why lease L1", "partition n1"), "go.missed-event": ("why violation", "failpoint n1")}
# A program's timing is never the same twice, and a request to a frozen member may end otherwise in the lines.
ALLOWED_TO_DIFFER = 3


def install(library, folder):
    """Returns the command that runs a session."""
    if library == "go":
        subprocess.run(["go", "-C", HERE, "build", "-o", folder / "sessions", "."], check=True)
        return [folder / "sessions"]
    if library == "node":
        if not (folder / "node_modules").exists():
            subprocess.run(["npm", "install", "--silent", "--prefix", folder, "etcd3@1.1.2"], check=True)
        return ["node", HERE / "sessions.mjs"]
    if not (folder / "python").exists():
        subprocess.run(
            [sys.executable, "-m", "pip", "install", "--quiet", "--target", folder / "python", "etcd3==0.12.0"], check=True
        )
    return [sys.executable, HERE / "sessions.py"]


def record(orrery, name, command, file):
    serve = [orrery, "serve", *SERVERS.get(name, ["--members", "3"]), "--control", "127.0.0.1:0", "--record", file]
    with subprocess.Popen(serve, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as server:
        try:
            ready = json.loads(server.stdout.readline())
            variables = {
                "ENDPOINTS": ",".join(ready["endpoints"].values()),
                "CONTROL": ready["control"],
                "TOKEN": ready["token"],
                "LIBRARIES": str(file.parent),
                "PYTHONPATH": str(file.parent / "python"),
                "no_proxy": "127.0.0.1",
                "PROTOCOL_BUFFERS_PYTHON_IMPLEMENTATION": "python",
            }
            return (
                subprocess.run([*command, name.split(".")[1]], env=os.environ | variables, timeout=120, check=False).returncode
                == 0
            )
        finally:
            server.terminate()


def record_missing(orrery, library, names, folder):
    missing = [name for name in names if name.startswith(library) and not (folder / f"{name}.orrery").exists()]
    command = install(library, folder) if missing else None
    for name in missing:
        if not record(orrery, name, command, folder / f"{name}.orrery"):
            print(f"{name}: the program has failed")
            (folder / f"{name}.orrery").unlink()


def console(orrery, file, lines):
    return subprocess.run([orrery, "console", file], input=lines, errors="replace", capture_output=True, check=True).stdout


def is_same(orrery, name, folder):
    """Returns whether the lines give every recorded result. Raises if they do not play, or Why? misses the cause."""
    script = folder / f"{name}.crank"
    console(orrery, folder / f"{name}.orrery", f"save {script}\n")
    played = subprocess.run([orrery, "play", script, "--quiet"], capture_output=True, check=False)
    # The missed event violates an invariant, which makes `play` fail.
    assert played.returncode == (name == "go.missed-event"), played.stderr
    lines = script.read_text().splitlines()
    remarks = [line for line in lines if line.startswith(("# differs", "# left out"))]
    print(f"{name}: {len(lines)} lines. {lines[0].removeprefix('# ')}", *remarks[:3], sep="\n  ")
    if name in HARMS:
        question, cause = HARMS[name]
        answer = console(orrery, script, question + "\n")
        assert re.search(f"Without `{cause}", answer), answer
    return not remarks


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("orrery", type=lambda path: Path(path).resolve())
    parser.add_argument("--folder", type=lambda path: Path(path).resolve())
    parser.add_argument("--record-only", action="store_true")
    parser.add_argument("sessions", nargs="*")
    options = parser.parse_intermixed_args()
    names = options.sessions or [f"{library}.{name}" for library, own in SESSIONS.items() for name in own.split()]
    with tempfile.TemporaryDirectory() as scratch, concurrent.futures.ThreadPoolExecutor() as pool:
        folder = options.folder or Path(scratch)
        list(pool.map(lambda library: record_missing(options.orrery, library, names, folder), SESSIONS))
        if options.record_only:
            return 0
        same = sum(is_same(options.orrery, name, folder) for name in names)
    print(f"The lines give every recorded result in {same} of {len(names)} sessions.")
    return int(len(names) - same > ALLOWED_TO_DIFFER)


if __name__ == "__main__":
    sys.exit(main())
