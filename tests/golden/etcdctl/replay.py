#!/usr/bin/env python3
"""Replays the recordings in cases/ with a real etcdctl, and compares the server's responses with the recorded ones.

Use a throwaway server: its keys, users, roles, leases, alarms and added members are removed before each case.
Exit status: 0 every case that ran passed; 1 one failed; 2 the cases could not run.
"""

import argparse
import difflib
import json
import re
import shlex
import sys
import tempfile
import time
from collections import Counter
from pathlib import Path

from case_file import CannotRun, Case, Step, read_case, record
from server import Background, Output, Server
from tokens import Tokens


def count_events(lines: list[str]) -> int:
    count = 0
    for line in lines:
        try:
            count += len(json.loads(line).get("Events") or [])
        except (ValueError, AttributeError):
            continue
    return count


def has_enough_output(process: Background, options: dict[str, str]) -> bool:
    if "watch" in options:
        return count_events(process.out) >= int(options["watch"])
    return "lines" in options and len(process.out) >= int(options["lines"])


def finish(process: Background, options: dict[str, str]) -> Output:
    deadline = time.monotonic() + float(options.get("wait", 6))
    while time.monotonic() < deadline and process.process.poll() is None and not has_enough_output(process, options):
        time.sleep(0.02)
    if "watch" in options or "lines" in options:
        # Surplus output must have a chance to arrive.
        time.sleep(float(options.get("settle", 0.15)))
    return process.stop()


def variables_of(server: Server, folder: str) -> dict[str, str]:
    out = {"TMP": folder, "EPS": ",".join(server.endpoints)}
    for index, endpoint in enumerate(server.endpoints, 1):
        out |= {f"EP{index}": endpoint, f"M{index}": f"{server.member_at[endpoint]:x}"}
    for role, leads in ("LEADER", True), ("FOLLOWER", False):
        matching = (one for one in server.endpoints if (server.member_at[one] == server.leader) == leads)
        endpoint = next(matching, server.endpoints[0])
        out |= {f"{role}_EP": endpoint, role: f"{server.member_at[endpoint]:x}"}
    return out


class Player:
    """Performs the steps of one case. Each step returns its output in the form of the recording."""

    def __init__(self, server: Server, is_fresh: bool, folder: str) -> None:
        self.server, self.folder = server, Path(folder)
        self.tokens = Tokens(server, is_fresh, folder)
        self.variables = variables_of(server, folder)
        self.jobs: dict[str, tuple[Background, dict[str, str]]] = {}
        self.last_output: list[str] = []

    def expand(self, text: str) -> str:
        def value_of(match: re.Match[str]) -> str:
            if revision := re.fullmatch(r"R([+-]\d+)?", match[1]):
                return str(self.tokens.first_revision + int(revision[1] or 0))
            if match[1] in self.tokens.captured:
                return f"{self.tokens.captured[match[1]]:x}"
            return self.variables.get(match[1], match[0])

        return re.sub(r"\{([A-Za-z0-9_+-]+)\}", value_of, text)

    def format(self, output: Output, options: dict[str, str]) -> list[str]:
        lines = self.tokens.events(output.out) if "watch" in options else map(self.tokens.line, output.out)
        out = [f"| {line}".rstrip() for line in lines]
        err = [f"E {self.tokens.text(line)}" for line in output.errors()]
        if "sort" in options:
            out.sort()
            err.sort()
        return out + err + ([f"rc {output.status}"] if output.status else [])

    def capture(self, name: str, path: str) -> list[str]:
        try:
            value = json.loads(self.last_output[0])
            for key, index in re.findall(r"\.(\w+)|\[(-?\d+)\]", path):
                value = value[key or int(index)]
        except (IndexError, KeyError, TypeError, ValueError):
            return [f"capture failed: nothing at {path}"]
        self.tokens.captured[name] = value
        return []

    def directive(self, text: str) -> list[str]:
        match text.split():
            case ["sleep", seconds]:
                time.sleep(float(seconds))
            case ["capture", name, path]:
                return self.capture(name, path)
            case ["file", name, size, character]:
                (self.folder / name).write_text(character * int(size))
            case ["join", name]:
                process, options = self.jobs.pop(name)
                output = finish(process, options)
                # The recordings have no exit status for background jobs.
                return self.format(Output(0, output.out, output.err), options)
            case ["type", name, _, *_]:
                self.jobs[name][0].write(self.expand(text.split(None, 2)[2]) + "\n")
            case _:
                raise CannotRun(f"unknown directive: @ {text}")
        return []

    def stdin_of(self, step: Step) -> str | None:
        if "stdinfile" in step.options:
            return (self.folder / step.options["stdinfile"]).read_text()
        return "".join(self.expand(line) + "\n" for line in step.stdin) or None

    def command(self, step: Step) -> list[str]:
        arguments, stdin, options = shlex.split(self.expand(step.text)), self.stdin_of(step), step.options
        if "bg" in options:
            self.jobs[options["bg"]] = Background(self.server.command(arguments), stdin), options
            time.sleep(float(options.get("after", 0.4)))
            return []
        if "watch" in options or "lines" in options:
            return self.format(finish(Background(self.server.command(arguments), stdin), options), options)
        deadline = time.monotonic() + float(options.get("retry", 0))
        while (output := self.server.run(*arguments, stdin=stdin)).status and time.monotonic() < deadline:
            time.sleep(0.3)
        self.last_output = output.out
        return [] if "quiet" in options else self.format(output, options)


