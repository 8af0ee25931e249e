"""No line can overflow the stack, and Ctrl-C stops any evaluation without ending the console."""

import os
import pty
import re
import select
import signal
import subprocess
from pathlib import Path

import pytest

DEEPEST = 50
HOLDERS = ["repeat 1 ", "quietly ", "some 1 "]
# 2 to the power of 45 cases.
ENDLESS = "".join(f"all v{level} in [1, 2]: " for level in range(45)) + "true"


@pytest.mark.parametrize("prefix", [*HOLDERS, "when committed ", "repeat 1 when committed ", "scenario insert 1 ", "as c1: "])
def test_a_line_that_repeats_a_prefix_is_refused(console, prefix):
    assert "console:2:" in console("cluster 1", prefix * 5000 + "crash n1", status=2)


@pytest.mark.parametrize("prefix", HOLDERS)
def test_commands_nest_up_to_the_limit(console, prefix):
    console("cluster 1", "settle", prefix * DEEPEST + "put a 1", 'expect leader.exists("a")')
    assert "commands may be nested at most 50 levels deep" in console(prefix * (DEEPEST + 1) + "put a 1", status=2)


@pytest.mark.parametrize(("opening", "closing"), [("(", ")"), ("not not ", ""), ("true and (", ")"), ("any v{}: ", "")])
def test_expressions_nest_up_to_the_limit(console, opening, closing):
    def nested(depth):
        return "print " + "".join(opening.format(level) for level in range(depth)) + "true" + closing * depth

    deepest = DEEPEST // max(opening.count("not"), 1)
    assert "true" in console("cluster 1", nested(deepest))
    assert "expressions may be nested at most 50 levels deep" in console(nested(deepest + 1), status=2)


def test_a_transaction_nests_until_its_quotes_are_too_long(console):
    def nested(depth):
        text = "if then put a 1"
        for _ in range(depth):
            text = 'if then txn "' + text.replace("\\", r"\x5c").replace('"', r"\x22") + '"'
        return "txn " + text

    console("cluster 1", "settle", nested(10), 'expect leader.exists("a")')
    assert "too long to be quoted" in console(nested(DEEPEST), status=2)
    assert "transactions may be nested at most 50 levels deep" in console(nested(DEEPEST + 1), status=2)


@pytest.mark.parametrize(
    "line",
    [
        "when committed crash n1" + " for 1s" * 5000,
        "when committed " * 30 + "campaign n1" + " for 1s" * 30,
        "print " + "(" * 49 + "n1" + (".a" * 99 + ")") * 49,
    ],
    ids=["durations", "both", "lookups"],
)
def test_a_long_chain_is_refused(console, line):
    assert "console:2:" in console("cluster 1", line, status=2)


def cpu_ticks(process):
    return int(Path(f"/proc/{process.pid}/stat").read_text().rpartition(")")[2].split()[11])


def until_prompt(terminal):
    shown = b""
    while not re.search(rb"\n\d+> $", shown):
        assert select.select([terminal], [], [], 120)[0], shown
        shown += os.read(terminal, 65536)
    return shown


@pytest.mark.parametrize(
    ("before", "line"),
    [
        ("", f"print {ENDLESS}"),
        ("", f"expect {ENDLESS}"),
        ("", f"until not ({ENDLESS})"),
        (f'when leader.exists("a") and not ({ENDLESS}) crash n1', "put a 1"),
        (f'always safe: not leader.exists("a") or ({ENDLESS})', "put a 1"),
        ("V=" + "a" * 2000, "echo $V$V$V$V | grep " + "a*" * 500 + "b"),
    ],
    ids=["print", "expect", "until", "when", "invariant", "grep"],
)
def test_ctrl_c_stops_an_evaluation_and_keeps_the_run(tmp_path, before, line):
    terminal, its_end = pty.openpty()
    environment = os.environ | {"HOME": str(tmp_path), "TERM": "dumb"}
    command = [os.environ["ORRERY"], "console"]
    with subprocess.Popen(command, stdin=its_end, stdout=its_end, stderr=its_end, cwd=tmp_path, env=environment) as program:

        def enter(typed):
            os.write(terminal, typed.encode() + b"\n")
            return until_prompt(terminal)

        try:
            until_prompt(terminal)
            for typed in filter(None, ["settle", "put kept 1", before]):
                enter(typed)
            idle = cpu_ticks(program)
            os.write(terminal, line.encode() + b"\n")
            shown = b""
            while cpu_ticks(program) < idle + 10:
                if select.select([terminal], [], [], 0.02)[0]:
                    shown += os.read(terminal, 65536)
                assert not re.search(rb"\n\d+> $", shown), shown
            program.send_signal(signal.SIGINT)
            assert b"was stopped" in until_prompt(terminal)
            assert b"kept=1" in enter("print leader.contents")
        finally:
            program.kill()
            os.close(its_end)
            os.close(terminal)
