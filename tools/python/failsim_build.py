"""The build backend that pip calls (PEP 517 and PEP 660).

Unlike setuptools, it needs no download and no writable source folder, so pip can install the copy in /usr/share offline.
"""
from __future__ import annotations

import base64
import hashlib
import io
import re
import tarfile
import zipfile
from pathlib import Path

ROOT = Path(__file__).resolve().parent
(VERSION,) = re.findall(r'^__version__ = "(.+)"$', (ROOT / "failsim/__init__.py").read_text(), re.MULTILINE)
RELEASE = f"failsim-{VERSION}"
TAG = "py3-none-any"
PACKAGE_FILES = ("failsim/**/*.py", "failsim/py.typed")
METADATA = f"""\
Metadata-Version: 2.1
Name: failsim
Version: {VERSION}
Summary: A client and a pytest plugin for failsim, a failover cluster you can break
License: Apache-2.0
Classifier: Framework :: Pytest
Classifier: Typing :: Typed
Requires-Python: >=3.9
""".encode()


def read_files(*patterns: str) -> dict[str, bytes]:
    paths = sorted(path for pattern in patterns for path in ROOT.glob(pattern))
    return {path.relative_to(ROOT).as_posix(): path.read_bytes() for path in paths}


def record_line(name: str, content: bytes) -> str:
    digest = base64.urlsafe_b64encode(hashlib.sha256(content).digest()).decode().rstrip("=")
    return f"{name},sha256={digest},{len(content)}\n"


def write_wheel(directory: str, payload: dict[str, bytes]) -> str:
    info = f"{RELEASE}.dist-info"
    files = {
        **payload,
        f"{info}/METADATA": METADATA,
        f"{info}/WHEEL": f"Wheel-Version: 1.0\nGenerator: failsim\nRoot-Is-Purelib: true\nTag: {TAG}\n".encode(),
        # With the module's name, the entry point does not conflict with `-p failsim.pytest_plugin`.
        f"{info}/entry_points.txt": b"[pytest11]\nfailsim.pytest_plugin = failsim.pytest_plugin\n",
    }
    record = "".join(record_line(name, content) for name, content in files.items())
    files[f"{info}/RECORD"] = f"{record}{info}/RECORD,,\n".encode()
    path = Path(directory, f"{RELEASE}-{TAG}.whl")
    with zipfile.ZipFile(path, "w") as wheel:
        for name, content in files.items():
            entry = zipfile.ZipInfo(name)
            entry.external_attr = 0o100644 << 16  # The upper half is the Unix file mode.
            wheel.writestr(entry, content)
    return path.name


def build_wheel(wheel_directory: str, config_settings: object = None, metadata_directory: object = None) -> str:
    return write_wheel(wheel_directory, read_files(*PACKAGE_FILES))


def build_editable(wheel_directory: str, config_settings: object = None, metadata_directory: object = None) -> str:
    return write_wheel(wheel_directory, {"failsim.pth": bytes(ROOT) + b"\n"})


def build_sdist(sdist_directory: str, config_settings: object = None) -> str:
    files = {**read_files(*PACKAGE_FILES, "pyproject.toml", Path(__file__).name), "PKG-INFO": METADATA}
    path = Path(sdist_directory, f"{RELEASE}.tar.gz")
    with tarfile.open(path, "w:gz") as archive:
        for name, content in files.items():
            entry = tarfile.TarInfo(f"{RELEASE}/{name}")
            entry.size = len(content)
            archive.addfile(entry, io.BytesIO(content))
    return path.name
