"""Writes labs and grades classes as a teacher does."""

import re

import pytest

TASK = """quietly cluster 3 --seed 1
quietly settle
task Take the leader out.
{rule}
partition leader
run 5s
goal leader != none and leader != {{leader}} as Another member leads
"""


def write_lab(folder, rule):
    (folder / "labs/90-mine").mkdir(parents=True)
    (folder / "labs/90-mine/lab.md").write_text("# Lab 90: mine\n\n## Part 1: mine\n")
    (folder / "labs/90-mine/scenario.crank").write_text(TASK.format(rule=rule))


def substitute(file, pattern, replacement):
    file.write_text(re.sub(pattern, replacement, file.read_text("utf-8"), count=1, flags=re.MULTILINE), "utf-8")


@pytest.mark.parametrize("heading", ["第 1 部分：租约", "第1部分: 租约", "Part 1：租约", "第一部分：租约", "1. Teil: 租约"])
def test_a_heading_may_be_in_any_language(orrery, tmp_path, heading):
    orrery("lab", "new", "mine")
    substitute(next(tmp_path.glob("labs/*/lab.md")), "^## .*", f"## {heading}")
    assert re.search(r"Part 1 of \d: 租约", orrery("lab", "mine"))


def test_text_without_spaces_is_measured_and_wrapped(orrery, tmp_path):
    orrery("lab", "new", "mine")
    substitute(next(tmp_path.glob("labs/*/scenario.crank")), "^task .*", "task " + "这是一个非常长的任务说明，" * 20)
    assert "130 words" in orrery("lab", "check", "mine", status=1, with_errors=True)
    lines = [line for line in orrery("play", "mine").splitlines() if "任务" in line]
    assert len(lines) > 5
    assert all(len(line.encode("gbk")) <= 80 and not line.startswith("，") for line in lines)


@pytest.mark.parametrize(("line_end", "encoding"), [("\r", "utf-8"), ("\r\n", "utf-16")])
def test_a_lab_is_checked_as_any_editor_saves_it(orrery, tmp_path, line_end, encoding):
    orrery("lab", "new", "mine")
    plain = orrery("lab", "check", "mine")
    for file in tmp_path.glob("labs/*/*.*"):
        file.write_bytes(file.read_text().replace("\n", line_end).encode(encoding))
    seconds = re.compile(r"[\d.]+ s\b")
    assert seconds.sub("", orrery("lab", "check", "mine")) == seconds.sub("", plain)


@pytest.mark.parametrize("line", ["find n1.commit > n1.durable", "quietly repeat 1 find n1.commit > n1.durable"])
def test_a_search_does_no_task(orrery, line):
    assert "would do this part" in orrery("lab", 5, typed=f"answer 1\n{line}\n", status=2, with_errors=True)


@pytest.mark.parametrize(("release", "points"), [("0.4.3", 3), ("0.4.4", 0)])
def test_a_record_keeps_the_rule_of_its_release(orrery, tmp_path, release, points):
    record = (
        f"# Lab: commit-rule\n\n# Part 1\n# Worlds:\n# Release: {release}\n# Edition: 3\nanswer 1\nfind n1.commit > n1.durable\n"
    )
    (tmp_path / "old.record").write_text(record)
    assert f"Part 1: {points} of" in orrery("grade", 5, "old.record", status=1)


def test_a_hidden_value_cannot_be_printed_before_the_prediction(orrery):
    assert "prediction first" in orrery("lab", 5, typed="print n1.commit\n", status=2, with_errors=True)
    orrery("lab", 5, typed="print n1.durable\nanswer 1\nprint n1.commit\n")


def test_a_limit_counts_the_faults_of_when(orrery, tmp_path):
    write_lab(tmp_path, "limit crash 0")
    assert "allows at most 0" in orrery("lab", "mine", typed="when true crash leader\nrun 5s\n")


@pytest.mark.parametrize(("rule", "is_listed"), [("", True), ("forbid crash\nforbid stop", False)])
def test_an_author_sees_the_single_faults_that_solve_a_task(orrery, tmp_path, rule, is_listed):
    write_lab(tmp_path, f"hint Think.\nhint Look.\nhint Cut the leader off.\nforbid rewind\n{rule}")
    listed = re.search("one fault and waiting solve it.*", " ".join(orrery("lab", "check", "mine", "--faults").split()))[0]
    assert "partition n3 for 3s" in listed
    assert ("crash n3 for 2s" in listed) == is_listed


def test_the_end_of_a_timed_fault_can_be_forbidden(orrery, tmp_path):
    write_lab(tmp_path, "forbid restart")
    assert "`restart`" in orrery("lab", "mine", typed="when true crash leader for 1s\n", status=2, with_errors=True)


