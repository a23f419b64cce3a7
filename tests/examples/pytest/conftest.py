"""Loads the pytest plugin that comes with the failsim on the PATH, and with it the fixture `cluster`.

You do not need this file if you have installed failsim's Python package with pip.
"""
import shutil
import sys
from pathlib import Path
from unittest import mock

import pytest

program = shutil.which("failsim")
if program is None:
    raise FileNotFoundError("The program failsim is not on the PATH.")
sys.path.append(str(Path(program).resolve().parents[1] / "share/failsim/python"))

# A package manager would not remove bytecode from failsim's installation.
with mock.patch.object(sys, "dont_write_bytecode", True):
    from failsim import Cluster, pytest_plugin

__all__ = ["Cluster"]


# Unlike `pytest_plugins`, this hook also works in the conftest.py of a subfolder.
def pytest_plugin_registered(manager: pytest.PytestPluginManager) -> None:
    if not manager.is_registered(pytest_plugin):
        manager.register(pytest_plugin)
