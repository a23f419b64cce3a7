failsim: 2
nodes: 3
vms:
  web: {memory: 32MiB, owner: node-1, dirty-rate: 64MiB/s, working-set: 16MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 8MiB/s --on-no-convergence switch --max-downtime 4s
  # The rounds are counted here, because the source sends another one if the leader is slow to begin Move.
  - expect: migration(web).state == Move and migration(web).not_converging and migration(web).round == 3
    within: 30s
  - expect: task(last).result == Success and vm(web).executes_on == node-2
    within: 30s
  - expect: migration(web).digest == Match
    within: 5s
