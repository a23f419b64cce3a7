"""A user's project, whose tests run in a pytest process of their own."""
import os
import shutil
import subprocess
import sys
import textwrap
from pathlib import Path
from xml.etree import ElementTree

ROOT = Path(__file__).resolve().parents[3]


class Project:
    def __init__(self, folder: Path, backend: str) -> None:
        self.folder = folder
        self.temporary = folder / "temporary files"
        self.command = [sys.executable, "-m", "pytest", f"--basetemp={self.temporary}", "--junitxml=report.xml"]
        self.environment = {**os.environ, "XDG_STATE_HOME": str(folder / "state"), "PYTEST_ADDOPTS": f"--failsim-on={backend}"}
        del self.environment["PYTHONPATH"]
        shutil.copy(ROOT / "tests/examples/pytest/conftest.py", folder)

    def write(self, source: str, name: str = "test_it.py") -> None:
        (self.folder / name).write_text("import os, signal, pytest\n" + textwrap.dedent(source))

    def run(self, *options: str) -> dict[str, str]:
        """Returns the text of each test's failure, error or skip, which is empty if the test has passed."""
        done = subprocess.run([*self.command, *options], cwd=self.folder, env=self.environment)
        assert done.returncode in (0, 1)
        assert self.leftovers() == []
        results: dict[str, str] = {}
        for case in ElementTree.parse(self.folder / "report.xml").iter("testcase"):
            name = case.attrib["name"]
            results[name] = results.get(name, "") + "".join(f"{part.attrib['message']}\n{part.text}" for part in case)
        return results

    def leftovers(self) -> list[Path]:
        """Returns the files of the clusters, and their entries in the list of running clusters."""
        return [*self.temporary.glob("**/failsim[0-9]*/*"), *self.folder.glob("state/failsim/.running/[!.]*")]
