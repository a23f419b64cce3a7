failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: property set cluster SameSubnetDelay 1
    refused: ERROR_INVALID_DATA
  - do: property set cluster SameSubnetDelay soon
    refused: ERROR_INVALID_DATA
  - do: property set cluster SameSubnetDelai 1000
    refused: ERROR_NOT_FOUND
  - do: property set web VmState 3
    refused: ERROR_RESOURCE_PROPERTY_UNCHANGEABLE
  - do: property set db MigrationState 0
    refused: ERROR_RESOURCE_NOT_FOUND
  - expect: property(cluster/SameSubnetDelay).value == 250
  - do: property set cluster SameSubnetDelay 500
  - expect: property(cluster/SameSubnetDelay).value == 500
