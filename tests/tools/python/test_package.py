"""Tests the installation of the package by pip, without a network."""
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

import failsim
import failsim_build
from project import ROOT, Project


def install(target: Path, *arguments: str) -> None:
    pytest.importorskip("pip")
    subprocess.run([sys.executable, "-m", "pip", "install", "--no-index", "--no-cache-dir", "--disable-pip-version-check",
                    "--target", target, *arguments], check=True)


def test_the_version_is_the_projects() -> None:
    assert re.findall(r"project\(failsim VERSION (\S+)", (ROOT / "CMakeLists.txt").read_text()) == [failsim.__version__]


def test_a_read_only_copy_installs_a_plugin_that_works_with_and_without_the_conftest(project: Project) -> None:
    source, site = project.folder / "read only", project.folder / "site"
    shutil.copytree(ROOT / "tools/python", source)
    subprocess.run(["chmod", "-R", "a-w", source], check=True)
    before = sorted(source.rglob("*"))
    install(site, "--no-build-isolation", str(source))
    assert sorted(source.rglob("*")) == before  # The permissions do not restrict root.

    project.environment["PYTHONPATH"] = str(site)
    project.write(f"""
        import failsim
        def test_it(cluster):
            assert failsim.__file__ == {str(site / "failsim/__init__.py")!r}
            assert len(cluster.ask("/v1/nodes")) == 3
    """)
    assert project.run() == {"test_it": ""}
    assert project.run("--noconftest") == {"test_it": ""}


def test_a_source_archive_installs_a_typed_package(tmp_path: Path) -> None:
    install(tmp_path / "site", str(tmp_path / failsim_build.build_sdist(str(tmp_path))))
    assert {path.name for path in (tmp_path / "site").iterdir()} == {"failsim", f"failsim-{failsim.__version__}.dist-info"}
    assert (tmp_path / "site/failsim/py.typed").exists()


def test_an_editable_installation_needs_only_the_standard_library(tmp_path: Path) -> None:
    install(tmp_path, "--editable", str(ROOT / "tools/python"))
    script = "import site; site.addsitedir('.'); import failsim; print(failsim.__path__[0])"
    printed = subprocess.check_output([sys.executable, "-BIS", "-c", script], cwd=tmp_path, text=True)
    assert printed == f"{ROOT}/tools/python/failsim\n"
