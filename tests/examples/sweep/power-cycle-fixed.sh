#!/bin/sh
# Takes a checkpoint, and power-cycles a node that has no VMs at that moment.
set -e
failsim checkpoint create web --name before-maintenance
failsim wait 'count(node(*).state != Up) == 0' --timeout 30m
for node in HV01 HV02 HV03; do
  if [ "$(failsim vm list --node $node -o json)" = "[]" ]; then empty=$node; fi
done
failsim node kill "$empty"
failsim node start "$empty"
