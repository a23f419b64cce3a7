failsim: 2
node-memory: 1GiB
vms:
  web: {memory: 768MiB, modelled: true, owner: node-1}
  db: {memory: 768MiB, modelled: true, owner: node-2}
  test: {memory: 768MiB, modelled: true, owner: node-3}
steps:
  - do: property set group/test Priority 0
  - do: node kill node-3
  - expect: group(test).state == Offline and vm(test).owner != node-3
    within: 20s
