"""A class with windows in a real browser: a student does part 1 of lab 1 by mouse and keyboard, leaves and comes back; the teacher sees
it, looks over her shoulder, and brings everyone to her own state.

Started by hand:  /usr/bin/python3 tests/classroom/in_browser.py build/bin/orrery [FOLDER FOR PICTURES]
Needs:            chromium, chromium-driver, python3-selenium, and what `orrery classroom` needs
"""

import json
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path

try:
    from selenium import webdriver
    from selenium.webdriver.chrome.service import Service
    from selenium.webdriver.common.action_chains import ActionChains
    from selenium.webdriver.common.by import By
    from selenium.webdriver.common.keys import Keys
except ImportError:
    print("left out: python3-selenium is not installed")
    sys.exit(77)
if not shutil.which("chromedriver"):
    print("left out: chromium and chromium-driver are not installed")
    sys.exit(77)


class Class:
    """`orrery classroom`, as a teacher starts it."""

    def __init__(self, orrery, folder):
        command = [orrery, "classroom", "--desktop", "--listen", "127.0.0.1:0"]
        command += ["--folder", folder]
        self.process = subprocess.Popen(command, stdout=subprocess.PIPE, text=True)
        self.folder = Path(folder)
        self.door = self.process.stdout.readline().split()[-1]
        self.teacher = self.process.stdout.readline().split()[-1]

    def end(self):
        self.process.terminate()
        return self.process.wait(60)


class Browser:
    """A person at a browser. Pictures show what each act came to."""

    def __init__(self, pictures, size="1280,900"):
        options = webdriver.ChromeOptions()
        for word in (
            "--headless=new",
            "--no-sandbox",
            "--disable-gpu",
            f"--window-size={size}",
        ):
            options.add_argument(word)
        self.driver = webdriver.Chrome(
            service=Service(shutil.which("chromedriver")), options=options
        )
        self.pictures = pictures
        self.count = 0

    def look(self, name):
        self.count += 1
        if self.pictures:
            self.driver.save_screenshot(
                str(self.pictures / f"{self.count:02}-{name}.png")
            )

    def press(self, *keys):
        for key in keys:
            ActionChains(self.driver).send_keys(key).perform()
            time.sleep(
                1
            )  # a busy machine takes its time, and nothing here says when it is done

    def click(self, x, y):
        """A place of the page."""
        body = self.driver.find_element(By.TAG_NAME, "body")
        size = body.size
        moves = ActionChains(self.driver)
        moves.move_to_element_with_offset(
            body, x - size["width"] // 2, y - size["height"] // 2
        )
        moves.click().perform()
        time.sleep(0.4)

    def news(self):
        script = (
            "const done = arguments[0]; fetch('news').then(a => a.text()).then(done)"
        )
        return json.loads(self.driver.execute_async_script(script))

    def until(self, what, holds, seconds=30):
        end = time.monotonic() + seconds
        while not holds():
            if time.monotonic() > end:
                self.look("failed")
                raise AssertionError(f"it never came to that: {what}")
            time.sleep(0.2)
        print("ok:", what)

    def wait_for_window(self):
        """The sentence over the picture goes when the window is there."""
        words = self.driver.find_element(By.ID, "words")
        self.until("the window is in the page", lambda: not words.is_displayed())
        time.sleep(1.5)


def press_with_control(student, key):
    ActionChains(student.driver).key_down(Keys.CONTROL).send_keys(key).key_up(
        Keys.CONTROL
    ).perform()
    time.sleep(1)


def do_part_one(student):
    """Opens lab 1 by its number, goes on to the question, takes the first choice, and sends the put."""
    student.click(640, 60)  # on the start page's heading, which gives the window the keyboard
    student.press("1")
    time.sleep(3)
    for _ in range(2):
        press_with_control(student, Keys.RETURN)
    student.press(Keys.DOWN, Keys.RETURN)
    student.press("put hello world1", Keys.RETURN)


