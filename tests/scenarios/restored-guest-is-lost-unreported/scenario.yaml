failsim: 2
seed: 174162311846248
nodes: 3
settings: {CrossSiteDelay: 500, CrossSiteThreshold: 5, SameSubnetDelay: 250, SameSubnetThreshold: 3, SiteCount: 2, SiteLatency: 17}
network: {delay: 200us..19ms}
disk: {sync: 100us..11ms}
guest-quantum: 100ms
vms:
  vm-1: {memory: 1MiB, dirty-rate: 64KiB/s, working-set: 256KiB, start: false}
  vm-2: {dirty-rate: 48MiB/s, working-set: 64MiB, pattern: sequential, modelled: true}
writers: 1
recovery: 0s
virtual-only: true
steps:
  - at: 0s
    do: quorum set
    answer: any
  - at: 0s
    do: property set cluster AutoBalancerLevel 3
    answer: any
  - at: 1600ms
    do: property set node/node-1 NodeWeight 0
    answer: any
  - at: 2150ms
    do: migrate vm-2
    answer: any
  - at: 2400ms
    do: node restart node-2
    answer: any
  - pause: 20s
reactions:
  - when: vm(vm-2).state == Saved
    fault: disk-stall owner(vm-2) for=2s
  - when: migration(vm-2).state == DataTransfer
    times: 3
    do: migrate cancel vm-2
    answer: any
