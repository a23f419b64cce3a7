failsim: 2
seed: 37523438360829
nodes: 2
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
network: {rate: 137MiB/s}
vms:
  vm-3: {memory: 640MiB, dirty-rate: 240MiB/s, working-set: 640MiB, fill: zero, modelled: true}
virtual-only: true
steps:
  - at: 7s
    do: node stop node-1 --force
    answer: any
