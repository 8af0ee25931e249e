#!/usr/bin/env python3
"""Regenerates the manual's screenshots and its animation from the real debugger.

usage: docs/make_pictures.py [--animation | --maps] [PATH_TO_ORRERY_GUI]

Needs Pillow 10.1 or later, and Go unless an option asks for the animation or for docs/outcomes alone. window_test, which
must be beside orrery-gui, records the animation and asserts what each frame shows (tests/gui/qt/readme_animation_test.cc).
"""

import os
import re
import shutil
import subprocess
import sys
import tempfile
from itertools import pairwise
from pathlib import Path

from PIL import Image, ImageChops, ImageDraw, ImageFont

DOCS = Path(__file__).resolve().parent
CAPTION_HEIGHT = 56
MAX_ANIMATION_BYTES = 2_000_000
UNCHANGED = 255  # the transparent index of the animation's palette

WORKSPACE = """
cluster 5
settle
workload
stall w1
partition n1 n2 n3 | n4 n5
put /registry/services/svc-7 a
del /registry/pods/web-3
put /registry/configmaps/config-0 b
put /registry/services/svc-7 c
break victims > 0
break violation
break key /registry/pods/web-4 on n1
pin n1.rev
pin n1.consistent_index
pin leader
put /registry/pods/web-4 running &
continue
"""

SOURCE = """
cluster 3
settle
put a 1 --endpoints n1
""" + "follow\n" * 10

LOST_DELETE = """
cluster 1 --bug mvcc_restore_ignores_lone_tombstone
until leader != none within 10s
repeat 5 put k% v%
del k1
compact 7 --batch-limit 5 --crash n1
break violation
restart n1
continue
back
"""

def render(gui: str, folder: Path, name: str, script: str, options: list[str]) -> None:
    """Renders the last step of a script to docs/NAME.png."""
    scenario = folder / f"{name}.crank"
    scenario.write_text(script)
    subprocess.run([gui, "--render", str(DOCS / f"{name}.png"), "--scenario", str(scenario), *options], check=True)

def render_outcomes(gui: str, folder: Path) -> None:
    """Takes the picture after the drag of tests/gui/qt/scenario_test.cc."""
    test = "DragsAFaultAlongARowAndKeepsIt"
    env = os.environ | {"ORRERY_PICTURES": str(folder)}
    subprocess.run([str(Path(gui).with_name("window_test")), f"--gtest_filter=*.{test}"], env=env, check=True)
    shutil.copy(folder / f"{test}-03.png", DOCS / "outcomes.png")

def render_maps(gui: str) -> None:
    """Writes the map of each script's last request as text: beside the script, or into chapter 1."""
    for script in sorted((DOCS / "outcomes").glob("*.crank")):
        console = [str(Path(gui).with_name("orrery")), "console", str(script)]
        printed = subprocess.check_output(console, input="outcomes --faults crash\n", text=True)
        # Without the source lines, which move with every edit.
        rows = re.sub(r" \(.*[mu]s\):", ":", printed[printed.index("What could go wrong") :])
        if script.stem != "put-timeout":
            script.with_suffix(".txt").write_text(rows)
            continue
        chapter = DOCS / "book/01-put.md"
        before, title, rest = chapter.read_text().partition("What could go wrong with")
        assert title, f"{chapter} has no map"
        chapter.write_text(before + rows + rest[rest.index("```") :])

def render_go_raft(gui: str, folder: Path) -> None:
    """Plants a deadlock in the bridge's fixture, which only elects leaders, and renders what the fuzzer finds."""
    lab = shutil.copytree(DOCS.parent / "core/tools/own_raft/go_raft/testdata/lab", folder / "6.5840")
    (lab / "src/raft1/faults.go").unlink()
    source = lab / "src/raft1/raft.go"
    lines = [line.split("// @")[0].rstrip() for line in source.read_text().splitlines()]
    code = "\n".join(line for line in lines if "faults" not in line and "misbehave" not in line)
    check = "\tif rf.isLeader && term > rf.term {\n\t\told, _ := rf.GetState()\n"
    check += '\t\tprintln("no longer the leader of term", old)\n\t}\n'
    code += "\n\nfunc (rf *Raft) Snapshot(int, []byte) {}\n"
    source.write_text(code.replace("\tif term > rf.term {", check + "\tif term > rf.term {"))
    env = os.environ | {"XDG_DATA_HOME": str(folder)}
    fuzz = [str(Path(gui).with_name("orrery")), "fuzz", "--go-raft", str(lab), "--part", "3A", "--members", "3"]
    subprocess.run([*fuzz, "--save", str(folder)], env=env, check=False)
    run = next(folder.glob("*-shrunk.orrery"))
    # The picture shows the path of the run, so that is relative.
    picture = [str(Path(gui).resolve()), "--render", str(DOCS / "go-raft.png"), "--size", "1440x900", run.name]
    subprocess.run(picture, cwd=folder, env=env, check=True)

