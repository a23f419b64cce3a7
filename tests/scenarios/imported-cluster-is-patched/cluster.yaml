failsim-cluster: 1
nodes:
  HV01: {memory: 4GiB}
  HV02: {memory: 8GiB}
  HV03: {memory: 4GiB}
vms:
  web: {owner: HV01, memory: 256MiB}
  db: {owner: HV02, memory: 512MiB}
