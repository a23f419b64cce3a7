failsim: 2
seed: 1
nodes: 4
vms:
  web: {owner: node-2, memory: 32MiB}
  pinned: {owner: node-3, memory: 32MiB}
steps:
  - do: node evict node-2
  - expect: vm(web).executing and vm(web).owner != node-2 and vm(web).boot == 2 and not node(node-2).exists
    within: 15s
  - do: property set group/pinned PossibleOwners node-3
  - do: node evict node-3
    answer: any
  - expect: not vm(pinned).executing and task(last).result != Success and task(last).complete
    within: 15s
  - do: node resume node-3
  - expect: vm(pinned).executing and node(node-3).state == Up
    within: 15s
