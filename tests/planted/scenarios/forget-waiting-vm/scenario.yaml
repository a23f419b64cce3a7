failsim: 2
seed: 133710003962988
nodes: 2
settings: {Profile: 2012R2, SameSubnetDelay: 250, SameSubnetThreshold: 3}
vms:
  vm-1: {memory: 512KiB, dirty-rate: 224KiB/s, working-set: 256KiB, owner: node-1}
virtual-only: true
plant: forget-waiting-vm
steps:
  - at: 1s
    do: migrate vm-1
    answer: any
  - at: 2s
    do: node pause node-1 --drain --force
    answer: any
reactions:
  - when: migration(vm-1).state == Setup
    fault: isolate source(vm-1) for=1s
