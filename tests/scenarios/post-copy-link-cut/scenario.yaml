failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 32MiB, owner: node-1, dirty-rate: 16MiB/s, working-set: 24MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 8MiB/s --downtime-limit 50ms --on-no-convergence post-copy
  - when: migration(web).state == Move and vm(web).executes_on == node-2
    fault: link-cut node-1<->node-2 class=data for=1s
  - expect: task(last).result == Success and migration(web).state == NoMigration
    within: 20s
  - expect: vm(web).executes_on == node-2 and vm(web).boot == 1
  - expect: migration(web).digest == Match
    within: 5s
