"""Has `orrery-gui` draw its window, and reads the text in the picture."""

from xml.etree import ElementTree

import pytest


@pytest.fixture
def drawn_text(orrery_gui, tmp_path):
    def draw(*arguments):
        orrery_gui("--render", "window.svg", *arguments)
        return "\n".join(text.strip() for text in ElementTree.parse(tmp_path / "window.svg").getroot().itertext())

    return draw


def test_the_first_lab_opens_with_its_guide_and_its_cluster(drawn_text):
    text = drawn_text("--scenario", 1, "--part", 1)
    assert all(word in text for word in ("Lab guide", "Writes and watches", "n1", "n2", "n3", "leader"))


def test_the_four_views_show_what_a_script_did(drawn_text, tmp_path):
    (tmp_path / "a.crank").write_text("cluster 3\nsettle\nwatch fruit/ --prefix --name shop\nput fruit/apple ripe\n")
    text = drawn_text("--scenario", "a.crank", "--view", "debugger", "--size", "1920x1080")
    assert all(title in text for title in ("Raft logs", "Revisions", "Watcher groups", "Interval tree"))
    assert all(word in text for word in ("fruit/apple", "shop", "synced"))