def test_a_hint_in_a_dead_end_names_a_way_back_that_works(orrery):
    assert "no longer works" not in orrery("lab", 15, typed="hint\nhold c2->n1\nrun 1s\nhint\n")
    back = " ".join(re.search(r"`(jump\s+\d+)`", orrery("lab", 15, typed="run 1s\nhint\n"))[1].split())
    assert "Done:" in orrery("lab", 15, typed=f"run 1s\n{back}\nhold c2->n1\nrun 1s\nrelease\nrun 1s\n")


def test_the_reason_for_a_lost_point_leaves_out_what_was_right(orrery):
    changes = ("revoke-permission app /app/ --prefix", "grant-permission app read /app/color")
    orrery(
        "lab",
        30,
        "--part",
        2,
        "--record",
        "r.json",
        typed="".join(f"role {one} --user=root:secret\n" for one in changes) + "run 1s\n",
    )
    reason = re.search("sorts before it.*", orrery("grade", 30, "r.json", status=1))[0]
    assert "/app/color" in reason
    assert "/app/keys/tls" not in reason


def test_a_shared_script_keeps_its_narration_as_text(orrery, tmp_path):
    script = "cluster 3\nsay <b>租约</b>\nsettle\nmark ready\nask How many keys?\n? n1.keys\n= None yet.\n\nreveal\nput a 1\n"
    (tmp_path / "talk.crank").write_text(script, "utf-8")
    orrery("share", "talk.crank", "--text", "--at", "ready")
    narration = (tmp_path / "talk.html").read_text("utf-8").partition('class="narration"')[2].partition("</ol>")[0]
    assert re.search("&lt;b&gt;租约.*Mark: ready.*How many keys.*<details>.*None yet", narration, re.DOTALL)
    orrery("share", "talk.crank", "--text", "--anonymize", "--force")
    assert "租约" not in (tmp_path / "talk.html").read_text("utf-8")


LEASES = """quietly cluster 1 --seed 1
quietly settle
quietly lease grant 60
quietly put a 1 --lease=L1
ask How many keys are there?
? n1.keys

points 2
reveal
task Remove the key.
{rule}
del a
goal n1.keys == 0 as No key is left
"""


def write_lease_lab(folder, rule=""):
    write_lab(folder, "")
    (folder / "labs/90-mine/scenario.crank").write_text(LEASES.format(rule=rule))


@pytest.mark.parametrize(
    ("rule", "refused", "allowed"),
    [
        ("lease revoke", "lease revoke L1", "lease timetolive L1"),
        ("lease revoke", "as c2: lease revoke L1", "put lease revoke"),
        ("lease grant revoke put", "repeat 1 lease revoke L1", "quietly lease list"),
        ("lease revoke put", "put a 2", "lease list"),
        ('"user delete"', "user delete bob", "user list"),
        ("user delete", "user list", "lease list"),
    ],
)
def test_a_lab_forbids_a_subcommand(orrery, tmp_path, rule, refused, allowed):
    write_lease_lab(tmp_path, f"forbid {rule}")
    assert "does not allow" in orrery("lab", "mine", typed=f"answer 1\n{refused}\n", status=2, with_errors=True)
    orrery("lab", "mine", typed=f"answer 1\n{allowed}\n")


def test_an_unknown_subcommand_is_not_forbidden_silently(orrery, tmp_path):
    write_lease_lab(tmp_path, "forbid lease revok")
    assert "revok'" in orrery("lab", "mine", status=2, with_errors=True).replace('"', "'")


@pytest.mark.parametrize(
    ("attempts", "usual", "credited"),
    [
        (["answer 1\ndel a"], 3, 3),
        (["answer 5\ndel a"], 1, 3),
        (["del a"], 1, 1),
        (["answer 5\nshow me"], 0, 2),
    ],
)
def test_a_teacher_may_credit_any_answer(orrery, tmp_path, attempts, usual, credited):
    write_lease_lab(tmp_path)
    for typed in attempts:
        orrery("lab", "mine", "--record", "a.record", typed=typed + "\n")
    for flags, points in (([], usual), (["--credit", "any"], credited)):
        assert f"\n{points} of 3 points" in orrery("grade", "mine", "a.record", *flags, status=int(points < 3))


@pytest.mark.parametrize(("edition", "is_late", "points"), [(6, False, 4), (6, True, 1), (5, True, 4)])
def test_lab_9_wants_the_compaction_first_since_edition_6(orrery, tmp_path, edition, is_late, points):
    wake = "resume stuck\nresume frozen\nrun 2s\n"
    lines = wake + "compact 180\n" if is_late else "compact 180\n" + wake
    (tmp_path / "a.record").write_text(f"# Lab: watcher-groups\n\n# Part 4\n# Edition: {edition}\n{lines}")
    assert f"Part 4: {points} of 4" in orrery("grade", 9, "a.record", status=1)


@pytest.mark.parametrize("line", ["save mine.html", "save --branch mine.HTM", "share"])
def test_a_wish_for_a_page_leads_to_orrery_share(console, tmp_path, line):
    assert "orrery share" in console(line, status=2)
    assert not list(tmp_path.glob("mine.*"))
