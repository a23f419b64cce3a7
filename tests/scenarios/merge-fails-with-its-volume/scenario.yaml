failsim: 2
seed: 70337774756446
nodes: 5
settings: {CrossSiteDelay: 500, CrossSiteThreshold: 4, SameSubnetDelay: 250, SameSubnetThreshold: 3}
vms:
  vm-2: {memory: 512KiB, dirty-rate: 0B/s, working-set: 512KiB, fill: zero, start: false}
  vm-4: {memory: 128MiB, dirty-rate: 448MiB/s, working-set: 64MiB, fill: zero, modelled: true, owner: node-5, start: false}
virtual-only: true
steps:
  - at: 0s
    do: property set vm/vm-2 UndoAction 2
    answer: any
  - at: 2s
    do: property set vm/vm-2 Undoable 1
    answer: any
  - at: 2s
    do: vm set vm-2 --clustered off
    answer: any
  - at: 2800ms
    fault: isolate node-1 for=2s
  - at: 3s
    do: vm merge-undo-disks vm-2
    answer: any
  - at: 5s
    do: volume offline Volume1
    answer: any
