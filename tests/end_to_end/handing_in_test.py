"""Does a lab in the terminal as docs/guides/labs.md says, and hands in the work."""

WORK = "answer 1\nput hello world\n"


def test_piped_work_is_saved_and_can_be_handed_in(orrery):
    assert "no work" in orrery("lab", 1, "--hand-in", "lab1.json", status=2, with_errors=True)
    orrery("lab", 1, typed=WORK)
    orrery("lab", 1, "--hand-in", "lab1.json")
    assert "2 of 13 points" in orrery("grade", 1, "lab1.json", status=1)
    assert "does not count" in orrery("lab", 1, typed="answer 2\n")
    assert "2 of 13 points" in orrery("grade", 1, status=1)


def test_an_added_record_brings_its_points_and_takes_none(orrery):
    orrery("lab", 1, "--record", "elsewhere.json", typed=WORK)
    orrery("lab", 1, typed="answer 2\n")
    for _ in range(2):
        orrery("lab", "--add", "elsewhere.json")
        assert "2 of 13 points" in orrery("grade", 1, status=1)


def test_two_students_do_not_share_a_record(orrery):
    orrery("lab", 1, "--student", "anna", typed="answer 1\n")
    assert 'the work of "anna"' in orrery("lab", 1, "--student", "ben", status=2, with_errors=True)
