"""The example of docs/how-to/guest-programs.md."""
import pytest

redis = pytest.importorskip("redis")


def test_a_migration_keeps_the_connection(cluster):
    cluster.failsim("vm", "create", "db", "--start")
    with cluster.guest("db", ["redis-server", "--bind", "{address}", "--save", ""]) as db:
        db.wait_for_port(6379)
        client = redis.Redis(db.address)
        before = client.client_id()
        cluster.failsim("migrate", "db")
        assert client.client_id() == before
