# Three nodes that were bought for three nodes' worth of VMs. When one is lost, VMs of a low
# priority are stopped for the others, and some of those still find no room.
# Try: --change "group/web01 Priority 3000"
failsim-cluster: 1
name: GROWN
witness: disk
networks: [Management, Cluster]

settings:
  DynamicQuorum: 1
  RootMemoryReserved: 8192
  SameSubnetThreshold: 20

nodes:
  HV01: {memory: 256GiB}
  HV02: {memory: 256GiB}
  HV03: {memory: 256GiB}

vms:
  dc01: {owner: HV01, memory: 8GiB, Priority: 3000}
  erp: {owner: HV01, memory: 64GiB}
  mail: {owner: HV01, memory: 64GiB}
  terminal01: {owner: HV01, memory: 32GiB}
  web01: {owner: HV01, memory: 32GiB}
  dc02: {owner: HV02, memory: 8GiB, Priority: 3000}
  sql01: {owner: HV02, memory: 96GiB, Priority: 3000}
  files: {owner: HV02, memory: 32GiB}
  terminal02: {owner: HV02, memory: 32GiB}
  backup: {owner: HV03, memory: 48GiB}
  crm: {owner: HV03, memory: 64GiB}
  web02: {owner: HV03, memory: 32GiB}
  test01: {owner: HV03, memory: 32GiB, Priority: 1000}
