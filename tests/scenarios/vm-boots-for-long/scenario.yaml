failsim: 2
nodes: 1
vms:
  web: {memory: 384MiB, working-set: 192MiB, modelled: true, start: false}
virtual-only: true
steps:
  - do: property set volume/Volume1 Speed 5
  - do: vm start web
  - hold: vm(web).state == TurningOn
    for: 38s
  - expect: vm(web).state == Running
    within: 1s
