failsim: 2
nodes: 3
node-memory: 256MiB
vms:
  web: {memory: 64MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  db: {memory: 224MiB, owner: node-3, fill: zero, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-3
  - expect: migration(web).result == OutOfMemoryError
    within: 5s
  - do: property set vm/web ProcessorProfile 3
  - do: property set node/node-2 ProcessorProfile 2
  - do: migrate web --to node-2
  - expect: migration(web).result == UnexpectedError
    within: 5s
  - do: property set node/node-2 ProcessorProfile 3
  - do: property set vm/web VirtualSwitch lan
  - do: migrate web --to node-2
  - expect: migration(web).result == UnexpectedError
    within: 5s
  - do: property set node/node-2 VirtualSwitches wan;lan
  - do: property set vm/web ConfigurationVersion 12
  - do: property set node/node-2 ConfigurationVersionMaximum 11
  - do: migrate web --to node-2
  - expect: migration(web).result == UnexpectedError
    within: 5s
  - do: property set node/node-2 ConfigurationVersionMaximum 12
  - do: property set vm/web VmStoreRootPath /vms/web
  - do: migrate web --to node-2
    refused: ERROR_INVALID_STATE
  - do: property set node/node-2 StoragePaths /vms
  - do: property set node/node-1 EnableVirtualSystemMigration 0
  - do: migrate web --to node-2
    refused: ERROR_INVALID_STATE
  - do: property set node/node-1 EnableVirtualSystemMigration 1
  - do: migrate web --to node-2
  - expect: vm(web).executes_on == node-2
    within: 20s
