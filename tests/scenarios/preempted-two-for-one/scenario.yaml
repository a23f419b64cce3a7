failsim: 2
nodes: 3
leader: node-3
node-memory: 100MiB
vms:
  sql: {memory: 95MiB, owner: node-1, modelled: true}
  small: {memory: 10MiB, owner: node-2, modelled: true}
  large: {memory: 60MiB, owner: node-2, modelled: true}
  mail: {memory: 95MiB, owner: node-3, modelled: true}
steps:
  - do: property set group/sql Priority 3000
  - do: property set group/mail Priority 3000
  - do: property set volume/Volume1 Speed 20
  - do: volume move Volume1 --to node-3
  - do: node kill node-1
  - expect: vm(small).state == Saved
    within: 10s
  - hold: vm(small).state == Saved
    for: 2s
  - expect: vm(sql).state == Running and vm(sql).owner == node-2
    within: 10s
