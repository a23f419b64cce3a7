failsim: 2
nodes: 3
leader: node-3
vms:
  vm-1: {memory: 64MiB, owner: node-1}
  vm-2: {memory: 64MiB, owner: node-2}
recovery: 0s
plant: lose-anti-affinity
steps:
  - do: property set cluster ClusterEnforcedAntiAffinity 1
  - do: property set group/vm-1 AntiAffinityClassNames sql
  - do: property set group/vm-2 AntiAffinityClassNames sql
  - do: migrate vm-1 --to node-2
    answer: any
  - pause: 3s
