"""What a class is made of, without a display: its links, its limits, and what a browser may say to a screen."""

import json
import os
import shutil
import ssl
import subprocess
import sys
import tempfile
import time
import unittest
import urllib.request
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parents[2] / "gui/classroom"))

try:
    import start
except ImportError:
    print("left out: python3-aiohttp is not installed")
    sys.exit(77)
from bounded_json import parse_json
from command_line import arguments
from kept import read_json
from limits import Account, Limits, seconds_used
from places import usual_site
from results import as_text
from rfb import GREETING, ClientMessages, NotRfb, is_too_large
from roster import Roster, Trouble, plain_name

GREETED = b"RFB 003.008\n" + b"\1" + b"\1"
KEY = bytes([4, 1, 0, 0, 0, 0, 0, 65])
CLICK = bytes([5, 1, 0, 9, 0, 9])
SIDE_BUTTON = bytes([5, 0x80, 0, 9, 0, 9, 1])
LOOK = bytes([3, 1]) + bytes(8)


class Nesting(unittest.TestCase):
    def test_json_may_be_256_levels_deep(self):
        self.assertIsInstance(parse_json("[" * 256 + "1" + "]" * 256), list)
        for depth in (257, 200_000):
            with self.assertRaisesRegex(ValueError, "nested"):
                parse_json('{"a":' * depth + "1" + "}" * depth)

    def test_a_deeply_nested_record_counts_as_unreadable(self):
        with tempfile.TemporaryDirectory() as folder:
            record = Path(folder) / "course.json"
            record.write_text('{"a":' + "[" * 200_000 + "]" * 200_000 + "}")
            self.assertEqual(read_json(record), {})


class Links(unittest.TestCase):
    def setUp(self):
        made = tempfile.TemporaryDirectory()
        self.addCleanup(made.cleanup)
        self.folder = Path(made.name) / "class"

    def test_they_are_the_same_tomorrow(self):
        today = Roster(self.folder, 30)
        anna = today.add("Anna")
        tomorrow = Roster(self.folder, 30)
        self.assertEqual((tomorrow.door, tomorrow.teacher), (today.door, today.teacher))
        self.assertEqual(tomorrow.find(anna.key), anna)

    def test_one_server_at_a_time_has_the_folder(self):
        with start.locked(self.folder), self.assertRaisesRegex(Trouble, "--folder"):
            start.locked(self.folder).__enter__()
        with start.locked(self.folder):
            pass

    def test_nobody_guesses_one(self):
        keys = {Roster(self.folder / str(i), 30).door for i in range(100)}
        self.assertEqual(len(keys), 100)
        self.assertGreaterEqual(
            min(len(key) for key in keys), 22
        )  # 128 bits, 6 a letter

    def test_old_ones_can_be_ended_and_runs_stay(self):
        roster = Roster(self.folder, 30)
        anna = roster.add("Anna")
        old = (anna.key, roster.door, roster.teacher.key)
        (roster.home(anna) / "run").write_text("mine")
        roster.new_links()
        self.assertIsNone(roster.find(old[0]))
        self.assertFalse({*old} & {anna.key, roster.door, roster.teacher.key})
        self.assertEqual((roster.home(anna) / "run").read_text(), "mine")

    def test_others_on_the_machine_cannot_read_them(self):
        roster = Roster(self.folder, 30)
        self.assertEqual((self.folder / "class.json").stat().st_mode & 0o077, 0)
        self.assertEqual(self.folder.stat().st_mode & 0o077, 0)
        self.assertEqual(roster.home(roster.add("")).stat().st_mode & 0o077, 0)

    def test_the_thirty_first_hears_what_to_do(self):
        roster = Roster(self.folder, 30)
        for _ in range(30):
            roster.add("")
        with self.assertRaisesRegex(Trouble, "30 seats .* taken.*--students 31"):
            roster.add("late")
        self.assertEqual(len(Roster(self.folder, 30).students), 30)

    def test_a_damaged_list_is_named_and_left_alone(self):
        Roster(self.folder, 30)
        for damaged in (
            "{",
            "[]",
            '{"teacher": {"seat": 0}}',
            json.dumps({"teacher": 1, "door": "", "students": []}),
        ):
            (self.folder / "class.json").write_text(damaged)
            with self.assertRaisesRegex(Trouble, "class.json.*Move it aside"):
                Roster(self.folder, 30)
            self.assertEqual((self.folder / "class.json").read_text(), damaged)

    def test_a_list_that_somebody_edited_is_read(self):
        today = Roster(self.folder, 30)
        anna = today.add("Anna", "4711")
        file = self.folder / "class.json"
        kept = json.loads(file.read_text())
        kept["students"][0] |= {"seat": 1.0, "id": " 4711\u00a0", "remarks": "left"}
        file.write_text("\ufeff" + json.dumps(kept), "utf-8")
        self.assertEqual(Roster(self.folder, 30).students, [anna])
        kept["students"][0] |= {"name": None}
        file.write_text(json.dumps(kept))
        self.assertEqual(Roster(self.folder, 30).students[0].name, "")

    def test_a_name_is_one_line_that_can_be_seen(self):
        self.assertEqual(plain_name("  Ann\x07a\n\u202e Bell  "), "Ann a Bell")
        self.assertEqual(len(plain_name("x" * 1000)), 60)

    def test_a_spreadsheet_takes_no_name_for_a_formula(self):
        self.assertEqual(
            [as_text(one) for one in ("=1+1", "@sum", "Anna")],
            ["'=1+1", "'@sum", "Anna"],
        )


