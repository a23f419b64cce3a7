failsim: 2
nodes: 3
leader: node-3
vms:
  dns: {memory: 16MiB, modelled: true, owner: node-1}
  web: {memory: 16MiB, modelled: true, owner: node-1}
steps:
  - do: object create group_set/infrastructure
  - do: property set group_set/infrastructure Groups dns
  - do: property set group_set/infrastructure StartupDelay 3
  - do: property set group_set/infrastructure IsGlobal 1
  - pause: 3s  # The delay has passed since the first start of dns.
  - do: node kill node-1
  - expect: vm(dns).state == Running and vm(dns).boot == 2
    within: 10s
  - hold: not vm(web).executing
    for: 2s
  - expect: vm(web).state == Running and vm(web).boot == 2
    within: 5s
