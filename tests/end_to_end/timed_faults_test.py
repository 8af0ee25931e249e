"""A fault with a duration survives rewinding and saving, and undoes only itself."""

import pytest

CRASH = ("cluster 3", "settle", "mark before", "when n3.commit >= 5 crash n1 for 2s", "put a 1", "mark during")


def test_a_saved_script_has_the_fault(console, tmp_path):
    console(*CRASH, "when steps > 900 partition leader for 1s", "run 9s", "save run.crank", "save --branch first.orrery")
    console("load run.crank", "save --branch again.orrery")
    first, again = ((tmp_path / name).read_text().split("> run 9s")[1] for name in ("first.orrery", "again.orrery"))
    assert "restart n1" in first
    assert first == again


def test_it_ends_after_going_back_into_it(console):
    console(*CRASH, "run 3s", "jump during", "run 1s", "expect n1.status != up", "run 2s", "expect n1.status == up")


def test_its_end_is_forgotten_before_its_start(console):
    console(*CRASH, "jump before", "crash n1", "run 5s", "expect n1.status != up")


@pytest.mark.parametrize(
    "faults",
    [
        ("partition n5", "when true partition n1 for 1s"),
        ("when true partition n1 for 1s", "step", "partition n5"),
        ("when true partition n1 for 1s", "step", "when true partition n5 for 60s"),
    ],
)
def test_a_partition_heals_only_its_own_links(console, tmp_path, faults):
    console("cluster 5", "settle", *faults, "run 4s", "save run.orrery")
    healed = [line for line in (tmp_path / "run.orrery").read_text().splitlines() if line.startswith("  mend")]
    assert len(healed) == 6
    assert all("n1" in line and "n5" not in line for line in healed)


def test_a_partition_with_one_side_says_so(console):
    assert "one side" in console("partition n1 n2 n3")