class Messages(unittest.TestCase):
    def test_are_cut_where_they_end(self):
        paste = bytes([6, 0, 0, 0, 0, 0, 0, 5]) + b"hello"
        size = bytes([251, 0, 4, 0, 3, 0, 1, 0]) + bytes(16)
        encodings = bytes([2, 0, 0, 2]) + bytes(8)
        said = [
            KEY,
            CLICK,
            LOOK,
            paste,
            size,
            encodings,
            SIDE_BUTTON,
            bytes([248, 0, 0, 0, 0, 0, 0, 0, 2, 9, 9]),
        ]
        for piece in (1, 7, 1000):
            messages = ClientMessages()
            whole = GREETED + b"".join(said)
            found = [
                one
                for i in range(0, len(whole), piece)
                for one in messages.feed(whole[i : i + piece])
            ]
            self.assertEqual(b"".join(found), whole)
            self.assertEqual(found[-len(said) :], said)

    def test_what_is_none_ends_the_talk(self):
        for wrong in (bytes([99]), bytes([6, 0, 0, 0, 0x7F, 0, 0, 0])):
            messages = ClientMessages()
            self.assertEqual(len(b"".join(messages.feed(GREETED))), GREETING)
            with self.assertRaises(NotRfb):
                list(messages.feed(wrong))

    def test_no_screen_becomes_huge(self):
        self.assertTrue(is_too_large(bytes([251, 0, 0x40, 0, 3, 0, 1, 0]) + bytes(16)))
        self.assertFalse(is_too_large(bytes([251, 0, 0x07, 0, 3, 0, 1, 0]) + bytes(16)))


class Container(unittest.TestCase):
    def test_its_build_gets_no_history(self):
        # Old versions of Docker read the list in this place alone.
        left_out = (Path(__file__).parents[2] / ".dockerignore").read_text().split()
        self.assertLessEqual({".git", "build"}, set(left_out))


class Limited(unittest.TestCase):
    def test_memory(self):
        taking = [sys.executable, "-c", "print(len(bytearray(200 << 20)))"]
        within = subprocess.run(
            Limits().around(taking, 400), capture_output=True, check=False
        )
        beyond = subprocess.run(
            Limits().around(taking, 100), capture_output=True, check=False
        )
        self.assertEqual(within.stdout, b"209715200\n", within.stderr)
        self.assertIn(b"MemoryError", beyond.stderr)

    def test_the_size_of_a_file(self):
        with tempfile.TemporaryDirectory() as made:
            writing = [
                sys.executable,
                "-c",
                f"open('{made}/x', 'wb').write(bytes(3 << 20))",
            ]
            done = subprocess.run(
                Limits(disk_mb=2).around(writing, 400), capture_output=True, check=False
            )
            self.assertIn(b"File too large", done.stderr)

    def test_who_never_pauses_gets_his_share(self):
        account = Account(0.5, 0.0)
        used, now = 0.0, 0.0
        for _ in range(1000):
            now += 0.5
            used += 0.0 if account.is_stopped else 0.5
            account.look(now, used)
        self.assertAlmostEqual(used / now, 0.5, delta=0.02)

    def test_who_pauses_is_never_stopped(self):
        account = Account(0.5, 0.0)
        for i in range(100):
            self.assertTrue(account.look(10.0 * (i + 1), 4.0 * (i + 1)))

    def test_a_process_is_stopped_and_goes_on(self):
        busy = subprocess.Popen([sys.executable, "-c", "while True: pass"])
        try:
            account = Account(0.1, time.monotonic())
            account.SAVED = account._left = 0.1
            deadline = time.monotonic() + 60
            states = set()
            while states != {"R", "T"} and time.monotonic() < deadline:
                time.sleep(0.05)
                account.settle(busy.pid, time.monotonic())
                states |= {
                    Path(f"/proc/{busy.pid}/stat")
                    .read_text()
                    .rpartition(")")[2]
                    .split()[0]
                } & {"R", "T"}
            self.assertEqual(states, {"R", "T"})
            self.assertGreater(seconds_used(busy.pid), 0)
        finally:
            busy.kill()
            busy.wait()


