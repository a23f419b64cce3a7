failsim: 2
nodes: 3
leader: node-3
prepare-rate: 16MiB/s  # Setup lasts a second in virtual time
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: link-delay node-2->all min=500ms class=control for=3s  # until the target says it is ready
  - do: migrate web --to node-2
  - when: migration(web).state == Setup
    fault: link-cut all<->all for=10s
    label: no network
  - expect: not vm(web).executing
    within: 5s
  - hold: not vm(web).executing
    for: 3s
  - expect: not fault(no network).active
    within: 10s
  - expect: migration(web).result != none
    within: 40s
  - expect: vm(web).executing
    within: 10s
