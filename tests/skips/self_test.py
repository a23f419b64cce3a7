"""self_test.py SAMPLE_PROGRAM: runs the scripts of tools/test and CI on a small project whose tests skip."""
import json
import os
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

ROOT = Path(__file__).resolve().parents[2]
SAMPLE = shlex.quote(sys.argv[1])
PRESETS = {"version": 3, "configurePresets": [{"name": "p", "binaryDir": "${sourceDir}"}],
           "testPresets": [{"name": "p", "configurePreset": "p", "output": {"outputOnFailure": True}}]}


class Project(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(" a")))
        for name in ".ci", "tools/dev", "tests/skips":
            shutil.copytree(ROOT / name, self.folder / name)
        (self.folder / "build/log").mkdir(parents=True)
        self.write("CMakePresets.json", json.dumps(PRESETS))

    def write(self, name: str, text: str) -> None:
        (self.folder / name).write_text(text)

    def define(self, **scripts: str) -> None:
        self.write("CTestTestfile.cmake", "".join(
            f'add_test("{name}" bash -c [==[source tests/skips/needs.sh; {script}]==])\n'
            f'set_tests_properties("{name}" PROPERTIES SKIP_RETURN_CODE 77)\n' for name, script in scripts.items()))

    def shell(self, script: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(["bash", "-euo", "pipefail", "-c", f"source .ci/parts.sh; {script}"], cwd=self.folder,
                              capture_output=True, text=True)

    def require(self, check: str) -> None:
        ran = self.shell(f"source tests/skips/needs.sh; {check}")
        if ran.returncode == 77:
            self.skipTest(ran.stderr.strip().removeprefix("Skipped: "))

    def expect(self, status: int, *last_lines: str, script: str = "run_tests p") -> str:
        ran = self.shell(script)
        self.assertEqual((ran.returncode, *ran.stdout.splitlines()[-len(last_lines):]), (status, *last_lines), ran)
        return ran.stdout


class Counting(Project):
    def test_scripts(self) -> None:
        self.define(A="needs sh", B="needs sh no-such-program", C="needs_python no_such_module",
                    D="seq 90000; echo 'Skipped [one[2]]: Late.'", E="echo 'Skipped: It exits with 0.'")
        self.expect(0, "Skipped [B]: no-such-program is not installed.",
                    "Skipped [C]: The Python module no_such_module is not installed.", "Skipped [D > one[2]]: Late.",
                    "Skipped [E]: It exits with 0.", "2 passed, 0 failed, 4 skipped")

    def test_what_ctest_accepts_can_fail(self) -> None:
        self.define(A="exit 77", B=f"{SAMPLE} --gtest_filter=Renamed.*", C=f"{SAMPLE} --gtest_filter=Silent.*; exit 77")
        self.expect(1, "failed, skipped without a reason: A", "failed, ran no case: B",
                    "failed, skipped without a reason: C", "0 passed, 3 failed, 0 skipped")

    def test_disabled_missing_and_failed_tests(self) -> None:
        self.write("CTestTestfile.cmake", "add_test(A true)\nset_tests_properties(A PROPERTIES DISABLED ON)\n"
                                          "add_test(B ./absent)\nadd_test(C false)\n")
        self.expect(1, "Skipped [A]: The test is disabled.", "failed, not run: B", "failed: C", "0 passed, 2 failed, 1 skipped")

    def test_googletest(self) -> None:
        self.define(A=f"{SAMPLE} --gtest_filter=Sample.* --gtest_color=yes",
                    **{"Sample.Skips": f"{SAMPLE} --gtest_filter=Sample.Skips"})
        self.expect(0, "Skipped [A > Sample.Skips]: No <tape> drive.", "Skipped [Sample.Skips]: No <tape> drive.",
                    "1 passed, 0 failed, 2 skipped")

    def test_python(self) -> None:
        self.require("needs_python pytest")
        self.write("test_it.py", "import unittest\nclass T(unittest.TestCase):\n def test_runs(self): pass\n"
                                 " def test_skips(self): self.skipTest('No tape.')\n")
        self.define(A="needs_python pytest; run_pytest test_it.py", B="needs_python pytest; run_pytest test_it.py -k skips",
                    C='needs_python pytest; "$python" -m pytest -q test_it.py', D="python3 -m unittest -v test_it")
        self.expect(0, "Skipped [A > T::test_skips]: No tape.", "Skipped [B > T::test_skips]: No tape.",
                    "Skipped [C > unnamed case 1]: No reason was given.",
                    "Skipped [D > test_skips (test_it.T.test_skips)]: No tape.", "3 passed, 0 failed, 4 skipped")

    def test_node(self) -> None:
        self.require("needs node")
        self.write("it.js", "const test = require('node:test'); test('runs', () => {}); test('b', t => t.skip('No tape.'))")
        self.define(A="node it.js")
        self.expect(0, "Skipped [A > b]: No tape.", "1 passed, 0 failed, 1 skipped")

    def test_recorded_output_of_go_and_pester(self) -> None:
        self.write("go", "=== RUN   TestB\n    a_test.go:4: No tape.\n--- SKIP: TestB (0.00s)\nPASS\n")
        self.write("pester", "  [!] b is skipped, because No tape. 9ms\n  [!] c 1ms\n"
                             "Tests Passed: 1, Failed: 0, Skipped: 2, Inconclusive: 0, NotRun: 0\n")
        self.define(A="cat go", B="cat pester")
        self.expect(0, "Skipped [A > TestB]: No tape.", "Skipped [B > b]: No tape.", "Skipped [B > c]: No reason was given.",
                    "2 passed, 0 failed, 3 skipped")


class Groups(Project):
    def setUp(self) -> None:
        super().setUp()
        shutil.copy(ROOT / "tools/test", self.folder / "tools")
        self.write("tools/setup", '#!/bin/sh\necho "$@" >installed\n')
        (self.folder / "tools/setup").chmod(0o755)
        self.write("tools/dev/lib.sh", (ROOT / "tools/dev/lib.sh").read_text() + "build() { true; }\n")
        self.write("CMakePresets.json", json.dumps(PRESETS).replace('"p"', '"release"'))
        self.write("CTestTestfile.cmake", "add_test(A true)\nadd_test(B false)\n"
                                          "set_tests_properties(B PROPERTIES LABELS extra)\n")

    def test_the_plain_command_leaves_out_the_extra_tests_and_their_packages(self) -> None:
        output = self.expect(0, "1 passed, 0 failed, 0 skipped", script="tools/test")
        self.assertIn("tools/test --all", output.splitlines()[-2])
        self.assertEqual((self.folder / "installed").read_text(), "tests/googletest\n")

    def test_all_runs_each_test_once(self) -> None:
        output = self.expect(1, "failed: B", "1 passed, 1 failed, 0 skipped", script="tools/test --all")
        self.assertNotIn("--all", output)
        self.assertEqual((self.folder / "installed").read_text(), "tests\n")

    def test_other_arguments_go_to_ctest(self) -> None:
        self.expect(1, "0 passed, 1 failed, 0 skipped", script="tools/test -R B --all")


class InCi(Project):
    def test_part_test_and_reason_must_all_be_listed(self) -> None:
        self.define(A="true", B="skip 'No tape.'")
        for rule, failed in [("one | @(B|C) | No tape.", 0), ("two | B | No tape.", 1), ("one | C | No tape.", 1),
                             ("one | B | No disk.", 1), ("* | *", 1), ("", 1)]:
            with self.subTest(rule):
                self.write("tests/skips/allowed.txt", rule)
                output = self.expect(failed, f"1 passed, {failed} failed", script="part_one() { run_tests p; }; run_parts one")
                self.assertRegex(output, rf"\none +1 +{failed} +{1 - failed} ")

    def test_other_parts(self) -> None:
        for body, passed, failed in [("true", 1, 0), ("exit 77", 0, 1), ("echo 7 passed, 0 failed", 7, 0),
                                     ("echo Skipped: No tape.", 1, 1), ("echo 7 passed, 0 failed, 1 skipped", 7, 1)]:
            with self.subTest(body):
                self.expect(failed, f"{passed} passed, {failed} failed", script=f"part_one() {{ {body}; }}; run_parts one")

    def test_only_a_bare_system_may_lack_powershell(self) -> None:
        self.define(**{"Clients.paths": "skip 'PowerShell is not installed.'"})
        for part, failed in ("test", 1), ("debian13", 0):
            self.expect(failed, f"0 passed, {failed} failed", script=f"part_{part}() {{ run_tests p; }}; run_parts {part}")


class Builds(Project):
    def test_a_build_runs_beside_earlier_parts_and_before_its_own(self) -> None:
        self.expect(0, "2 passed, 0 failed", script="""mkfifo pipe; part_one() { read -r _ <pipe; }
            build_for_two() { echo >pipe; chrt --pid "$BASHPID" >policy; }
            part_two() { grep SCHED_IDLE policy; }; run_parts one two""")

    def test_a_failed_build_fails_only_its_part(self) -> None:
        output = self.expect(1, "1 passed, 1 failed", script="""build_for_one() { false; true; }; part_one() { echo ran; }
            build_for_two() { true; }; part_two() { true; }; run_parts one two""")
        self.assertRegex(output, r"^part .*\none +0 +1 .*\ntwo +1 +0 ")

    def test_an_interrupted_run_ends_its_builds(self) -> None:
        ran = self.shell("""mkfifo pipe never; part_one() { read -r _ <pipe; kill "$$"; }; part_two() { true; }
            build_for_two() { flock held -c 'echo >pipe; cat never'; }; run_parts one two""")
        self.assertEqual(ran.returncode, -signal.SIGTERM)
        self.shell("flock --timeout 60 held true").check_returncode()


class Continuing(Project):
    COMMIT = "git add --all; git -c user.name=test -c user.email=test@example.com commit --quiet --allow-empty --message test"

    def setUp(self) -> None:
        super().setUp()
        self.require("needs git")
        self.write(".gitignore", "build")
        self.shell(f"git init --quiet; {self.COMMIT}").check_returncode()

    def parts_run(self, words: str, second: str = "true") -> list[str]:
        # A part that kills the run may do so before anything reads its output, so the parts write to a file.
        record = self.folder / "build/ran"
        record.parent.mkdir(exist_ok=True)
        record.write_text("")
        self.ran = self.shell(f"part_one() {{ echo one >>build/ran; }}; part_two() {{ echo two >>build/ran; {second}; }}; "
                              f"run_command_line 'one two' {words}")
        return record.read_text().split()

    def test_only_failed_and_interrupted_parts_run_again(self) -> None:
        for end in "false", "kill -KILL $$":
            with self.subTest(end):
                self.assertEqual(self.parts_run("", end), ["one", "two"])
                self.assertEqual(self.parts_run("--continue"), ["two"])
                self.assertRegex(self.ran.stdout, r"\none .*\(earlier run\)\ntwo .* s\nall .*\n2 passed, 0 failed\n$")

    def test_a_result_counts_only_for_its_commit(self) -> None:
        self.parts_run("")
        self.shell(self.COMMIT).check_returncode()
        self.assertEqual(self.parts_run("--continue", "touch changed"), ["one", "two"])
        self.assertEqual(self.parts_run("--continue"), [])
        self.assertIn("uncommitted changes", self.ran.stderr)
        (self.folder / "changed").unlink()
        self.assertEqual(self.parts_run("--continue"), ["two"])

    def test_a_result_does_not_count_for_more_repetitions(self) -> None:
        for repeat, expected in (2, ["one", "two"]), (1, []), (3, ["one", "two"]):
            with mock.patch.dict(os.environ, TEST_REPEAT=str(repeat)):
                self.assertEqual(self.parts_run("--continue"), expected)

    def test_an_unknown_part_is_refused_before_any_runs(self) -> None:
        self.assertEqual((self.parts_run("one three"), self.ran.returncode), ([], 1))

    def test_every_part_belongs_to_one_run(self) -> None:
        defined = self.shell("source .ci/checks.sh; compgen -A function part_").stdout.replace("part_", "").split()
        self.write(".ci/checks.sh", 'run_command_line() { echo "$1"; }')
        self.assertIn("test", defined)
        self.assertCountEqual(self.shell(".ci/run; .ci/deep; .ci/release").stdout.split(), defined)


class Names(Project):
    def test_dumps_and_addresses_are_rejected(self) -> None:
        names = ["A.B/1-byte object <01>", "A.B/0x55b989c504b4"]
        self.define(**dict.fromkeys([*names, "A.B/7"], "true"))
        self.expect(1, *(f"This name dumps a value: {name}" for name in names),
                    script=shlex.join([str(ROOT / "tests/lint/test_names.sh"), str(self.folder)]))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:], verbosity=2)
