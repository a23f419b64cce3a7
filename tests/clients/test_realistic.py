"""WinRM follows the computer and not its Cluster service, also with the times of Windows."""
import pytest

from lab import Lab, eventually


@pytest.fixture(scope="module")
def realistic(tmp_path_factory):
    with Lab(tmp_path_factory.mktemp("realistic"), "--realistic", "--set", "RebootTime=1000") as lab:
        yield lab


@pytest.mark.deep
def test_a_script_restarts_the_service_of_its_own_computer(realistic, powershell):
    script = """Stop-Service ClusSvc
        try { Get-ClusterNode -ErrorAction Stop } catch { $_.FullyQualifiedErrorId.Split(',')[0] }
        try { Get-Cluster elsewhere -ErrorAction Stop } catch { $_.FullyQualifiedErrorId.Split(',')[0] }
        $node = Start-ClusterNode
        while ($node.State -eq 'Joining') { $node = Get-ClusterNode $node.Name }
        "$($node.State)"
        """
    answer = realistic.session(endpoint=realistic.endpoint_of("node-2")).run_ps(script)
    words = answer.std_out.decode().split()
    assert words == ["ClusterEndpointNotRegistered", "ClusterRpcConnection", "Up"], answer.std_err


def test_a_script_at_the_address_of_the_gateway_ends_with_its_computer(realistic, powershell):
    def booted():
        return realistic.failsim("node", "show", "node-1")["booted"]

    before = booted()
    answer = realistic.session().run_ps("Restart-Computer -Force; while ($true) { Wait-Event -Timeout 1 }")
    assert answer.status_code != 0
    eventually(lambda: booted() != before)
