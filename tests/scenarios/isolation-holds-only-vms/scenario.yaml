failsim: 2
virtual-only: true
profile: 2022
vms:
  web: {memory: 16MiB, modelled: true, owner: node-1}
steps:
  - do: group create db --owner node-1
  - do: resource add engine --group db
  - do: group online db
  - fault: isolate node-1 for=60s
  - hold: group(db).owner == node-1
    for: 18s
  - expect: group(db).owner != node-1 and group(db).state == Online
    within: 6s
  - expect: node(node-1).state == Isolated and vm(web).owner == node-1 and not vm(web).executing
    within: 1s
