"""Uses a failsim that is installed at a path with a space and called through a link, with no PowerShell on the PATH."""
import json
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

UTILITIES = "bash env flock ln mkdir readlink realpath rm sleep".split()


def program(name: str) -> pathlib.Path:
    return pathlib.Path(shutil.which(name) or name).resolve(strict=True)


class Installation(unittest.TestCase):
    home: pathlib.Path

    @classmethod
    def setUpClass(cls) -> None:
        cls.home = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory(" home")))
        prefix = cls.home / "my programs"
        subprocess.run([os.environ["CMAKE"], "--install", program("failsim").parents[1], "--prefix", prefix],
                       check=True, stdout=subprocess.DEVNULL)
        (cls.home / "link").symlink_to(prefix / "bin/failsim")

    def setUp(self) -> None:
        self.folder = pathlib.Path(tempfile.mkdtemp(dir=self.home))
        self.path = self.folder / "bin"
        self.path.mkdir()
        for name in UTILITIES:
            (self.path / name).symlink_to(program(name))
        self.script = self.folder / "scripts/nodes.ps1"
        self.script.parent.mkdir()
        self.script.write_text('Start-Sleep 600; "Found $((Get-ClusterNode).Name)"')

    def failsim(self, *words: str, succeeds: bool = True, **variables: str) -> str:
        variables.update(HOME=str(self.home), PATH=str(self.path), XDG_DATA_HOME=str(self.folder))
        ended = subprocess.run([self.home / "link", *words], cwd=self.folder, env=variables, text=True, timeout=300,
                               stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
        self.assertEqual(ended.returncode == 0, succeeds, ended.stdout)
        return ended.stdout

    def add_program(self, name: str, text: str) -> None:
        (self.path / name).write_text(f"#!/bin/sh\n{text}\n")
        (self.path / name).chmod(0o700)

    def test_missing_powershell_names_the_command_that_installs_it(self) -> None:
        for words in ["powershell", "start"], ["run", "--", "pwsh"], ["fault", "sweep", "--script", str(self.script)]:
            self.assertIn("failsim powershell install", self.failsim(*words, succeeds=False))
        self.assertIn("micromamba-installation.html", self.failsim("powershell", "install", succeeds=False))

    def test_failed_installation_is_reported_and_not_used(self) -> None:
        self.add_program("micromamba", "echo The disk is full.; exit 1")
        self.assertIn("The disk is full.", self.failsim("powershell", "install", succeeds=False))
        self.assertEqual([entry.name for entry in (self.folder / "failsim-powershell").iterdir()], ["lock"])
        self.assertIn("it is not installed", self.failsim("powershell", "start", succeeds=False))

    def test_clock_library_is_preloaded(self) -> None:
        output = self.failsim("run", "--on", "virtual", "--", "bash", "-c", "sleep 600; echo Slept $((SECONDS / 60)) min")
        self.assertIn("Slept 10 min", output)

    def test_installed_powershell_is_found_everywhere(self) -> None:
        installed = next(folder for folder in program("pwsh").parents if (folder / "current").exists())
        (self.folder / "failsim-powershell").symlink_to(installed)
        answer = json.loads(self.failsim("powershell", "install", "--output", "json"))
        self.assertEqual(answer, {"program": str(program("pwsh"))})
        self.assertIn("PowerShell 7.", self.failsim("run", "--on", "virtual", "--", "pwsh", "-Version"))

        # Neither a wrapper nor an old bubblewrap on the PATH gets in the way.
        self.add_program("pwsh", "exit 1")
        self.add_program("bwrap", "echo bubblewrap 0.6.1")
        self.assertIn("Found node-1 node-2 node-3", self.failsim("run", "--script", str(self.script)))

        cluster = self.folder / "cluster"
        self.failsim("up", "--detach", "--on", "virtual", "--winrm", "0", "--dir", str(cluster))
        self.addCleanup(self.failsim, "down", "--purge", "--dir", str(cluster))
        self.assertNotIn("no_scripts", json.loads((cluster / "winrm.json").read_text()))
        libraries = self.failsim(
            "ssh-command", SSH_ORIGINAL_COMMAND="powershell -c (Get-Content /proc/self/maps) -match 'libicuuc'")
        self.assertIn("/usr/local/lib/libicuuc" if program("pwsh").match("conda-*/*/*/*") else "libicuuc", libraries)
        command = "$null = Get-Location; (Get-Command Restart-Computer).Source; (Get-ClusterNode).Count"
        self.assertEqual(self.failsim("powershell", "start", "--dir", "cluster", "--", "-c", command), "Failsim\n3\n")


if __name__ == "__main__":
    unittest.main()
