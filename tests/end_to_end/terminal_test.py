"""Uses `orrery` for each of its main jobs."""

import json
import re
import shutil

import pytest


def points_in(report):
    earned, possible = re.findall(r"(\d+) of (\d+) points", report)[-1]
    return int(earned), int(possible)


@pytest.mark.parametrize("lab", [1, 4, 9, 13, 14, 17, 30])
def test_a_lab_plays_to_its_end(orrery, labs, lab):
    scenario = next(labs.glob(f"{lab:02}-*/scenario.crank")).read_text()
    last_passage = re.findall(r"^say (.*)", scenario, re.MULTILINE)[-1]
    assert " ".join(last_passage.split()[-4:]) in " ".join(orrery("play", "--strict", lab).split())


def test_a_lab_accepts_its_right_attempts_and_refuses_its_wrong_ones(orrery):
    assert "all passed" in orrery("lab", "check", 1)


def test_a_solved_task_earns_its_point(orrery):
    orrery("lab", 1, "--record", "idle.record", typed="get hello\n")
    assert "Done:" in orrery("lab", 1, "--record", "solved.record", typed="put hello world\n")
    assert points_in(orrery("grade", 1, "idle.record", status=1))[0] == 0
    assert points_in(orrery("grade", 1, "solved.record", status=1))[0] == 1


def test_a_wrong_function_earns_less_than_the_solution(orrery, labs, tmp_path):
    key = labs / "13-revisions/key"
    earned, possible = points_in(orrery("grade", 13, key / "survivors.cc"))
    assert earned == possible
    shutil.copy(key / "wrong/survivors-all.cc", tmp_path / "survivors.cc")
    assert points_in(orrery("grade", 13, "survivors.cc", status=1))[0] < earned


def test_a_saved_run_opens_in_the_state_that_it_had(orrery):
    before = orrery("console", typed="put a 1\ncrash leader\nrun 3s\nput a 2\nsave run.orrery\nget a\n")
    assert before.endswith("a\n2\n")
    assert orrery("console", typed="open run.orrery\nget a\n").endswith("a\n2\n")
    orrery("replay", "run.orrery")


def test_why_names_the_partition_behind_a_failed_put(orrery):
    output = orrery("console", typed="settle\npartition n1\nput a 1 --endpoints=n1\nwhy r1\n")
    assert "partition" in output.partition("deadline exceeded")[2]


def test_the_fuzzer_finds_a_bug_that_is_switched_on_and_none_without_it(orrery):
    orrery("fuzz", "--seeds", "2..3")
    report = orrery("fuzz", "--seeds", "2..3", "--bug", "auth_ops_skip_ci_save", "--json", status=1)
    assert any(json.loads(line).get("claim") for line in report.splitlines())
