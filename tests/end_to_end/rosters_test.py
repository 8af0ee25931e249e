"""Grades classes with rosters, and checks who is credited in the exports."""

import csv
import json
import re

import pytest

STUDENTS = "Name,Email,ID number\nAlexandra Kim,a@example.org,7001\nAlex Kim,k@example.org,7002\nBen Jones,b@example.org,07003\n"
WORKSHEET = (
    "Identifier,Full name,Group\nParticipant 12,Ben Jones,Owls\nParticipant 13,Anna Smith,{0}\nParticipant 14,Eve Li,{0}\n"
)


@pytest.fixture
def export(orrery, tmp_path):
    def run(kind, roster, *files):
        """A file is a name, or a name and the ID in its record."""
        for name, typed in ((one, "") if isinstance(one, str) else one for one in files):
            file = tmp_path / "class" / name
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text("# Lab: first-watch\n" + f"# Student: {typed}\n" * bool(typed) + "\n# Part 1\nput hello world1\n")
        (tmp_path / "roster.csv").write_text(roster)
        run.told = orrery("grade", 1, "--class", "class", *["--roster", "roster.csv"] * bool(roster), f"--{kind}", "out.csv")
        return list(csv.reader((tmp_path / "out.csv").read_text("utf-8-sig").splitlines()))[1:]

    return run


def test_a_rosters_ids_reach_every_export(export):
    roster = "First name,Last name,ID number,Email address\nAnna Maria,Smith,7001,a@example.org\n"
    assert [row[:2] for row in export("csv", roster, "Anna Smith.record")] == [["Anna Smith", "7001"]]
    assert export("moodle", roster)[0][0] == "a@example.org"
    canvas = 'Student,ID,SIS User ID,SIS Login ID,Section\n"Smith, Anna",4711,7001,asmith,A\n'
    assert export("canvas", canvas)[1][1:4] == ["4711", "7001", "asmith"]


def test_ids_under_unknown_headings_are_found_by_their_cells(export):
    roster = "№;Фамилия;Имя;Год;Номер;Почта\n"
    roster += "1;Первый;Студент;2026;00417;y@example.org\n2;Второй;Студент;2026;00418;i@example.org\n"
    assert sorted(row[1] for row in export("csv", roster, "Студент Первый.record")) == ["00417", "00418"]
    assert export("moodle", roster)[0][0] == "y@example.org"


def test_an_absent_student_has_no_points_of_the_same_total(export):
    present, absent = export("csv", "Name\nStudent A\nStudent B\n", "Student A.record")
    assert absent[2:4] == ["0", present[3]]


@pytest.mark.parametrize(("kind", "grade"), [("moodle", 2), ("canvas", 5)])
def test_every_student_on_the_roster_has_a_row(export, kind, grade):
    rows = export(kind, STUDENTS, "Ben Jones.record")[-3:]
    assert sorted(row[grade] for row in rows) == ["", "", "1"]
    assert "Alex Kim has no grade" in export.told


def test_a_download_from_blackboard_is_matched_by_user_names(export):
    files = [f"Lab_1_{user}_attempt_2026-10-01-10-00-00_my_lab.record" for user in ("asmith", "b_jones")]
    rows = export("csv", "Last Name,First Name,Username,Student ID\nSmith,Anna,asmith,7001\nJones,Bob,b_jones,7002\n", *files)
    assert [row[:2] for row in rows] == [["asmith", "7001"], ["b_jones", "7002"]]


def test_surnames_under_an_unknown_heading_are_kept(export):
    rows = export("csv", "Nome,Sloinne,Email\nAna,Silva,a@example.org\nRui,Costa,r@example.org\n", "Ana Silva.record")
    assert [row[0] for row in rows] == ["Ana Silva", "Rui Costa"]


def credited(rows):
    return [row[0] for row in rows if row[2]]


@pytest.mark.parametrize(
    ("name", "typed", "student"),
    [
        ("Alex Kim", "A@Example.org", "a@example.org"),
        ("Sasha", "7001", "a@example.org"),
        ("B. Jones", "7003", "b@example.org"),
        ("Alex Kim", "", "k@example.org"),
    ],
)
def test_an_id_outranks_a_name(export, name, typed, student):
    assert credited(export("moodle", STUDENTS, (f"{name}.record", typed))) == [student]


@pytest.mark.parametrize(
    ("name", "typed"),
    [
        ("Ben Jones", "a@example.org"),
        ("ben", "7002"),
        ("7003", "7001"),
        ("Ben Jones", "other@example.org"),
        ("Ben Jones", "7999"),
        ("Eve Li", "e@example.org"),
    ],
)
def test_a_submission_that_contradicts_the_roster_is_nobodys_until_the_teacher_decides(export, name, typed):
    assert {row[2] for row in export("moodle", STUDENTS, (f"{name}.record", typed))} <= {""}
    assert {row[5] for row in export("canvas", STUDENTS)[1:]} <= {""}
    row = export("csv", STUDENTS)[0]
    assert row[:2] == [name, ""]
    assert "Not credited" in row[4]
    assert '"Submission"' in export.told
    decided = STUDENTS.replace("number", "number,Submission").replace("07003", f"07003,{name}")
    assert credited(export("moodle", decided)) == ["b@example.org"]


@pytest.mark.parametrize("group", ["Group A", "Red pandas", "Jones and Smith"])
def test_a_groups_points_go_to_its_members_and_not_to_the_participant_with_its_number(export, group):
    roster = WORKSHEET.format(group)
    assert credited(export("moodle", roster, f"{group}_12_assignsubmission_file/a.record")) == []
    assert credited(export("moodle", roster.replace(",Group\n", ",Submission\n"))) == ["Participant 13", "Participant 14"]


def test_one_groups_name_shows_that_a_download_without_a_roster_has_groups(export):
    assert export("moodle", "", "Team3_12_assignsubmission_file/a.record", "Owls_13_assignsubmission_file/a.record") == []


def test_a_participant_whose_name_moodle_hides_is_credited(export):
    rows = export("moodle", WORKSHEET.format("Owls"), "Participant_12_assignsubmission_file/a.record")
    assert credited(rows) == ["Participant 12"]


def test_two_spellings_of_one_address_are_one_student(export):
    assert export("moodle", "", ("one.record", "a@example.org"), ("two.record", "A@example.org")) == []


def test_only_a_class_folder_converts_a_function_of_an_earlier_form(orrery, labs, tmp_path):
    solution = (labs.parent / "tests/tools/course/function_grader/earlier_forms/save_index.cc.txt").read_text()
    starter = solution[: solution.index("  if (")] + "  return entry.changed_keys > 0;\n}\n}\n"
    for seat, code in enumerate([solution, starter], 1):
        (tmp_path / f"class/seats/0{seat}").mkdir(parents=True)
        (tmp_path / f"class/seats/0{seat}/save_index.cc").write_text(code)
    students = [{"seat": seat, "key": name * 8, "name": name} for seat, name in enumerate(["Anna", "Bert"], 1)]
    (tmp_path / "class/class.json").write_text(json.dumps({"students": students}))
    table = orrery("grade", 18, "--class", "class", "--count", "code", "--html", "report.html")
    assert re.search(r"Anna .*\b(\d+) of \1\b", table)
    assert "The starter code is unchanged" in (tmp_path / "report.html").read_text()
    (tmp_path / "save_index.cc").write_text(solution)
    assert "current starter code" in orrery("grade", 18, "save_index.cc", status=2, with_errors=True)
