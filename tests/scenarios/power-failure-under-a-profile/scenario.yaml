failsim: 2
profile: 2016
settings: {DefaultBootTime: 0, RebootTime: 0, ResiliencyDefaultPeriod: 20}
vms:
  web: {memory: 16MiB, modelled: true, owner: node-2}
steps:
  - fault: power-off node-2 for=10m
  - hold: vm(web).owner == node-2
    during:
      - hold: node(node-2).state == Up
        for: 8s
      - expect: node(node-2).state == Isolated and event(1135, node-2).occurred
        within: 5s
      - pause: 15s
  - expect: vm(web).executing and node(node-2).state != Isolated
    within: 30s
