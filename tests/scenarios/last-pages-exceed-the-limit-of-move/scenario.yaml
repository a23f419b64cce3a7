failsim: 2
nodes: 3
settings: {MigrationLinkSpeed: 8388608, MigrationMoveTimeout: 1000}
vms:
  sql: {memory: 16MiB, modelled: true, owner: node-1, dirty-rate: 1GiB/s, working-set: 16MiB}
steps:
  - do: migrate sql --to node-2 --max-rounds 1
  - expect: migration(sql).state == Failure and migration(sql).result == TimeOutError
    within: 10s
  - expect: vm(sql).executes_on == node-1 and vm(sql).restarts == 0
    within: 2s
  - expect: vm(sql).downtime > 900ms and vm(sql).downtime < 1900ms
    within: 2s
