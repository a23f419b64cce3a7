"""A pytest plugin that names each skipped case, and exits with 77 if every case was skipped."""
from typing import Any

import pytest


def pytest_terminal_summary(terminalreporter: Any) -> None:
    for report in terminalreporter.stats.get("skipped", []):
        reason = " ".join(report.longrepr[2].removeprefix("Skipped: ").split())
        terminalreporter.write_line(f"Skipped [{report.nodeid.split('::', 1)[-1]}]: {reason}")


def pytest_sessionfinish(session: pytest.Session, exitstatus: int) -> None:
    outcomes = session.config.pluginmanager.get_plugin("terminalreporter").stats
    has_no_failure = exitstatus in (pytest.ExitCode.OK, pytest.ExitCode.NO_TESTS_COLLECTED)
    if has_no_failure and outcomes.get("skipped") and not outcomes.get("passed"):
        session.exitstatus = 77
