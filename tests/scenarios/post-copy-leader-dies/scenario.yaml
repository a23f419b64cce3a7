failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 32MiB, owner: node-1, dirty-rate: 16MiB/s, working-set: 24MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 8MiB/s --downtime-limit 50ms --on-no-convergence post-copy
  - when: migration(web).state == Move and vm(web).executes_on == node-2
    fault: kill leader for=10s
  - expect: migration(web).result == Success and vm(web).executes_on == node-2
    within: 20s
  - expect: migration(web).state == NoMigration and vm(web).boot == 1
