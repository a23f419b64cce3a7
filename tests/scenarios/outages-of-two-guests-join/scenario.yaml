failsim: 2
seed: 215684270956457
nodes: 3
profile: 2019
node-memory: 2056MiB
settings: {DynamicQuorum: 0, GuestWaitThreshold: 500, NetworkCount: 2, RebootTime: 0, ResiliencyDefaultPeriod: 1, SameSubnetDelay: 250, SameSubnetThreshold: 3}
network: {delay: 200us..3ms, loss: 0.4%}
disk: {sync: 100us..8ms}
guest-quantum: 20ms
vms:
  vm-1: {memory: 1MiB, dirty-rate: 256KiB/s, working-set: 256KiB, pattern: hot-set}
  vm-2: {memory: 1MiB, dirty-rate: 64KiB/s, working-set: 512KiB, pattern: hot-set, fill: zero, start: false}
  vm-3: {memory: 384MiB, dirty-rate: 48MiB/s, working-set: 384MiB, modelled: true, owner: node-2}
writers: 2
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
    do: property set cluster QuarantineDuration 6
    answer: any
  - at: 0s
    do: property set network/network-2 Role 0
    answer: any
  - at: 0s
    do: switch add LAN
    answer: any
  - at: 0s
    do: property set switch/node-1/LAN NetAdapters network-1;network-2
    answer: any
  - at: 30ms
    do: property set switch/node-3/LAN NetAdapters network-1;network-2
    answer: any
  - at: 70ms
    do: group create portal
    answer: any
  - at: 100ms
    do: property set resource/address-portal RestartThreshold 0
    answer: any
  - at: 100ms
    do: resource online address-portal
    answer: any
  - at: 100ms
    do: resource add address-vm-2 --group vm-2
    answer: any
  - at: 100ms
    do: property set resource/address-vm-2 RestartThreshold 0
    answer: any
  - at: 100ms
    do: resource online address-vm-2
    answer: any
  - at: 100ms
    do: property set cluster S2DEnabled 1
    answer: any
  - at: 100ms
    do: property set cluster S2DRepairTime 0
    answer: any
  - at: 100ms
    do: property set volume/Volume1 Resiliency 4
    answer: any
  - at: 1600ms
    do: property set cluster RootMemoryReserved 2052
    answer: any
  - at: 2s
    do: migrate vm-3
    answer: any
  - at: 2300ms
    do: property set group/vm-3 PossibleOwners node-3;node-2
    answer: any
  - at: 2620ms
    fault: kill owner(vm-1) for=5s
  - at: 3s
    fault: volume-stall for=2972ms
  - at: 4557ms
    fault: disk-fail node-3 after=1280B for=2s
  - at: 8097ms
    fault: link-cut node-1->volume for=853ms
  - at: 8300ms
    do: time advance 10s
    answer: any
  - at: 8309ms
    do: node restart node-2 --force --no-wait
    answer: any
  - at: 8450ms
    fault: link-cut all<->all network=2 for=2609ms
  - at: 9780ms
    fault: disk-replace node-1 evidence=silent for=3746ms
  - at: 11847750us
    do: property set cluster RootMemoryReserved 4294967295
    answer: any
  - at: 14525ms
    fault: link-cut all<->all network=1 for=5748ms
  - pause: 60s
reactions:
  - when: cluster.leader != none
    times: 5
    fault: freeze leader for=639ms
