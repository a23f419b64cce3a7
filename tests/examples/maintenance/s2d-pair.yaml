# Two nodes with Storage Spaces Direct, which need their witness to survive the loss of one.
failsim-cluster: 1
name: EDGE
witness: share
settings: {S2DEnabled: 1, MigrationSetupTime: 5s}

nodes:
  HV01: {memory: 16GiB}
  HV02: {memory: 16GiB}

vms:
  sql: {owner: HV01, memory: 2GiB}
  web: {owner: HV02, memory: 1GiB}
