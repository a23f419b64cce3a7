# Three database servers that must never share a node, on three nodes. There is memory enough, and
# yet no node can fail or be patched without one of them.
# Try: --change "cluster ClusterEnforcedAntiAffinity 0"
failsim-cluster: 1
name: SQL
witness: share
networks: [Management, Cluster]

settings:
  ClusterEnforcedAntiAffinity: 1
  DynamicQuorum: 1

nodes:
  HV01: {memory: 512GiB}
  HV02: {memory: 512GiB}
  HV03: {memory: 512GiB}

vms:
  sql01: {owner: HV01, memory: 128GiB, AntiAffinityClassNames: [sql], Priority: 3000}
  sql02: {owner: HV02, memory: 128GiB, AntiAffinityClassNames: [sql], Priority: 3000}
  sql03: {owner: HV03, memory: 128GiB, AntiAffinityClassNames: [sql], Priority: 3000}
  app01: {owner: HV01, memory: 32GiB}
  app02: {owner: HV02, memory: 32GiB}
  reports: {owner: HV03, memory: 16GiB}
