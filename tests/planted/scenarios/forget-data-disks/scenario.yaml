failsim: 2
nodes: 3
plant: forget-data-disks
vms:
  sql: {memory: 1MiB, modelled: true}
steps:
  - do: volume add data
  - do: disk create 'C:\ClusterStorage\data\logs.vhdx' --size 1GiB
  - do: drive add sql --path 'C:\ClusterStorage\data\logs.vhdx'
  - do: volume offline data
  - pause: 10s
