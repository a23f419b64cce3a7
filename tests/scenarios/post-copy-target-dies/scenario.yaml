failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 32MiB, owner: node-1, dirty-rate: 16MiB/s, working-set: 24MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 8MiB/s --downtime-limit 50ms --on-no-convergence post-copy
  - when: migration(web).state == Move and vm(web).executes_on == node-2
    fault: kill node-2 for=20s
  - expect: migration(web).state == Failure and migration(web).restarted
    within: 10s
  - expect: vm(web).state == Running and vm(web).executing and vm(web).boot == 2
    within: 10s
  - hold: vm(web).executes_on in [node-1, node-3]
    for: 5s
