failsim: 2
seed: 129608123699089
nodes: 3
settings: {LogElectionTimeout: 800, MaximumParallelMigrations: 2, SameSubnetDelay: 250, SameSubnetThreshold: 3}
network: {delay: 200us..21ms, loss: 0.6%, duplicate: 0.3%}
disk: {sync: 100us..6ms}
guest-quantum: 20ms
vms:
  vm-1: {memory: 1MiB, dirty-rate: 2MiB/s, working-set: 512KiB, pattern: hot-set, fill: zero}
  vm-2: {memory: 512KiB, dirty-rate: 768KiB/s, working-set: 128KiB, pattern: hot-set, owner: node-3}
  vm-3: {memory: 384MiB, dirty-rate: 48MiB/s, working-set: 192MiB, fill: zero, modelled: true}
left-broken: [node-1]
virtual-only: true
steps:
  - at: 400ms
    fault: link-cut node-1->node-2 class=control for=1052ms
  - at: 600ms
    fault: volume-restart for=5ms
  - at: 957ms
    do: migrate vm-1 --to node-2
    answer: any
  - at: 990ms
    fault: link-loss node-2->all share=38% for=1858ms
  - at: 1s
    fault: disk-slow node-2 min=211ms max=1ns for=1738ms
  - at: 1240ms
    do: vm create vm-3
    answer: any
  - at: 1440ms
    fault: link-cut node-1->node-3 for=500ms
  - at: 1460ms
    do: migrate vm-2 --bandwidth 18432KiB/s --to node-1
    answer: any
  - at: 2s
    fault: disk-slow node-3 min=330ms max=503ms for=2219ms
  - at: 2380ms
    do: migrate cancel vm-2
    answer: any
  - at: 2490ms
    fault: link-cut node-1->node-2 for=2s
  - at: 2600ms
    do: migrate cancel vm-1
    answer: any
  - at: 3200ms
    do: property set cluster MaximumParallelMigrations 2
    answer: any
  - at: 3600ms
    do: migrate vm-1 --to node-2
    answer: any
  - at: 4100ms
    fault: disk-fail node-1 error=ENOSPC for=2s
  - at: 6s
    do: migrate cancel vm-1
    answer: any
  - at: 7s
    do: migrate cancel vm-1
    answer: any
  - at: 8s
    do: migrate cancel vm-1
    answer: any
  - at: 9s
    fault: disk-stall node-1 for=20s
reactions:
  - when: migration(vm-1).state == Failure
    do: migrate vm-1 --to node-3
    answer: any
  - when: node(node-3).role == Candidate
    after: 10ms
    times: 4
    fault: link-hold all->node-3 for=2890ms
