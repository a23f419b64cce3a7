failsim: 2
seed: 244360237837183
nodes: 2
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
network: {delay: 200us..26ms}
recovery: 0s
virtual-only: true
plant: resume-source-by-timer
steps:
  - at: 10s
    do: vm create vm-1 --memory 512KiB --owner node-2 --start
    answer: any
  - at: 14900ms
    do: migrate vm-1 --to node-1
    answer: any
  - at: 16200ms
    do: migrate vm-1 --to node-1
    answer: any
  - pause: 1s
reactions:
  - when: migration(vm-1).state == Move
    fault: volume-stall for=1995ms
