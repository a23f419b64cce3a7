failsim: 2
nodes: 3
vms:
  web: {memory: 64MiB, modelled: true, dirty-rate: 1MiB/s, owner: node-1}
steps:
  - do: property set volume/Volume1 Speed 1
  - do: vm save web
  - expect: vm(web).state == Saving
    within: 10s
  - do: volume offline Volume1
  - expect: vm(web).power_state == PausedCritical
    within: 10s
  - do: property set volume/Volume1 Speed 0
  - do: node pause node-1 --drain --force
  - expect: vm(web).owner != node-1
    within: 20s
  - do: volume online Volume1
  - expect: vm(web).executing and vm(web).boots == 2
    within: 20s
