"""Marks in the console: what edits, branches, scripts and earlier releases do to them."""

import re
import shutil
from pathlib import Path

import pytest

# Release 0.4.7 wrote these.
STORED = Path(__file__).resolve().parent / "stored_marks"
START = ["cluster 3", "settle"]
GONE = "no longer happens"


def steps(printed):
    """The step of each mark in the last listing."""
    return {name: int(step) for name, step in re.findall(r"^(\w+): step (\d+) of", printed, re.MULTILINE)}


def script_after(console, folder, *lines):
    (folder / "after.crank").unlink(missing_ok=True)
    console(*lines, "save after.crank")
    return [line for line in (folder / "after.crank").read_text().splitlines() if line]


def next_event(console, *lines):
    """The action that leads to the cursor, without the numbers that an edit changes."""
    return re.sub(r"#\d+|[\d.]+s\b|\b\d+\b", "", console(*lines, "back", "next").splitlines()[-1])


def contents_at(console, *lines):
    return console(*lines, "print leader.contents").splitlines()[-1]


@pytest.mark.parametrize("back", range(0, 60, 10))
@pytest.mark.parametrize("below", ["put b 2", "put a 1"])
def test_the_mark_of_a_deleted_request_does_not_move_into_the_next(console, tmp_path, back, below):
    lines = script_after(console, tmp_path, *START, "put a 1", f"mark m --back={back} --title=Mine", below, "scenario delete 3")
    assert [line.split()[0] for line in lines] == ["cluster", "settle", "mark", "put"]
    assert "--lost=" in lines[2]


def test_a_mark_stays_with_its_put_of_a_repeat(console):
    marked = [*START, "repeat 5 put k% v", "mark m --back=130 --title=Mine"]
    before = contents_at(console, *marked, "jump m")
    assert contents_at(console, *marked, "scenario edit 3 repeat 9 put k% v", "jump m") == before
    assert GONE in console(*marked, "scenario edit 3 repeat 1 put k% v", "marks")


def test_a_gone_mark_returns_with_its_fact_even_after_a_reload(console):
    marked = [*START, "watch a &", "settle", "put a 1 &", "until n1:apply.send-watch", "step", "mark m --title=Queued", "settle"]
    first = steps(console(*marked, "marks"))
    for file in ("gone.orrery", "gone.crank"):
        assert GONE in console(*marked, "scenario edit 5 put other 1 &", "marks", f"save {file}")
        printed = console(f"load {file}", "scenario edit 5 put a 2 &", "version", "marks").split("API version")[-1]
        assert (steps(printed), GONE in printed) == (first, False)


def test_marking_again_moves_a_mark_and_keeps_its_texts(console, tmp_path):
    first = 'mark elected --title "My title" --note "My note." --view raft-logs'
    kept = 'mark elected --title="My title" --note="My note." --view=raft-logs'
    assert script_after(console, tmp_path, *START, first, "put a 1", "mark elected")[2:] == ["put a 1", kept]
    assert script_after(console, tmp_path, *START, first, "put a 1", "scenario insert 4 mark elected")[2:] == ["put a 1", kept]


FORKED = [*START, "put a 1", "mark shared --title=Shared", "put b 2", "branch other", "put c 1", "mark theirs --title=Theirs",
          "switch main", "put d 1", "mark mine --title=Mine"]  # fmt: skip


@pytest.mark.parametrize("branch", ["main", "other"])
@pytest.mark.parametrize("reload", [[], ["save two.orrery", "load two.orrery"]])
@pytest.mark.parametrize(
    ("edit", "shared"),
    [
        ("insert 3 put z 0", ["a=1", "b=2", "z=0"]),
        ("edit 3 put a 9", ["a=9", "b=2"]),
        ("delete 4", ["a=1"]),
        ("move 4 3", ["a=1", "b=2"]),
    ],
)
def test_an_edit_reaches_the_marks_of_every_branch_that_shares_its_line(console, tmp_path, branch, reload, edit, shared):
    edited = [*FORKED, *reload, f"switch {branch}", f"scenario {edit}"]
    for mark, own in (("mine", "d=1"), ("theirs", "c=1")):
        assert re.findall(r"\w=\d", contents_at(console, *edited, f"jump {mark}")) == sorted([*shared, own])
        (tmp_path / "two.orrery").unlink(missing_ok=True)
    for name in ("main", "other"):
        lines = script_after(console, tmp_path, *edited, f"switch {name}")
        assert lines[lines.index("mark shared --title=Shared") - 1].startswith("put a")
        (tmp_path / "two.orrery").unlink(missing_ok=True)
    listed = ["version", "marks", "branches", "switch main", "scenario", "switch other", "scenario"]
    undone = console(*edited, "scenario undo", *listed).split("API version")[-1]
    assert re.sub(r" *\(was: .*", "", undone) == console(*FORKED, f"switch {branch}", *listed).split("API version")[-1]


