"""A search says what it has tried, and keeps what it has found."""

import os
import pty
import signal
import subprocess

import pytest

BROKEN = "cluster 3 --without fsync_before_reply\nsettle election\n"


def test_a_condition_matches_a_part_of_an_error(console):
    console("get k --rev=9", 'expect "future revision" in c1.error and not ("compacted" in c1.error)')


@pytest.mark.parametrize("search", ["find", "futures"])
def test_a_condition_without_a_value_is_not_false(console, search):
    assert "never had a value" in console("settle election", f"{search} n4.commit > 0", status=3)


def test_find_reaches_what_waiting_reaches(console):
    console("settle election", "lease grant 2", "put a 1 --lease=L1", "find n1.keys == 0", "expect n1.keys == 0")


def test_a_sweep_of_only_the_last_cluster_is_incomplete(orrery, tmp_path):
    (tmp_path / "two.crank").write_text(BROKEN + "cluster 1\nstep 3\n")
    assert "only the last" in orrery("sweep", "two.crank", status=3, with_errors=True)


def test_an_interrupted_sweep_prints_its_findings(tmp_path):
    (tmp_path / "long.crank").write_text(BROKEN + "repeat 500 put a% 1\n")
    master, slave = pty.openpty()
    with subprocess.Popen(
        [os.environ["ORRERY"], "sweep", "long.crank"], stdout=subprocess.PIPE, stderr=slave, cwd=tmp_path
    ) as sweep:
        os.close(slave)
        progress = b""
        while b"\r400 of" not in progress:
            progress += os.read(master, 4096)
        sweep.send_signal(signal.SIGINT)
        assert b"after step" in sweep.communicate()[0]
    os.close(master)
    assert sweep.returncode == 1
