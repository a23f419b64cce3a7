"""Ansible's facts and modules, with the programs in the folder TEST_ANSIBLE. `.ci/deep ansible` runs this."""
import os
import pathlib

import pytest

pytestmark = pytest.mark.usefixtures("powershell")

# conda-forge has no pywinrm, so its Ansible gets these from Debian.
WINRM_LIBRARIES = ["certifi", "chardet", "charset_normalizer", "idna", "requests", "six.py", "urllib3", "winrm", "xmltodict.py"]


def test_modules(lab, tmp_path):
    """ansible: facts, files, win_powershell, win_shell, win_command, win_feature and win_service"""
    for name in WINRM_LIBRARIES:
        (tmp_path / name).symlink_to("/usr/lib/python3/dist-packages/" + name)
    (lab.home / "inventory.yaml").write_text(lab.run("failsim", "--dir", lab.directory, "inventory", "--ansible").stdout)
    playbook = pathlib.Path(__file__).parent / "ansible" / "modules.yaml"
    done = lab.run(os.environ["TEST_ANSIBLE"] + "/ansible-playbook", "-i", "inventory.yaml", playbook,
                   environment={"PYTHONPATH": str(tmp_path)})
    assert done.returncode == 0, done.stdout + done.stderr
