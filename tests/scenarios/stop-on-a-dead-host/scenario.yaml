failsim: 2
seed: 105496874894832
nodes: 3
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
network: {delay: 200us..10ms}
vms:
  vm-1: {memory: 1MiB, dirty-rate: 5MiB/s, working-set: 1MiB, owner: node-1}
recovery: 0s
virtual-only: true
steps:
  - at: 0s
    do: property set volume/Volume1 Speed 8
    answer: any
  - at: 800ms
    fault: kill node-1 evidence=silent for=2s survivable
  - at: 1580ms
    do: resource offline 'Virtual Machine Configuration vm-1'
    answer: any
  - at: 2s
    do: vm turn-off vm-1
    answer: any
  - at: 13s
    do: group online vm-1
    answer: any
  - pause: 5s
