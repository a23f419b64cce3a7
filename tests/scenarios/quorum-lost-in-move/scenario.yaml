failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 16MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 4MiB/s --downtime-limit 2s  # Move lasts most of a second
  - when: migration(web).state == Move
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
