"""Types text that is not ASCII on a real terminal and into a pipe. The window and the web app get the same table."""

import contextlib
import json
import os
import pty
import re
import select
import subprocess
import termios
from pathlib import Path

import pytest

ROWS = [row.split("\t") for row in Path(__file__).with_name("typed_lines.tsv").read_text("utf-8").splitlines()]
TYPED, MEANT = ([row[column].encode() for row in ROWS] for column in (0, 1))
SAVE = b"save --branch run.orrery"


def environment(folder, locale):
    return {"PATH": os.environ["PATH"], "HOME": str(folder), "TERM": "xterm", "LC_ALL": locale}


@contextlib.contextmanager
def terminal(folder, locale):
    """Yields a function that types a line, and returns what is printed up to the next prompt."""
    master, slave = pty.openpty()
    modes = termios.tcgetattr(slave)
    modes[6][termios.VERASE] = b"\0"  # leaves a backspace to the program, even if it arrives with the prompt
    termios.tcsetattr(slave, termios.TCSANOW, modes)
    command = [os.environ["ORRERY"], "console"]
    program = subprocess.Popen(command, stdin=slave, stdout=slave, stderr=slave, cwd=folder, env=environment(folder, locale))
    os.close(slave)

    def enter(keys):
        os.write(master, keys)
        shown = b""
        while not re.search(rb"\n\d+> $", shown):
            assert select.select([master], [], [], 120)[0], shown
            shown += os.read(master, 4096)
        return shown

    try:
        enter(b"")
        yield lambda line: enter(line + b"\n")
        os.write(master, b"quit\n")
        program.wait(120)
    finally:
        program.kill()
        program.wait()
        os.close(master)


def run_on_terminal(folder, lines, locale="C.UTF-8"):
    with terminal(folder, locale) as enter:
        for line in [b"settle election", *lines, SAVE]:
            enter(line)
    return saved_run(folder)


def run_in_pipe(folder, lines):
    typed = b"\n".join([b"settle election", *lines, SAVE, b""])
    subprocess.run([os.environ["ORRERY"], "console"], input=typed, cwd=folder, env=environment(folder, "C"), check=True)
    return saved_run(folder)


def saved_run(folder):
    run = (folder / "run.orrery").read_bytes()
    (folder / "run.orrery").unlink()
    return run


@pytest.mark.parametrize("locale", ["C.UTF-8", "C", "de_DE.ISO-8859-1"])
def test_a_terminal_gives_the_run_that_was_meant(tmp_path, locale):
    assert run_on_terminal(tmp_path, TYPED, locale) == run_in_pipe(tmp_path, MEANT)


def test_a_pipe_gives_the_run_that_was_meant(tmp_path):
    assert run_in_pipe(tmp_path, TYPED) == run_in_pipe(tmp_path, MEANT)


def test_a_link_may_have_the_arrow_that_a_font_draws_but_a_key_keeps_it(console):
    assert console("settle", "cut n1→n2") == console("settle", "cut n1->n2")
    assert "a->b" not in console("break key a→b")
    console("settle", "put a→b 1", 'expect leader.exists("a→b")')


def test_bytes_that_are_no_utf8_are_kept_as_in_a_pipe(tmp_path):
    lines = [b"put caf\xe9 1", b"put /a \xe5\x8c", "del /北京 --prefix".encode("gbk"), "put \U0010ffe9 \x82".encode()]
    assert run_on_terminal(tmp_path, lines) == run_in_pipe(tmp_path, lines)


def test_backspace_erases_a_whole_character_and_the_history_keeps_it(tmp_path):
    meant = run_in_pipe(tmp_path, ["put 北 é".encode()])
    assert run_on_terminal(tmp_path, ["put 北京\b é".encode()], "C") == meant
    with terminal(tmp_path, "C") as enter:
        enter(b"\x10" * 3)
        assert "é".encode() in enter("get 北".encode())


def test_a_console_that_serves_clients_takes_the_same_text(tmp_path):
    with terminal(tmp_path, "C") as enter:
        for line in ["settle election", "listen 127.0.0.1:0", "put 北 é"]:
            enter(line.encode())
        assert "北\r\né".encode() in enter(b'get "" --prefix')


def test_a_misspelled_flag_with_wide_dashes_is_no_range_end(console):
    assert "prefx" in console("put z 1", "del k －－prefx", status=2)
    console("put k －abc", 'expect n1.value("k") == "－abc"')


def test_a_script_takes_a_transaction_with_no_break_spaces(orrery, tmp_path):
    script = 'txn\nversion("a")\u00a0=\u00a0"0"\n\nput\u00a0a\u00a01\n\n\nexpect n1.value("a") == "1"\n'
    (tmp_path / "pasted.crank").write_text(script, "utf-8")
    orrery("play", "pasted.crank")


def test_an_answer_with_wide_digits_earns_its_point(orrery):
    right = re.search(r"The answer is (\d+)", orrery("lab", 5, typed="answer 0\n"))[1]
    wide = "".join(chr(ord(digit) + 0xFEE0) for digit in right)
    orrery("lab", 5, "--record", "wide.json", typed=f"answer {wide}\n")
    assert "Part 1: 1 of" in orrery("grade", 5, "wide.json", status=1)


@pytest.mark.parametrize("value", ["{no json}", '{"a":' * 50_000 + "1" + "}" * 50_000], ids=["braces", "deep"])
def test_a_value_in_braces_stays_text_in_json_output(orrery, tmp_path, value):
    (tmp_path / "s.crank").write_text(f"put k '{value}'\nget k\nget k -w json\n")
    _, plain, as_json, _ = map(json.loads, orrery("play", "s.crank", "--json").splitlines())
    assert plain["output"] == ["k", value]
    assert as_json["responses"][0]["count"] == 1
