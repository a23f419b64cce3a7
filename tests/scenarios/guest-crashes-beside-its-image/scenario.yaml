failsim: 2
seed: 833692344248
nodes: 5
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
network: {delay: 200us..9ms, rate: 424MiB/s}
vms:
  vm-1: {memory: 1MiB, dirty-rate: 128KiB/s, working-set: 512KiB, pattern: sequential, fill: zero, owner: node-3}
  vm-3: {memory: 1MiB, dirty-rate: 512KiB/s, working-set: 1MiB, pattern: hot-set, fill: zero, owner: node-3, start: false}
  vm-4: {memory: 384MiB, dirty-rate: 1536MiB/s, working-set: 384MiB, pattern: hot-set, fill: zero, modelled: true}
recovery: 0s
virtual-only: true
steps:
  - at: 10016ms
    do: migrate vm-1 --to node-1
    answer: any
  - at: 10490ms
    do: migrate vm-3 --to node-1
    answer: any
  - at: 10500ms
    fault: link-cut node-3,node-4->node-1,node-2,node-5 for=1s
  - at: 10800ms
    do: migrate vm-1 --to node-2
    answer: any
  - at: 14620ms
    fault: link-cut node-2,node-3,node-4->node-1,node-5 for=7706ms
  - at: 16s
    fault: link-cut node-1,node-3,node-4,node-5->node-2 for=2s
  - at: 17s
    fault: link-cut node-1,node-2,node-4<->node-3,node-5 for=4808ms
  - at: 17s
    fault: guest-crash vm-1 for=5ms
  - at: 22600ms
    do: migrate vm-3 --to node-2
    answer: any
  - pause: 2s
reactions:
  - when: migration(vm-1).state == Move
    fault: link-cut target(vm-1)->volume for=4518ms
