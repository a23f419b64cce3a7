failsim: 2
nodes: 3
settings: {MaximumParallelMigrations: 4}
vms:
  live: {memory: 64MiB, modelled: true, dirty-rate: 1MiB/s, owner: node-1}
  canceled: {memory: 64MiB, modelled: true, dirty-rate: 1MiB/s, owner: node-1}
  rebooted: {memory: 64MiB, modelled: true, owner: node-1, DefaultMoveType: 2, ShutdownTime: 4000}
steps:
  - do: group create shop --owner node-1
  - do: resource add site --group shop
  - do: property set resource/site OfflineTime 4000
  - do: group online shop
  - do: property set node/node-1 MigrationBandwidthLimit 16000000
  - when: group(shop).state == Online
    do: node pause node-1 --drain
  - when: migration(live).state == DataTransfer and migration(canceled).state == DataTransfer
    do: node resume node-1 --failback immediate
  - do: migrate cancel canceled
  - expect: event(owner, live).count == 2 and event(owner, rebooted).count == 2 and event(group-owner, shop).count == 2
    within: 60s
  - expect: count(vm(*).executes_on == node-1) == 3 and group(shop).owner == node-1
    within: 10s
  # Without failback, they stay where they arrive.
  - do: node pause node-1 --drain
  - when: migration(live).state == DataTransfer and migration(canceled).state == DataTransfer
    do: node resume node-1
  - expect: count(vm(*).owner == node-1) == 0
    within: 60s
  - hold: count(vm(*).owner == node-1) == 0 and group(shop).owner != node-1
    for: 8s
