"""One cluster for the tests of a run, and the table of what they did.

The first line of a test's description is its row: "CLIENT: OPERATION".
"""
import os

import pytest

from lab import Lab

rows = {}


def pytest_configure(config):
    config.addinivalue_line("markers", "deep: The case is slow, so only the deep run has it.")


@pytest.fixture(scope="session")
def shared_lab(tmp_path_factory):
    with Lab(tmp_path_factory.mktemp("lab")) as lab:
        yield lab


@pytest.fixture
def lab(shared_lab):
    """Three nodes, and the VM web running on node-1."""
    shared_lab.failsim("reset")
    shared_lab.failsim("vm", "create", "web", "--memory", "16MiB", "--owner", "node-1", "--start")
    return shared_lab


@pytest.fixture
def powershell():
    if not os.environ["PWSH"]:
        pytest.skip("PowerShell is not installed, or bubblewrap cannot create its sandbox.")
    return os.environ["PWSH"]


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item):
    report = (yield).get_result()
    if item.function.__doc__ and (report.when == "call" or not report.passed):
        rows[item.function.__doc__.splitlines()[0]] = report.outcome


def pytest_terminal_summary(terminalreporter):
    terminalreporter.write_line("\n| client | operation | result |\n|---|---|---|")
    for row, outcome in sorted(rows.items(), key=lambda one: one[0].split(": ")[0].lower()):
        terminalreporter.write_line("| {} | {} | {} |".format(*row.split(": ", 1), outcome))
