"""Ansible's facts and modules, with Debian's version and with conda-forge's. `.ci/deep ansible` runs this."""
import os
import pathlib

import pytest

pytestmark = pytest.mark.usefixtures("powershell")

# conda-forge has no pywinrm, so its Ansible gets these from Debian.
WINRM_LIBRARIES = ["certifi", "chardet", "charset_normalizer", "idna", "requests", "six.py", "urllib3", "winrm", "xmltodict.py"]


@pytest.mark.parametrize("programs", ["/usr/bin", os.environ["CONDA_ANSIBLE"]])
def test_modules(lab, programs, tmp_path):
    """ansible: facts, files, win_powershell, win_shell, win_command, win_feature and win_service"""
    for name in WINRM_LIBRARIES:
        (tmp_path / name).symlink_to("/usr/lib/python3/dist-packages/" + name)
    (lab.home / "inventory.yaml").write_text(lab.run("failsim", "--dir", lab.directory, "inventory", "--ansible").stdout)
    done = lab.run(programs + "/ansible-playbook", "-i", "inventory.yaml", pathlib.Path(__file__).parent / "ansible" / "modules.yaml",
                   environment={"PYTHONPATH": str(tmp_path)})
    assert done.returncode == 0, done.stdout + done.stderr
