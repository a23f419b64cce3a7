"""Prints the figures of a benchmark for tools/dev/benchmark/scripted.cc."""
import json


def report(of, metric, value, unit, most=None, **comparison):
    """`comparison` may have `peer` and `peer_value`, and with them `least_ratio`."""
    print(json.dumps({"of": of, "metric": metric, "value": value, "unit": unit} | ({} if most is None else {"most": most}) | comparison), flush=True)
