"""Stands where etcd's end-to-end tests of 3.4.23 expect the program etcd: tests/stock/e2e puts it there.

One member is `orrery etcd`, nothing else. Of a cluster these tests start each member as a process of its own, and
ours is one process for all: the first of them runs it, each other one leads its port to its member.
"""
import asyncio
import ctypes
import hashlib
import json
import os
import re
import signal
import subprocess
import sys
import tempfile
import time

PROGRAM = os.environ["ORRERY_PROGRAM"]
PATIENCE = 30  # seconds, until the first has its ports


def flag(arguments, name):
    """Of "--name value" or "--name=value"; empty = it is not there."""
    for at, one in enumerate(arguments):
        if one.startswith("--" + name + "="):
            return one.partition("=")[2]
        if one == "--" + name and at + 1 < len(arguments):
            return arguments[at + 1]
    return ""


def die_with_parent():
    ctypes.CDLL(None).prctl(1, signal.SIGKILL)  # PR_SET_PDEATHSIG


def run_all(command, count, meeting):
    """The whole cluster; where its other members listen stands in the file `meeting` from then on."""
    if os.path.exists(meeting):
        os.remove(meeting)
    cluster = subprocess.Popen(command + ["--members", str(count)], stdout=subprocess.PIPE,
                               stderr=subprocess.STDOUT, text=True, preexec_fn=die_with_parent)
    signal.signal(signal.SIGTERM, lambda *_: cluster.terminate())
    endpoints = []
    for line in cluster.stdout:
        found = re.search(r"serving (?:insecure )?client requests on ([^,\s]+)", line)
        if found:
            endpoints.append(found[1])
        if found and len(endpoints) >= count:
            with open(meeting + ".new", "w") as file:
                json.dump({"pid": os.getpid(), "endpoints": endpoints[1 - count:]}, file)
            os.rename(meeting + ".new", meeting)
        print(line, end="", flush=True)
    return cluster.wait()


def endpoint_of(no, meeting):
    """Of member `no`, from 1 as the first counts 0; an older run's first is dead, and its file void."""
    for _ in range(PATIENCE * 20):
        try:
            with open(meeting) as file:
                told = json.load(file)
            os.kill(told["pid"], 0)
            return told["endpoints"][no - 1]
        except (OSError, ValueError):
            time.sleep(0.05)
    sys.exit("the first member of the cluster does not come up")


async def lead(reader, writer):
    try:
        while piece := await reader.read(65536):
            writer.write(piece)
            await writer.drain()
    except OSError:
        pass
    finally:
        writer.close()


async def stand_for(listen, endpoint):
    """Connections to `listen` go to `endpoint`."""
    async def meet(reader, writer):
        try:
            inner, outer = await asyncio.open_connection(*endpoint.rsplit(":", 1))
        except OSError:
            writer.close()
            return
        await asyncio.gather(lead(reader, outer), lead(inner, writer))

    host, port = re.sub(r"^\w+://", "", listen.split(",")[0]).rsplit(":", 1)
    server = await asyncio.start_server(meet, host, int(port))
    print("published\nenabled capabilities for version\nready to serve client requests", flush=True)
    await server.serve_forever()


def main():
    arguments = sys.argv[1:]
    command = [PROGRAM, "etcd", "--preset", os.environ.get("ORRERY_PRESET", "v3.4.23")] + arguments
    cluster = flag(arguments, "initial-cluster")
    names = [one.partition("=")[0] for one in cluster.split(",")]
    if len(names) == 1:
        os.execv(PROGRAM, command)
    meeting = os.path.join(tempfile.gettempdir(),
                           "orrery-e2e-" + hashlib.sha256(cluster.encode()).hexdigest()[:16])
    no = names.index(flag(arguments, "name"))
    if no == 0:
        sys.exit(run_all(command, len(names), meeting))
    asyncio.run(stand_for(flag(arguments, "listen-client-urls"), endpoint_of(no, meeting)))


if __name__ == "__main__":
    main()
