failsim: 2
settings: {ClusterEnforcedAntiAffinity: 1, SameSubnetThreshold: 12}
guest-quantum: 100ms
vms:
  a: {memory: 16MiB, modelled: true, owner: node-1, AntiAffinityClassNames: x}
  b: {memory: 16MiB, modelled: true, owner: node-2, AntiAffinityClassNames: x}
  c: {memory: 16MiB, modelled: true, owner: node-3, AntiAffinityClassNames: x}
  manual: {memory: 16MiB, modelled: true, owner: node-1, Priority: 0}
  local: {memory: 16MiB, modelled: true, owner: node-1, unclustered: true, generation: 1}
steps:
  - do: node kill node-1
  - expect: vm(manual).owner != node-1 and vm(manual).state == TurnedOff
    within: 20s
  - hold: not vm(a).executing and vm(local).owner == node-1 and hardware(local).generation == 1
    for: 1s