def test_an_edit_reaches_a_request_that_a_branch_has_only_sent(console, tmp_path):
    forked = [*START, "put a 1", "mark done --title=Done", "back 20", "crash n2", "run 1s", "mark crashed --title=Crashed"]
    assert "put a 2 &" in script_after(console, tmp_path, *forked, "switch main", "scenario edit 3 put a 2", "jump crashed")
    assert "put a 2" in script_after(console, tmp_path, *forked, "scenario edit 3 put a 2 &", "switch main")


def test_undo_on_one_branch_keeps_an_edit_from_another(console):
    both = [*FORKED, "scenario edit 5 put d 2", "switch other", "scenario edit 3 put a 9", "switch main", "scenario undo"]
    assert contents_at(console, *both) == '["a=9", "b=2", "d=1"]'


def test_accepting_removes_all_notices_but_a_gone_mark_still_says_so(console):
    edited = [*START, "put a 1", "mark one --title=One", "put b 1", "mark two --title=Two", "crash n2",
              "mark three --title=Three", "scenario insert 3 put z 0", "scenario delete 6"]  # fmt: skip
    assert console(*edited, "marks").count("was added") == 2
    listed = console(*edited, "marks accept", "version", "marks").split("API version")[-1]
    assert ("was added" in listed, "was deleted" in listed, listed.count(GONE)) == (False, False, 1)


def test_a_script_names_facts_and_so_can_be_changed_in_a_text_editor(console, orrery, tmp_path):
    lines = script_after(console, tmp_path, *START, "put a 1", "put b 2", "back 12", "mark m --title=Inside", "forward 12")
    assert not any("--back" in line for line in lines)
    event = next_event(console, *lines, "jump m")
    (tmp_path / "changed.crank").write_text("\n".join([*lines[:2], "get a", "put z 0", *lines[2:]]) + "\n")
    orrery("play", "changed.crank")
    assert GONE not in console("load changed.crank", "marks")
    assert next_event(console, "load changed.crank", "jump m") == event


def test_every_reader_finds_a_mark_inside_a_line_that_fails(console, orrery, tmp_path):
    marked = [*START, "put a 1", "put b 2", "mark m --back=40 --since=30 --title=Inside", "scenario edit 4 repeat 1 put b 2",
              "scenario insert 4 when committed crash n1", "scenario insert 6 until n1.rev == 99 within 1s", "back 9",
              "mark late --title=Late", "forward 9"]  # fmt: skip
    wanted = steps(console(*marked, "marks", "save failing.crank"))
    assert "# fails:" in (tmp_path / "failing.crank").read_text()
    assert steps(console("load failing.crank", "marks")) == wanted
    assert steps(console("include failing.crank", "marks")) == wanted
    orrery("play", "failing.crank")


def test_a_fact_that_cannot_be_read_is_an_error_and_one_that_does_not_happen_says_so(console):
    assert 'expected a fact such as "holds-value(n1 ^0.1)"' in console(*START, 'mark m --fact="leads(n1"', status=2)
    assert GONE in console(*START, 'mark m --fact="leads(n9)"')


@pytest.mark.parametrize(
    ("fact", "step"),
    [("leads(n3)@^1", 91), ("committed(^0.1)", 166), ("holds-value(n2 ^0.1)", 198), ("hears-ok(^0.1)", 200)],
)
def test_stored_identities_keep_their_meaning(console, fact, step):
    assert steps(console(*START, "put a 1", f'mark m --fact="{fact}"', "marks")) == {"m": step}


@pytest.mark.parametrize("file", ["marks.orrery", "marks.crank", "marks.html"])
def test_the_marks_of_the_last_release_open_and_follow_an_edit(console, tmp_path, file):
    shutil.copy(STORED / file, tmp_path)
    stored = {"elected": 139, "inside": 233, "m1": 326} | ({} if file == "marks.html" else {"gone": 326})
    assert steps(console(f"load {file}", "marks")) == stored
    edited = [f"load {file}", "scenario insert 3 put z 0", "marks", "save edited.orrery"]
    printed = console(*edited)
    assert steps(printed) == {name: step + (63 if step > 139 else 0) for name, step in stored.items()}
    assert '"c1 receives OK: b = 3 at revision 5."' in printed
    saved = (tmp_path / "edited.orrery").read_text()
    assert "select:revision:1:5:b" in saved
    assert "A note of two words." in saved


def test_a_page_has_nothing_of_a_line_that_an_edit_has_changed(console, orrery, tmp_path):
    shutil.copy(STORED / "marks.orrery", tmp_path)
    console(
        "load marks.orrery", "scenario edit 5 put private-key private-value", "scenario edit 5 put c 7", "save changed.orrery"
    )
    orrery("share", "changed.orrery")
    shared = console("load changed.html", "marks", "scenario")
    assert "c = 7" in shared
    assert "private" not in shared + (tmp_path / "changed.html").read_text()