def play(server: Server, case: Case) -> list[list[str]]:
    is_fresh = "fresh" in case.needs
    if not is_fresh:
        server.wipe()
    server.read_status()
    with tempfile.TemporaryDirectory(prefix="etcdctl-case-") as folder:
        player = Player(server, is_fresh, folder)
        try:
            return [player.directive(step.text) if step.is_directive else player.command(step) for step in case.steps]
        finally:
            for process, _ in player.jobs.values():
                process.stop()


def reason_to_skip(server: Server, case: Case) -> str | None:
    if "cluster" in case.needs and len(server.endpoints) < 3:
        return "it needs three endpoints"
    if "single" in case.needs and len(server.endpoints) > 1:
        return "it needs a single member"
    if "fresh" in case.needs and server.revision() != 1:
        return "it needs a server at revision 1"
    return None


def differences(case: Case, outputs: list[list[str]]) -> list[str]:
    expected = [line for step in case.steps for line in [f"$ {step.text}", *step.expected]]
    actual = [line for step, output in zip(case.steps, outputs, strict=True) for line in [f"$ {step.text}", *output]]
    return list(difflib.unified_diff(expected, actual, "recorded", "actual", lineterm="", n=2))


def check(server: Server, case: Case, records: bool) -> str:
    """Returns "passed", "failed" or "skipped"."""
    if reason := reason_to_skip(server, case):
        print(f"skipped {case.path.name}: {reason}")
        return "skipped"
    outputs = play(server, case)
    if records:
        record(case, outputs)
    elif report := differences(case, outputs):
        print(f"FAILED {case.path.name}", *report, sep="\n    ")
        return "failed"
    return "passed"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("cases", nargs="*", type=Path, metavar="FILE.case", help="default: all")
    parser.add_argument("--endpoints", required=True, help="the server to wipe and test, as HOST:PORT[,HOST:PORT...]")
    parser.add_argument("--etcdctl", default="etcdctl", help="etcdctl 3.4 (default: the one in PATH)")
    parser.add_argument("--record", action="store_true", help="write the responses into the cases; use upstream etcd")
    options = parser.parse_args()
    try:
        cases = [read_case(path) for path in options.cases or sorted(Path(__file__).with_name("cases").glob("*.case"))]
        server = Server(options.etcdctl, options.endpoints.split(","))
        counts = Counter(check(server, case, options.record) for case in cases)
    except (CannotRun, OSError) as error:
        print(f"cannot run: {error}")
        return 2
    print(f"{counts['passed']} passed, {counts['failed']} failed, {counts['skipped']} skipped")
    return 1 if counts["failed"] else 0


if __name__ == "__main__":
    sys.exit(main())