@unittest.skipUnless(
    usual_site() or shutil.which("Xvnc"),
    "a class needs the page (./labs/page) or tigervnc-standalone-server",
)
class CommandLine(unittest.TestCase):
    def test_nobody_else_gets_in_unless_told(self):
        host, _ = start.address_of(arguments([]).listen)
        self.assertTrue(start.is_own_computer(host))
        self.assertFalse(start.is_own_computer("0.0.0.0"))

    def run_it(self, *words):
        folder = Path(start.__file__).parent
        return subprocess.run(
            [sys.executable, "-B", folder, *words],
            capture_output=True,
            text=True,
            check=False,
            timeout=60,
        )

    def test_help_needs_no_package(self):
        folder = Path(start.__file__).parent
        # -S hides the installed packages.
        done = subprocess.run(
            [sys.executable, "-B", "-S", folder, "--help"],
            capture_output=True,
            text=True,
            check=False,
            timeout=60,
        )
        self.assertEqual((done.returncode, done.stderr), (0, ""))
        self.assertIn("--students", done.stdout)

    def test_other_machines_get_plain_http_only_if_the_teacher_accepts_it(self):
        for host in ("0.0.0.0", "[::]", "127.example.org"):
            listen = ["--listen", f"{host}:8800"]
            for words in ([], ["--url", "http://class.example.org"]):
                with self.assertRaisesRegex(start.Trouble, "--plain-http"):
                    start.check_encryption(arguments(listen + words))
            for words in (["--plain-http"], ["--cert", "a.pem"], ["--url", "https://class.example.org"]):
                start.check_encryption(arguments(listen + words))
        start.check_encryption(arguments(["--url", "http://localhost:8800"]))

    def test_what_is_wrong_is_one_sentence(self):
        with tempfile.TemporaryDirectory() as made:
            no_cert = Path(made) / "x.pem"
            no_cert.write_text("no certificate")
            rows = [
                (
                    ["--listen", "8800"],
                    "expected an address and a port, as 127.0.0.1:8800",
                ),
                (["--listen", "127.0.0.1:99999"], "expected an address and a port"),
                (["--cert", str(no_cert)], "expected a certificate and its key in PEM"),
                (["--cert", made + "/none.pem"], "none.pem: No such file"),
                (["--folder", str(no_cert / "x")], "Not a directory"),
                (["--students", "0"], "--students 0: expected more than 0"),
                (["--url", "http://class.example.org"], "or accept that with --plain-http"),
            ]
            for words, told in rows:
                with self.subTest(words=words):
                    done = self.run_it(
                        "--folder", made + "/class", "--listen", "127.0.0.1:0", *words
                    )
                    self.assertEqual(done.returncode, 2, done.stderr)
                    self.assertIn(told, done.stderr)
                    self.assertEqual(
                        done.stderr.count("\n"),
                        1 if "usage" not in done.stderr else done.stderr.count("\n"),
                    )

    def test_a_port_in_use(self):
        import socket

        with (
            tempfile.TemporaryDirectory() as made,
            socket.create_server(("127.0.0.1", 0)) as taken,
        ):
            done = self.run_it(
                "--folder", made, "--listen", f"127.0.0.1:{taken.getsockname()[1]}"
            )
        self.assertEqual(done.returncode, 2)
        self.assertRegex(done.stderr, "is in use. .* --listen")

    def test_a_certificate_makes_it_https(self):
        with tempfile.TemporaryDirectory() as made:
            cert, key = f"{made}/cert.pem", f"{made}/key.pem"
            subprocess.run(
                ["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes"]
                + ["-keyout", key, "-out", cert, "-subj", "/CN=localhost"]
                + ["-addext", "subjectAltName=IP:127.0.0.1"],
                capture_output=True,
                check=True,
            )
            server = subprocess.Popen(
                [sys.executable, "-B", Path(start.__file__).parent, "--folder", made]
                + ["--listen", "127.0.0.1:0", "--cert", cert, "--cert-key", key],
                stdout=subprocess.PIPE,
                text=True,
            )
            try:
                link = server.stdout.readline().split()[-1]
                self.assertRegex(link, "^https://127.0.0.1:")
                trusting = ssl.create_default_context(cafile=cert)
                with urllib.request.urlopen(link, context=trusting) as page:
                    self.assertIn("Orrery", page.read().decode())
                with self.assertRaises(OSError):
                    urllib.request.urlopen(link.replace("https", "http"), timeout=10)
            finally:
                server.terminate()
                server.communicate()

    def test_a_missing_package_is_named(self):
        done = subprocess.run(
            [sys.executable, "-B", Path(start.__file__).parent, "--desktop"],
            capture_output=True,
            text=True,
            check=False,
            env={"PATH": "/none"},
        )
        self.assertIn(
            "apt-get install --no-install-recommends tigervnc-standalone-server",
            done.stderr,
        )
        self.assertNotEqual(done.returncode, 0)


if __name__ == "__main__":
    os.chdir(tempfile.gettempdir())
    unittest.main()
