from pathlib import Path

import pytest

pytest.register_assert_rewrite("project")
from project import Project


@pytest.fixture
def project(tmp_path: Path, failsim_backend: str) -> Project:
    return Project(tmp_path, failsim_backend)
