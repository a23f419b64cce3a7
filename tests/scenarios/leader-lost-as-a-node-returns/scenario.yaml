failsim: 2
seed: 6964321662507
nodes: 5
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
network: {delay: 200us..21ms}
disk: {sync: 100us..14ms}
vms:
  vm-1: {memory: 1536KiB, dirty-rate: 0B/s, working-set: 384KiB, pattern: sequential, owner: node-2}
  vm-2: {memory: 1536KiB, dirty-rate: 48KiB/s, working-set: 384KiB, pattern: sequential}
  vm-3: {memory: 1MiB, dirty-rate: 2MiB/s, working-set: 1MiB, pattern: hot-set, owner: node-1}
  vm-4: {dirty-rate: 40MiB/s, working-set: 64MiB, pattern: sequential, modelled: true, owner: node-2}
recovery: 0s
virtual-only: true
steps:
  - at: 1800ms
    do: vm start vm-2
    answer: any
  - at: 3s
    do: migrate vm-1
    answer: any
reactions:
  - when: node(node-2).state == Up
    times: 2
    fault: power-off leader for=500ms
  - when: vm(vm-1).state == Running
    after: 20ms
    fault: isolate owner(vm-1) for=1458ms
