"""Does a lab in the terminal as docs/guides/labs.md says, and hands in the work."""

import pytest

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
