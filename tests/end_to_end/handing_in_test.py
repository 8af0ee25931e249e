"""Does a lab in the terminal as docs/guides/labs.md says, and hands in the work."""

import re
import shutil
import zipfile
from pathlib import Path

import pytest

LABS = Path(__file__).parents[2] / "labs"
WORK = "answer 1\nput hello world\n"


def test_piped_work_is_saved_and_can_be_handed_in(orrery):
    assert "no work" in orrery("lab", 1, "--hand-in", "lab1.json", status=2, with_errors=True)
    orrery("lab", 1, typed=WORK)
    for _ in range(2):
        orrery("lab", 1, "--hand-in", "lab1.json")
    assert "2 of 13 points" in orrery("grade", 1, "lab1.json", status=1)
    assert "does not count" in orrery("lab", 1, typed="answer 2\n")
    assert "2 of 13 points" in orrery("grade", 1, status=1)


@pytest.mark.parametrize(
    ("name", "text"),
    [("t.txt", "my notes\n"), ("notes.md", "# Title\n"), ("own.crank", "put a 1\n"), ("package.json", '{"name": "x"}')],
)
def test_handing_in_leaves_a_file_that_is_no_record(orrery, tmp_path, name, text):
    orrery("lab", 1, typed=WORK)
    (tmp_path / name).write_text(text)
    said = orrery("lab", 1, "--hand-in", name, status=2, with_errors=True)
    assert f"{name} exists and is not a lab record, so it was left as it is" in said
    assert (tmp_path / name).read_text() == text


def test_notes_that_read_as_an_empty_record_are_not_used_as_one(orrery, tmp_path):
    orrery("lab", 1, "--record", "elsewhere.json", typed=WORK)
    (tmp_path / "notes.md").write_text("# Title\n")
    orrery("lab", 1, "--record", "notes.md", typed=WORK, status=2)
    orrery("lab", "--add", "elsewhere.json", "--record", "notes.md", status=2)
    assert (tmp_path / "notes.md").read_text() == "# Title\n"


def test_an_added_record_brings_its_points_and_takes_none(orrery):
    orrery("lab", 1, "--record", "elsewhere.json", typed=WORK)
    orrery("lab", 1, typed="answer 2\n")
    for _ in range(2):
        orrery("lab", "--add", "elsewhere.json")
        assert "2 of 13 points" in orrery("grade", 1, status=1)


def test_two_students_do_not_share_a_record(orrery):
    orrery("lab", 1, "--student", "anna", typed="answer 1\n")
    assert 'the work of "anna"' in orrery("lab", 1, "--student", "ben", status=2, with_errors=True)


def test_another_students_record_is_not_added(orrery):
    for student in ("anna", "ben"):
        orrery("lab", 1, "--record", f"{student}.json", "--student", student, typed=WORK)
    said = orrery("lab", "--add", "ben.json", "--record", "anna.json", "--student", "anna", status=2, with_errors=True)
    assert 'the work of "ben"' in said


def test_a_file_that_is_no_record_is_not_added(orrery, tmp_path):
    for name, text in {"package.json": '{"name": "app"}', "other.crank": "cluster 3\nput a 1\n"}.items():
        (tmp_path / name).write_text(text)
        assert "is not a lab record" in orrery("lab", "--add", name, "--record", "mine.json", status=2, with_errors=True)
        assert not (tmp_path / "mine.json").exists()


def test_one_file_has_the_answers_and_the_program(orrery, tmp_path):
    shutil.copytree(LABS / "21-it-answers/hand-out/python", tmp_path / "mine")
    assert "--hand-in it-answers.zip --code DIRECTORY" in orrery("lab", 21, typed="answer 1\n" + "continue\n" * 3)
    assert "name your code" in orrery("lab", 21, "--hand-in", "lab.zip", status=2, with_errors=True)
    for _ in range(2):
        orrery("lab", 21, "--hand-in", "lab.zip", "--code", "mine")
    with zipfile.ZipFile(tmp_path / "lab.zip") as archive:
        assert sorted(archive.namelist()) == ["it-answers.json", "node.py", "start"]
    graded = orrery("grade", 21, "lab.zip", status=1)
    assert "program: 5 of 5" in graded
    assert "of 8 points" in graded
    orrery("lab", "--add", "lab.zip", "--record", "again.json")
    assert "it-answers 1 lines" in (tmp_path / "again.json").read_text()


def test_handing_in_leaves_an_archive_that_is_no_submission(orrery, tmp_path):
    with zipfile.ZipFile(tmp_path / "photos.zip", "w") as archive:
        archive.writestr("notes.txt", "mine")
    before = (tmp_path / "photos.zip").read_bytes()
    orrery("lab", 3, "--hand-in", "photos.zip", "--code", LABS / "03-voting/hand-out/vote.cc", status=2)
    assert (tmp_path / "photos.zip").read_bytes() == before


@pytest.mark.parametrize("heading", ["##\u00a0Part 1: The title", "## Part\u00a01: The title", "## 1\u202f:\u00a0The title"])
def test_a_no_break_space_in_a_heading_keeps_the_title(orrery, tmp_path, heading):
    folder = shutil.copytree(Path(__file__).parents[1] / "classroom/short_lab", tmp_path / "labs/91-keys")
    (folder / "lab.md").write_text(f"# Lab 91: Keys\n\n{heading}\n", "utf-8")
    assert "Part 1: 0 of 2  The title\n" in orrery("grade", 91, status=1)


def test_a_class_of_the_previous_release_keeps_its_points_and_gets_back_a_lost_one(orrery, tmp_path):
    classroom = Path(__file__).parents[1] / "classroom"
    shutil.copytree(classroom / "short_lab", tmp_path / "labs/91-keys")
    table = orrery("grade", 91, "--class", classroom / "stored/first-answers/class")
    for name in ("Right answer arrives last", "Right answer arrives first", "Outage"):
        assert re.search(rf"^{name} +2 of 14 ", table, re.MULTILINE), table
