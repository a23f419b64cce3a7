#!/bin/sh
# A VM outlives its node, and a reset brings the node back. Needs failsim on the PATH.
set -eu

folder=$(mktemp -d)
lab() { failsim --dir "$folder/cluster" "$@"; }

lab up --detach
trap 'lab down --purge; rm -r "$folder"' EXIT

lab vm create web --modelled --memory 16MiB --owner node-1 --start
lab node stop node-1
lab vm show web --output json | grep -q '"owner_node":"node-[23]"'

lab reset
test "$(lab vm list --output json)" = '[]'
lab vm create db --modelled --owner node-1 --start
