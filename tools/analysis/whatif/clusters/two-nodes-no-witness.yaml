# A branch office. Either node has the memory for everything, but nobody has set up a witness: with
# dynamic quorum one node has the only vote, and the cluster survives the loss of the other one only.
# Try: --change "cluster witness share"
failsim-cluster: 1
name: BRANCH
witness: none
networks: [Management, Cluster]

settings:
  DynamicQuorum: 1
  SameSubnetThreshold: 20

nodes:
  HV01: {memory: 128GiB}
  HV02: {memory: 128GiB}

vms:
  dc01: {owner: HV01, memory: 8GiB, Priority: 3000}
  files: {owner: HV01, memory: 16GiB}
  print: {owner: HV02, memory: 4GiB, Priority: 1000}
  erp: {owner: HV02, memory: 48GiB}
