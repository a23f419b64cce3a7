# Migrations, shutdowns and boots take some time here, as they do on real hosts.
failsim-cluster: 1
name: LAB
settings: {MigrationSetupTime: 5s}

nodes:
  HV01: {memory: 16GiB}
  HV02: {memory: 16GiB}
  HV03: {memory: 16GiB}

vms:
  dc: {owner: HV01, memory: 1GiB}
  sql: {owner: HV02, memory: 2GiB, ShutdownTime: 20s, BootTime: 10s}
  web: {owner: HV02, memory: 1GiB, ShutdownTime: 5s, BootTime: 10s}
