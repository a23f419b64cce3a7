#!/bin/sh
# Takes a checkpoint, and power-cycles a node without VMs. Bug: the owners are stale by then.
set -e
for node in HV01 HV02 HV03; do
  if [ "$(failsim vm list --node $node -o json)" = "[]" ]; then empty=$node; fi
done
failsim checkpoint create web --name before-maintenance
failsim wait 'count(node(*).state != Up) == 0' --timeout 30m
failsim node kill "$empty"
failsim node start "$empty"
