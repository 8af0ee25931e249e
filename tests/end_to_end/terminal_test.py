"""Uses `orrery` for each of its main jobs."""

import json
import os
import re
import shutil
import subprocess
import sys
import urllib.request

import pytest


def points_in(report):
    earned, possible = re.findall(r"(\d+) of (\d+) points", report)[-1]
    return int(earned), int(possible)


@pytest.mark.parametrize("lab", [1, 4, 9, 13, 14, 17, 18, 19, 30])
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
    report = orrery("grade", 13, "survivors.cc", status=1)
    assert points_in(report)[0] < earned
    # Only a mistake that no scenario shows is sent to another run than its own.
    in_scenarios, _, in_a_unit_case = report.partition("\n3. ")
    assert "a separate test" not in in_scenarios
    assert "a separate test" in in_a_unit_case
    # The printed command leads to the student's own line. tests/projects/solve.py checks the same for the projects.
    seen = orrery(*re.search(r"To see a run.*: orrery (.*)", report)[1].split())
    assert re.search(r"\|.*kept\.push_back\(r\);  \[yes\]", seen)
    assert "kept is [2, 3], but should be [3]" in seen


def test_a_dangling_reference_is_shown_at_the_students_lines(orrery, labs, tmp_path):
    solution = (labs / "09-watcher-groups/key/catch_up.cc").read_text()
    (tmp_path / "catch_up.cc").write_text(solution.replace("const PendingSend next", "const PendingSend& next"))
    seen = orrery("grade", 9, "catch_up.cc", status=1)
    assert re.search(r"uses memory that was freed, in line \d+: `.*next\.who.*freed in line \d+: `round", " ".join(seen.split()))


def test_a_failed_assertion_is_not_blamed_on_an_innocent_line(orrery, labs, tmp_path):
    solution = (labs / "13-revisions/key/survivors.cc").read_text()
    mistake = "if (generations_[i].revisions.front().main > at) break;\n"
    (tmp_path / "survivors.cc").write_text(solution.replace("std::optional<Revision>", mistake + "std::optional<Revision>"))
    seen = orrery("grade", 13, "survivors.cc", "--see", 1, status=1, with_errors=True)
    assert "an element that is asked for exists" in seen
    assert "AddressSanitizer" not in seen


def test_a_failed_unit_case_says_that_its_run_is_another_test(orrery, labs):
    assert "a separate test" in orrery("grade", 3, labs / "03-voting/key/wrong/vote-no-logs.cc", status=1)


def test_a_saved_run_opens_in_the_state_that_it_had(orrery):
    before = orrery("console", typed="put a 1\ncrash leader\nrun 3s\nput a 2\nsave run.orrery\nget a\n")
    assert before.endswith("a\n2\n")
    assert orrery("console", typed="open run.orrery\nget a\n").endswith("a\n2\n")
    orrery("replay", "run.orrery")


def test_why_names_the_partition_behind_a_failed_put(orrery):
    output = orrery("console", typed="settle\npartition n1\nput a 1 --endpoints=n1\nwhy r1\n")
    assert "partition" in output.partition("deadline exceeded")[2]


def test_why_names_the_next_holder_of_a_lock_whose_lease_has_expired(orrery):
    contenders = "settle\nlock m --ttl=2 --name a &\nrun 1s\nlock m --ttl=60 --name b --client c2 &\nrun 1s\n"
    before, after = orrery("console", typed=contenders + "why key m\npause a\nrun 6s\nwhy key m\n").split("Why is m")[1:]
    assert "oldest key under m/ is the key of c1's program a" in before
    assert "oldest key under m/ is the key of c2's program b" in after


@pytest.mark.parametrize("interpreter", ["python3", sys.executable])
def test_a_python_node_is_traced_however_its_interpreter_is_named(orrery, labs, tmp_path, interpreter):
    shutil.copy(labs / "21-it-answers/hand-out/python/node.py", tmp_path)
    listing = orrery("console", typed=f'cluster 1 --program "{interpreter} node.py"\nstep 3\nsource\n')
    assert re.search(r"^ *\d+\* +print\(json.dumps", listing, re.MULTILINE)


def test_a_mirrored_script_names_an_added_member_by_the_real_clusters_id(orrery, tmp_path):
    changes = "member add n2 --learner --peer-urls=http://127.0.0.1:2\nmember promote n2\nmember remove n2\n"
    (tmp_path / "learner.crank").write_text("cluster 1\nsettle\n" + changes)
    command = [os.environ["ORRERY"], "serve", "--control", "127.0.0.1:0"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, cwd=tmp_path) as server:
        try:
            ready = json.loads(server.stdout.readline())
            # An added member's ID depends on the time, which must therefore differ from the script's.
            later = urllib.request.Request(ready["control"], b"run 60s", {"Authorization": f"Bearer {ready['token']}"})
            urllib.request.build_opener(urllib.request.ProxyHandler({})).open(later).close()
            assert orrery("mirror-script", "learner.crank", "--endpoints", ready["endpoints"]["n1"]).count("same") == 3
        finally:
            server.terminate()


def test_the_fuzzer_finds_a_bug_that_is_switched_on_and_none_without_it(orrery):
    orrery("fuzz", "--seeds", "2..3")
    report = orrery("fuzz", "--seeds", "2..3", "--bug", "auth_ops_skip_ci_save", "--json", status=1)
    assert any(json.loads(line).get("claim") for line in report.splitlines())
