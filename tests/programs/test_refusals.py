"""Tests what `guest run` refuses, and that only the command line can start a program."""
import subprocess

import pytest

from failsim import ApiError, CommandError


def refusal_of(cluster, *words):
    with pytest.raises(CommandError) as refused:
        cluster.failsim("guest", *words)
    return str(refused.value)


def test_bad_input_is_refused_with_the_reason(cluster, service):
    assert "is not on the PATH" in refusal_of(cluster, "run", "db", "--", "no-such-program")
    assert "is not executable" in refusal_of(cluster, "run", "db", "--", "/etc/passwd")
    assert "needs a command" in refusal_of(cluster, "run", "db")
    assert "needs `--`" in refusal_of(cluster, "run", "db", "true")
    assert "needs a node" in refusal_of(cluster, "exec", "--", "true")
    assert "There is no node" in refusal_of(cluster, "exec", "--on", "node-9", "--", "true")
    assert "has had no program" in refusal_of(cluster, "logs", "db")
    for words in ["run", "nobody", "--", "true"], ["address", "nobody"], ["logs", "nobody"], ["stop", "nobody"]:
        assert "There is no VM called" in refusal_of(cluster, *words)
    assert cluster.failsim("guest", "stop", "db")["stopped"] is False
    assert cluster.ask("/v1/vms/db")["program"] is None


def test_only_one_of_several_programs_for_a_vm_starts(cluster, service):
    commands = [subprocess.Popen(["failsim", "--dir", cluster.directory, "guest", "run", "db", "--detach", "--", *service.command],
                                 stderr=subprocess.PIPE, text=True) for _ in range(4)]
    errors = [command.communicate()[1] for command in commands]
    assert sorted("already has a program" in text for text in errors) == [False, True, True, True]


@pytest.mark.failsim(on="virtual")
def test_a_virtual_cluster_is_refused(cluster, service):
    assert "needs real time" in refusal_of(cluster, "run", "db", "--", "true")


def test_network_namespaces_are_refused(cluster):
    cluster.failsim("down")
    try:
        cluster.failsim("up", "--detach", "--netns")
    except CommandError:
        pytest.skip("The option --netns does not work here.")
    assert "--netns" in refusal_of(cluster, "run", "db", "--", "true")


def test_nothing_over_http_starts_a_program(cluster, service, tmp_path):
    run = ["guest", "run", "db", "--detach", "--", "touch", str(tmp_path / "started")]
    for words in run, ["guest run", *run[2:]], ["--yes", *run], ["guest", "exec", "--on", "node-1", *run[4:]]:
        with pytest.raises(ApiError):
            cluster.ask("/v1/commands", {"words": words})
    for first in ["vm", "list"], ["vm", "--yes"], ["guest", "recover"], ["guest", "recover", "db"], ["migrate", "db"]:
        for rest in run, run[1:]:
            assert cluster.ask("/v1/commands", {"words": first + rest})["exit"] != 0
    with pytest.raises(ApiError):
        cluster.ask("/v1/guests/db/run", {"command": run[5:]})
    assert not (cluster.directory / "programs").exists()


def test_a_scenario_cannot_start_a_program(tmp_path):
    (tmp_path / "scenario.yaml").write_text("failsim: 2\nvms: {db: {}}\nsteps:\n  - do: guest run db -- true\n")
    done = subprocess.run(["failsim", "scenario", "run", tmp_path, "--on", "processes"], cwd=tmp_path, capture_output=True, text=True)
    assert done.returncode != 0 and "scenario.yaml:4" in done.stderr + done.stdout
