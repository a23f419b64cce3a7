failsim: 2
nodes: 3
leader: node-3
prepare-rate: 16MiB/s  # Setup lasts a second in virtual time
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: link-delay node-2->all min=500ms class=control for=1s  # until the target says it is ready
  - do: migrate web --to node-2
  - when: migration(web).state == Setup
    fault: kill leader for=10s
  - expect: migration(web).result == Success and vm(web).executes_on == node-2
    within: 20s
  - expect: migration(web).state == NoMigration and vm(web).boot == 1
