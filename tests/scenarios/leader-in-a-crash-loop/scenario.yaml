failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: crash-loop node-3 every=3s for=60s
    label: loop
  - do: property set cluster Description first
  - pause: 5s
  - do: property set cluster Description second
  - hold: vm(web).executes_on == node-1 and vm(web).boot == 1
    for: 5s
  - heal: loop
  - expect: node(node-3).state == Up and property(cluster/Description).value == second
    within: 10s
