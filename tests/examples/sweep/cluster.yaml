# The cluster on which the programs in this folder are swept.
failsim-cluster: 1
name: LAB

nodes:
  HV01: {memory: 4GiB}
  HV02: {memory: 4GiB}
  HV03: {memory: 4GiB}

vms:
  web: {owner: HV01, memory: 32MiB}
  sql01: {owner: HV02, memory: 32MiB}
