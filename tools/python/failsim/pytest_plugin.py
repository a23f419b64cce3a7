"""The pytest plugin, which gives each test a cluster and adds that cluster's incidents to the report of a failure."""
from __future__ import annotations

import subprocess
from collections.abc import Callable, Generator, Iterator, Sequence
from functools import partial
from typing import Any, cast, get_args

import pytest

from .cluster import Backend, Cluster, Word
from .guest import LINES_IN_MESSAGE

BACKENDS = get_args(Backend)

# The annotation is for older versions of pluggy, which have no types.
_outermost_wrapper: Callable[[Callable[..., object]], object] = pytest.hookimpl(hookwrapper=True, tryfirst=True)


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.getgroup("failsim").addoption(
        "--failsim-on", choices=[*BACKENDS, "both"], default="processes",
        help="Run the clusters as real processes (the default), in virtual time, or once in each way")
    parser.addini("failsim_options", "Options of `failsim up` for the clusters of the tests", type="args")


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line(
        "markers", "failsim(*options, on=None): Start the test's cluster with these options of `failsim up`, or on this backend.")


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    if "failsim_backend" not in metafunc.fixturenames or metafunc.config.getoption("failsim_on") != "both":
        return
    if not any(mark.kwargs.get("on") for mark in metafunc.definition.iter_markers("failsim")):
        metafunc.parametrize("failsim_backend", BACKENDS, indirect=True)


@pytest.fixture(scope="session")
def failsim_backend(request: pytest.FixtureRequest) -> Backend:
    """The backend that --failsim-on selects."""
    selected = getattr(request, "param", request.config.getoption("failsim_on"))
    return cast(Backend, BACKENDS[0] if selected == "both" else selected)


@pytest.fixture(scope="session")
def running_cluster(
        pytestconfig: pytest.Config, tmp_path_factory: pytest.TempPathFactory, failsim_backend: Backend) -> Iterator[Cluster]:
    """One cluster for the whole session, for fixtures that outlive a test."""
    yield from _new_cluster(tmp_path_factory, pytestconfig.getini("failsim_options"), failsim_backend)


@pytest.fixture
def cluster(
        request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory, failsim_backend: Backend) -> Iterator[Cluster]:
    """A new cluster for this test. A test that also uses `running_cluster` gets that cluster instead, after a reset."""
    marks = list(request.node.iter_markers("failsim"))  # The closest marker comes first.
    if any(set(mark.kwargs) - {"on"} for mark in marks):
        pytest.fail('The only keyword of the marker failsim is `on`. Write options as in failsim("--nodes", 5).', pytrace=False)
    if _shares_cluster(request):
        if marks:
            pytest.fail("The marker failsim cannot change running_cluster, because other tests share it.", pytrace=False)
        shared: Cluster = request.getfixturevalue("running_cluster")
        shared.failsim("reset")
        shared.guests[:] = [guest for guest in shared.guests if not guest.is_stopped]
        yield shared
    else:
        options = next((mark.args for mark in marks if mark.args), request.config.getini("failsim_options"))
        backend = next((mark.kwargs["on"] for mark in marks if mark.kwargs.get("on")), failsim_backend)
        yield from _new_cluster(tmp_path_factory, options, backend, request.node)


@_outermost_wrapper
def pytest_runtest_makereport(item: pytest.Item) -> Generator[None, Any, None]:
    report = (yield).get_result()
    if not report.failed or report.when == "teardown":  # After the teardown, the cluster no longer exists.
        return
    values = [getattr(item, "failsim_cluster", None), *getattr(item, "funcargs", {}).values()]
    for used in dict.fromkeys(value for value in values if isinstance(value, Cluster)):
        sections = [("failsim explain incident", _text_of("The account", used.incident))]
        sections += [(f"failsim guest logs {guest.vm}", _text_of("The output", partial(guest.logs, LINES_IN_MESSAGE)))
                     for guest in used.guests]
        for section in sections:
            if hasattr(report.longrepr, "addsection"):
                report.longrepr.addsection(*section)  # JUnit XML includes only this kind of section.
            else:
                report.sections.append(section)


def _new_cluster(folders: pytest.TempPathFactory, options: Sequence[Word], backend: Backend,
                 test: pytest.Item | None = None) -> Iterator[Cluster]:
    has_seed = any(str(option).partition("=")[0] == "--seed" for option in options)
    with Cluster(folders.mktemp("failsim")) as created:
        created.start(*([] if has_seed else ["--seed", "1"]), *options, on=backend)
        if test is not None:
            # If a fixture that depends on `cluster` fails, the test's arguments do not include the cluster yet.
            setattr(test, "failsim_cluster", created)
        yield created


def _shares_cluster(request: pytest.FixtureRequest) -> bool:
    """Returns true if the test uses `running_cluster`, or if its class, module or conftest.py overrides that fixture."""
    conftests = [request.config.pluginmanager.get_plugin(str(folder / "conftest.py")) for folder in request.path.parents]
    return "running_cluster" in request.fixturenames or any(
        getattr(scope, "running_cluster", running_cluster) is not running_cluster
        for scope in [request.cls, request.module, *conftests])


def _text_of(subject: str, read: Callable[[], str]) -> str:
    # An exception in a hook would end the whole session. pytest-timeout raises the last of these at any moment.
    try:
        return read()
    except (OSError, subprocess.SubprocessError, pytest.fail.Exception) as error:
        return f"{subject} is not available: {error}"
