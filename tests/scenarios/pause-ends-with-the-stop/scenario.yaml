failsim: 2
seed: 104216860422452
nodes: 5
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 6}
network: {delay: 200us..17ms, loss: 0.3%, duplicate: 0.1%}
disk: {sync: 100us..11ms}
compact-every: 25
vms:
  vm-1: {memory: 1MiB, dirty-rate: 896KiB/s, working-set: 1MiB, pattern: hot-set, owner: node-1}
  vm-2: {memory: 512MiB, dirty-rate: 1GiB/s, working-set: 512MiB, fill: zero, modelled: true}
writers: 2
recovery: 0s
virtual-only: true
steps:
  - at: 60ms
    do: property set cluster S2DEnabled 1
    answer: any
  - at: 70ms
    do: property set cluster S2DRepairTime 6
    answer: any
  - at: 80ms
    do: property set volume/Volume1 Resiliency 4
    answer: any
  - at: 80ms
    do: property set group/vm-2 AutoFailbackType 1
    answer: any
  - at: 90ms
    do: property set volume/data Resiliency 1
    answer: any
  - at: 100ms
    do: property set volume/logs Resiliency 5
    answer: any
  - at: 100ms
    do: property set cluster ResiliencyDefaultPeriod 4
    answer: any
  - at: 200ms
    do: vm create vm-1
    answer: any
  - at: 200ms
    do: property set cluster GroupDependencyTimeout 4
    answer: any
  - at: 1710ms
    fault: freeze node-1 for=4278ms
  - at: 2s
    do: property set group/vm-2 Priority 0
    answer: any
  - at: 2s
    do: property set group/vm-1 PreferredOwners node-4
    answer: any
  - at: 2s
    do: migrate vm-1
    answer: any
  - at: 3s
    do: vm save vm-1
    answer: any
  - at: 3s
    do: vm start vm-1
    answer: any
  - at: 4s
    do: property set group/vm-1 AutoFailbackType 1
    answer: any
  - at: 4s
    do: migrate cancel vm-2
    answer: any
  - at: 4s
    do: vm resume vm-2
    answer: any
  - at: 5320ms
    do: vm shutdown vm-1
    answer: any
  - at: 5560ms
    do: group offline vm-2
    answer: any
  - at: 5627ms
    do: vm create vm-2 --memory 384MiB --owner node-4 --pattern sequential --working-set 384MiB
    answer: any
  - at: 6441ms
    do: group online vm-1
    answer: any
  - at: 6621ms
    fault: kill node-4 for=3736ms
  - at: 10157ms
    do: group offline vm-1
    answer: any
  - at: 10836ms
    fault: link-cut node-4->all class=heartbeat for=3817ms
  - at: 12592ms
    fault: freeze owner(vm-1) for=528ms
  - at: 16977ms
    do: migrate cancel vm-1
    answer: any
reactions:
  - when: node(node-1).state == Up
    after: 1ms
    times: 5
    fault: isolate node-1 for=3060ms
