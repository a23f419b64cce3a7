failsim: 2
nodes: 3
vms:
  web: {memory: 32MiB, owner: node-1, dirty-rate: 64MiB/s, working-set: 16MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 8MiB/s --on-no-convergence switch --max-downtime 1s
  - expect: migration(web).state == Failure and migration(web).result == TimeOutError
    within: 30s
  - hold: vm(web).executes_on == node-1 and vm(web).boot == 1
    for: 3s
  - do: migrate web --to node-2 --downtime-limit 2s --max-downtime 1s
    refused: ERROR_INVALID_PARAMETER
