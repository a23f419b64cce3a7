failsim: 2
seed: 64981822958900
nodes: 5
profile: 2016
settings: {DefaultBootTime: 0, LogElectionTimeout: 400, NetworkCount: 2, RebootTime: 0, ResiliencyDefaultPeriod: 2, SameSubnetDelay: 250, SameSubnetThreshold: 6}
network: {delay: 200us..3ms, loss: 0.4%, duplicate: 1.2%}
disk: {sync: 100us..20ms}
guest-quantum: 100ms
vms:
  vm-2: {memory: 512KiB, dirty-rate: 128KiB/s, working-set: 512KiB, pattern: hot-set}
  vm-3: {memory: 384MiB, dirty-rate: 672MiB/s, working-set: 96MiB, modelled: true, owner: node-3}
writers: 1
recovery: 0s
virtual-only: true
steps:
  - at: 0s
    do: property set group/vm-1 Priority 3000
    answer: any
  - at: 0s
    do: property set group/vm-2 Priority 1000
    answer: any
  - at: 0s
    do: property set group/vm-3 Priority 1000
    answer: any
  - at: 0s
    do: switch add LAN
    answer: any
  - at: 10ms
    do: property set switch/node-1/LAN NetAdapters network-2
    answer: any
  - at: 20ms
    do: property set switch/node-2/LAN NetAdapters network-2
    answer: any
  - at: 60ms
    do: adapter set vm-3
    answer: any
  - at: 70ms
    do: group create portal
    answer: any
  - at: 90ms
    do: property set resource/address-portal RestartThreshold 2
    answer: any
  - at: 100ms
    do: resource online address-portal
    answer: any
  - at: 100ms
    do: resource add address-vm-3
    answer: any
  - at: 100ms
    do: property set resource/address-vm-3 Network network-2
    answer: any
  - at: 130ms
    do: property set resource/address-vm-3 RestartThreshold 0
    answer: any
  - at: 300ms
    fault: isolate node-4 for=3187ms
  - at: 500ms
    do: migrate vm-3
    answer: any
  - at: 1s
    fault: link-cut node-5->volume for=1s
  - at: 1240ms
    fault: isolate node-1 for=3842ms
  - at: 1600ms
    do: job request-state-change job(vm-3) 5
    answer: any
  - at: 1700ms
    fault: isolate node-5 for=2s
  - at: 2s
    fault: link-cut node-5<->node-1,node-2,node-3,node-4 for=6568ms
  - at: 3400ms
    fault: terminate node-5 for=5ms
  - at: 3500ms
    fault: version-skew node-4 for=4601ms
  - at: 3800ms
    fault: disk-swap node-3,node-2 evidence=silent for=3457ms
  - at: 7s
    do: job request-state-change job(vm-2) 5
    answer: any
  - at: 7400ms
    fault: grey node-2 for=1s
  - at: 7500ms
    fault: stutter node-4 for=3948ms
  - at: 8100ms
    fault: kill node-2 evidence=silent for=4125ms
  - at: 9s
    fault: isolate node-4 for=2s
  - at: 10600ms
    fault: freeze node-3 for=500ms
  - pause: 10s
