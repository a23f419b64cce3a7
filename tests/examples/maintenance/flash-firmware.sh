#!/bin/sh
# Activates new drive firmware on a pair of nodes with Storage Spaces Direct, which needs a power cycle of each.
# After an error, the node stays paused for the operator, but its drives return to service.
set -e  # check: errors

require() { failsim wait "$1" --timeout 0; }
await() { failsim wait "$1" --timeout 15m; }  # check: deadline `15m` -> `24h`
set_maintenance() { failsim property set "node/$node" StorageMaintenanceMode "$1"; }

release_drives() {
  if set_maintenance 0; then return; fi
  await cluster.quorum  # wait: quorum
  set_maintenance 0  # wait: retry `set_maintenance 0` -> `false`
}

flash() {
  node=$1 partner=$2
  require 'count(node(*).state != Up) == 0'  # check: all-up

  failsim node drain "$node" --no-wait
  await "not node($node).status has DrainInProgress"  # wait: drain
  require "node($node).status has DrainCompleted"  # check: drained

  trap release_drives EXIT  # clean-up: drives-after-error
  set_maintenance 1
  require "node($partner).state == Up and node($partner).pings"  # check: partner
  require 'resource("File Share Witness").state == Online'  # check: witness
  failsim node kill "$node"
  failsim node start "$node" --no-wait
  await "node($node).service == Running and node($node).state == Paused"  # wait: joined
  trap - EXIT
  release_drives  # clean-up: drives

  failsim node resume "$node"  # clean-up: resume
  await 'volume(Volume1).health == Healthy'  # wait: repair
}

flash HV01 HV02
flash HV02 HV01
echo "Both nodes have the new firmware."
