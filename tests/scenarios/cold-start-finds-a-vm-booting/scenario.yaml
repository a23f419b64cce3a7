failsim: 2
virtual-only: true
vms:
  high: {memory: 16MiB, modelled: true, owner: node-1}
  low: {memory: 16MiB, modelled: true, owner: node-3}
steps:
  - do: property set group/low Priority 1000
  - do: property set group/low PossibleOwners node-1,node-3
  - do: property set vm/high BootTime 60000
  - do: property set vm/low BootTime 60000
  - fault: guest-crash low
  - expect: vm(low).state == TurningOn
    within: 5s
  - fault: power-off node-1,node-2 for=1s
  - fault: power-off node-3 for=10m
  - pause: 40s
  - expect: vm(low).state == TurnedOff and vm(high).state == TurningOn
    within: 1s
  - expect: vm(low).state == Running and vm(low).owner == node-1
    within: 2m
