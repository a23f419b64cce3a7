failsim: 2
seed: 2295561331572
nodes: 1
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
vms:
  vm-1: {memory: 512KiB, dirty-rate: 224KiB/s, working-set: 256KiB, pattern: hot-set, fill: zero}
recovery: 0s
virtual-only: true
plant: register-at-first-write