def try_the_walls(student, folder):
    """What the console could do on one's own computer: write elsewhere, read elsewhere, let others in."""
    outside = folder / "outside.orrery"
    inside = folder / "seats/01/inside.orrery"
    student.press(Keys.F7)
    time.sleep(3)  # its panels are made
    for line in (f"save {outside}", f"save {inside}", "listen"):
        ActionChains(student.driver).key_down(Keys.CONTROL).send_keys("g").key_up(
            Keys.CONTROL
        ).perform()
        time.sleep(1)
        ActionChains(student.driver).key_down(Keys.CONTROL).send_keys("a").key_up(
            Keys.CONTROL
        ).perform()
        student.press(line, Keys.RETURN)
        time.sleep(1)
        student.press(Keys.ESCAPE)
    student.until("the student's own folder takes a file", inside.exists)
    student.look("walls")
    assert not outside.exists()
    window = subprocess.run(
        ["pgrep", "-f", "orrery-gui --seat .*seats/01 "],
        capture_output=True,
        text=True,
        check=True,
    )
    ports = subprocess.run(
        ["ss", "-ltnp"], capture_output=True, text=True, check=True
    ).stdout
    assert f"pid={window.stdout.strip()}," not in ports, ports
    print("ok: nothing else does, and no port is open")
    press_with_control(student, "1")


def main(orrery, pictures=None):
    pictures = Path(pictures) if pictures else None
    if pictures:
        pictures.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory() as folder:
        lesson = Class(orrery, folder)
        student, teacher = (
            Browser(pictures),
            Browser(pictures and pictures / "teacher", "1400,900"),
        )
        if teacher.pictures:
            teacher.pictures.mkdir(exist_ok=True)
        try:
            play(lesson, student, teacher)
        finally:
            student.driver.quit()
            teacher.driver.quit()
            lesson.end()


def play(lesson, student, teacher):
    student.driver.get(lesson.door)
    student.driver.find_element(By.NAME, "name").send_keys("Anna <b>")
    student.driver.find_element(By.TAG_NAME, "button").click()
    seat = student.driver.current_url
    student.wait_for_window()
    student.look("start")
    teacher.driver.get(lesson.teacher)

    def tile():
        return teacher.news()["students"][0]

    do_part_one(student)
    student.look("done")
    teacher.until(
        "the teacher sees that part 1 is done", lambda: tile()["done"][:1] == [True]
    )
    teacher.until(
        "and the name, as text",
        lambda: (
            "Anna <b>"
            in teacher.driver.page_source.replace("&lt;", "<").replace("&gt;", ">")
        ),
    )
    teacher.look("class")

    before = tile()
    student.driver.get("about:blank")
    teacher.until("she has left", lambda: not tile()["here"])
    student.driver.get(seat)
    student.wait_for_window()
    student.look("back")
    assert {**tile(), "words": ""} == {**before, "words": ""}, (tile(), before)

    # What keeps the run is the window, all the time: nothing is lost when it is killed.
    home = str(lesson.folder / "seats/01")
    killed = subprocess.run(
        ["pgrep", "-f", f"orrery-gui --seat {home} "],
        capture_output=True,
        text=True,
        check=True,
    )
    time.sleep(3)
    os.kill(int(killed.stdout), signal.SIGKILL)
    time.sleep(3)
    student.look("killed")
    assert {**tile(), "words": ""} == {**before, "words": ""}, (tile(), before)
    print("ok: a killed window is there again, with its run")

    try_the_walls(student, lesson.folder)
    teacher.driver.get(lesson.teacher + "1/")
    teacher.wait_for_window()
    bar = student.driver.find_element(By.ID, "teacher")
    student.until("the student sees that her teacher looks", bar.is_displayed)
    teacher.look("looking")
    student.look("looked-at")

    teacher.driver.get(lesson.teacher + "0/")
    teacher.wait_for_window()
    teacher.press(Keys.F10)
    teacher.look("own")
    teacher.driver.get(lesson.teacher)
    teacher.driver.find_element(By.ID, "gather").click()
    teacher.until(
        "everyone is at the teacher's state", lambda: tile()["words"] == "at your state"
    )
    teacher.look("gathered")
    time.sleep(1)
    student.look("gathered")


if __name__ == "__main__":
    main(*sys.argv[1:])
