#!/usr/bin/env python3
"""self_test.py FAILSIM POWERSHELL_FOLDER: type-page and check-links fail when they should."""
import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

HERE = Path(__file__).resolve().parent
FAILSIM, POWERSHELL = sys.argv[1:3]


def block(info, *lines):
    return "\n".join([f"```{info}", *lines, "```", "", ""])


class InFolder(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def expect(self, command, status, message):
        ran = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        if ran.returncode == 77 and status != 77:
            self.skipTest(ran.stdout.rpartition("Skipped: ")[2].strip())
        self.assertEqual(ran.returncode, status, ran.stdout)
        self.assertIn(message, ran.stdout)


class TypePage(InFolder):
    def type(self, text, status, message, *options):
        page = self.folder / "page.md"
        page.write_text(text)
        self.expect([HERE / "type-page", FAILSIM, page, "--powershell", POWERSHELL, *options], status, message)

    def test_blocks_run_in_order_in_one_shell(self):
        self.type(block("sh", 'test -z "$(ls -A)"', "word=one", "! false  # refused", "! test \\", "  -e a/b")
                  + block("yaml file=a/b", "two") + block("text", "false")
                  + block("sh tested-by=tools/demo", "false") + block("sh", 'echo "$word $(cat a/b)"'),
                  0, "one two")

    def test_a_quoted_output_may_be_shortened_and_have_other_numbers(self):
        self.type(block("sh", "echo 'node-1 took  12.5 ms'", "echo left out", "! ls missing-file")
                  + block("text output", "node-1 took 1.2 s", "", "ls: ... 'missing-file'..."), 0, "left out")

    def test_broken_pages_fail(self):
        for text, message in [
            (block("sh", "true", "failsim no-such-command", "true"), "page.md:3: exit status"),
            (block("sh", "! true", "true"), "page.md:2: this command must be refused"),
            (block("sh", "! false", "! true"), "page.md:3: this command must be refused"),
            (block("sh", "! no-such-program"), "exited with 127"),
            ("Text\n\n    failsim ps\n", "page.md:3: indented"),
            ("* Text\n  ```sh\n  true\n  ```\n", "page.md:2: indented"),
            ("```sh\ntrue\n", "never closed"),
            (block("", "true"), "no language"),
            (block("bash", "true"), "unknown language"),
            (block("sh", "echo node-1") + block("text output", "node-2"), "page.md:6: the commands did not print"),
            (block("sh", "echo a", "echo b") + block("text output", "b", "a"), "did not print this line: a"),
            (block("sh", "false") + block("text output", "a"), "page.md:2: exit status"),
            (block("text output", "a"), "must follow an sh block"),
            (block("sh skip", "true"), "unknown mark"),
            (block("sh tested-by=tests/nothing", "true"), "does not exist"),
            (block("text file=../outside", "true"), "relative path"),
        ]:
            with self.subTest(text):
                self.type(text, 1, message)

    def test_a_page_is_skipped_for_what_the_machine_lacks(self):
        programs = self.folder / "bin"
        programs.mkdir()
        for name in "bash", "dirname", "realpath":
            (programs / name).symlink_to(shutil.which(name))
        (programs / "python3").symlink_to(sys.executable)
        self.enterContext(mock.patch.dict(os.environ, PATH=str(programs)))
        self.type(block("sh", "echo {} | jq ."), 77, "Skipped: jq is not installed.")
        self.type(block("sh", "echo no jq here") + block("text", "jq ."), 0, "no jq here")

    def test_a_page_that_never_ends_fails(self):
        self.type(block("sh", "tail -f /dev/null"), 1, "not finished", "--timeout", "0.2")

    def test_twice_uses_the_same_directory(self):
        self.type(block("sh", "mkdir once"), 1, "File exists", "--twice")

    def test_a_cluster_that_is_left_running_fails_the_page_and_is_stopped(self):
        listed = self.folder / "ps.json"
        self.type(block("sh", "failsim up --detach -n 1", f"failsim ps --output json > {listed}"),
                  1, "leaves a cluster running")
        [cluster] = json.loads(listed.read_text())
        self.assertFalse(Path(f"/proc/{cluster['pid']}/exe").exists())

    def test_powershell_shares_a_session_and_stops_at_an_error(self):
        self.type(block("powershell", "$name = 'missing-file'") + block("powershell", "Get-Item $name", "'on'"),
                  1, "missing-file")


class CheckLinks(InFolder):
    def check(self, text, status, message):
        root = self.folder / "root"
        (root / "docs").mkdir(parents=True, exist_ok=True)
        (self.folder / "outside.md").touch()
        (root / "docs/b.md").write_text("# The `a_b` flag: what if?\n## Again\n## Again\n" + block("sh", "# comment"))
        (root / "a.md").write_text(text)
        self.expect([HERE / "check-links", root], status, message)

    def test_live_links_pass(self):
        self.check("# Top\n[a](#top) [b](docs/b.md#the-a_b-flag-what-if) [c\nd](docs/b.md#again-1) [e](docs/)\n"
                   "[f](https://example.org/x) `[g](code)`\n" + block("text", "[h](code)"), 0, "0 dead of 4 links")

    def test_dead_links_fail(self):
        for text, message in [
            ("\n[a](docs/c.md)", "a.md:2: docs/c.md: no such file"),
            ("![a](a.png)", "no such file"),
            ('<img src="a.png">', "no such file"),
            ("[a]: docs/c.md", "no such file"),
            ("[`a`](#top)", "no such heading"),
            ("[a](docs/b.md#again-2)", "no such heading"),
            ("[a](docs/b.md#comment)", "no such heading"),
            ("[a](../outside.md)", "outside the directory"),
        ]:
            with self.subTest(text):
                self.check(text, 1, message)

    def test_a_directory_without_pages_fails(self):
        self.expect([HERE / "check-links", self.folder], 1, "no Markdown file")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[3:], verbosity=2)
