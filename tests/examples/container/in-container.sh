#!/usr/bin/env bash
# A cluster in a container of the image "failsim" (docs/how-to/services.md), for as long as the test runs.
set -euo pipefail

engine=${ENGINE:-docker}
name=failsim-test-$$
lab() { "$engine" exec "$name" failsim "$@"; }

# With --output json, `up` prints one line when the cluster is ready.
read -r _ < <("$engine" run --rm --name "$name" failsim up --output json --ready-file ready.json)
trap '"$engine" stop "$name"' EXIT

"$engine" exec "$name" grep -q '"token"' ready.json
lab vm create web --modelled --memory 16MiB --owner node-1 --start
lab migrate web --to node-2
lab vm show web --output json | grep -q '"owner_node":"node-2"'