def with_caption(image: Image.Image, caption: str) -> Image.Image:
    frame = Image.new("RGB", (image.width, image.height + CAPTION_HEIGHT), "#1b1f24")
    frame.paste(image, (0, CAPTION_HEIGHT))
    center = (image.width / 2, CAPTION_HEIGHT / 2)
    ImageDraw.Draw(frame).text(center, caption, fill="white", font=ImageFont.load_default(30), anchor="mm")
    return frame

def with_one_palette(frames: list[Image.Image]) -> list[Image.Image]:
    """With a palette for each frame, what stands still would flicker, and would have to be stored again."""
    width, height = frames[0].size
    samples = frames[:: max(1, len(frames) // 12)] + frames[-1:]
    sheet = Image.new("RGB", (width, height * len(samples)))
    for row, frame in enumerate(samples):
        sheet.paste(frame, (0, row * height))
    palette = sheet.quantize(UNCHANGED, Image.Quantize.MAXCOVERAGE, kmeans=1)
    return [frame.quantize(palette=palette, dither=Image.Dither.NONE) for frame in frames]

def changes_only(before: Image.Image, frame: Image.Image) -> Image.Image:
    """Makes the pixels transparent that the frame before already shows."""
    old, new = (Image.frombytes("L", one.size, one.tobytes()) for one in (before, frame))
    is_same = ImageChops.difference(old, new).point([255] + [0] * 255)
    changes = frame.copy()
    changes.paste(UNCHANGED, mask=is_same)
    return changes

def animate(gui: str, folder: Path) -> None:
    """Writes the animation only if every frame's assertions hold."""
    test = [str(Path(gui).with_name("window_test")), "--gtest_filter=ReadmeAnimation.*"]
    subprocess.run(test, env=os.environ | {"ORRERY_FRAMES": str(folder)}, check=True)
    rows = [line.split("\t") for line in (folder / "frames.tsv").read_text().splitlines()]
    frames = with_one_palette([with_caption(Image.open(folder / name), caption) for name, _, caption in rows])
    animation = folder / "time-travel.gif"
    frames[0].save(
        animation,
        save_all=True,
        append_images=[changes_only(before, frame) for before, frame in pairwise(frames)],
        duration=[int(row[1]) for row in rows],
        loop=0,
        transparency=UNCHANGED,
        disposal=1,
        optimize=False,
    )
    if animation.stat().st_size > MAX_ANIMATION_BYTES:
        raise SystemExit(f"the animation has {animation.stat().st_size} bytes; the limit is {MAX_ANIMATION_BYTES}")
    shutil.copy(animation, DOCS)

def main() -> None:
    paths = [word for word in sys.argv[1:] if word not in ("--animation", "--maps")]
    gui = paths[0] if paths else str(DOCS.parent / "build/bin/orrery-gui")
    if "--animation" not in sys.argv:
        render_maps(gui)
    if "--maps" in sys.argv:
        return
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        animate(gui, folder)
        if "--animation" in sys.argv:
            return
        render(gui, folder, "debugger", WORKSPACE, ["--view", "debugger", "--size", "1440x900"])
        render(gui, folder, "source", SOURCE, ["--view", "source", "--size", "1440x900"])
        render(gui, folder, "lost-delete", LOST_DELETE, ["--panel", "revisions", "--size", "720x280"])
        render_outcomes(gui, folder)
        render_go_raft(gui, folder)

if __name__ == "__main__":
    main()
