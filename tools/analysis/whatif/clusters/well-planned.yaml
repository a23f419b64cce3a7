# Four nodes in two rooms, a witness in a third, and half of the memory free: everything survives. It
# has the defaults of Windows Server 2019, so the VMs of a node that falls silent are left alone for
# four minutes before they start elsewhere.
# Try: --change "cluster ResiliencyDefaultPeriod 0"
failsim-cluster: 1
name: PROD
witness: share
sites: [East, West]
networks: [Management, Cluster, Migration]

settings:
  DynamicQuorum: 1
  MaximumParallelMigrations: 2
  ResiliencyDefaultPeriod: 240
  SameSubnetThreshold: 20

nodes:
  HV01: {memory: 512GiB, site: East}
  HV02: {memory: 512GiB, site: East}
  HV03: {memory: 512GiB, site: West}
  HV04: {memory: 512GiB, site: West}

vms:
  dc01: {owner: HV01, memory: 8GiB, AntiAffinityClassNames: [dc], Priority: 3000}
  dc02: {owner: HV03, memory: 8GiB, AntiAffinityClassNames: [dc], Priority: 3000}
  sql01: {owner: HV02, memory: 128GiB, AntiAffinityClassNames: [sql], Priority: 3000}
  sql02: {owner: HV04, memory: 128GiB, AntiAffinityClassNames: [sql], Priority: 3000}
  erp: {owner: HV01, memory: 96GiB, PreferredOwners: [HV01, HV02], AutoFailbackType: 1}
  mail: {owner: HV03, memory: 96GiB}
  web01: {owner: HV02, memory: 16GiB, AntiAffinityClassNames: [web]}
  web02: {owner: HV04, memory: 16GiB, AntiAffinityClassNames: [web]}
  test01: {owner: HV03, memory: 32GiB, Priority: 1000}

groups:
  shares:
    owner: HV01
    resources:
      disk: {OnlineTime: 5000}
      server: {depends-on: [disk], OnlineTime: 3000}
