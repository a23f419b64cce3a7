failsim: 2
nodes: 3
vms:
  web: {memory: 64MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 8MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 8MiB/s
  - when: migration(web).state == DataTransfer
    do: property set cluster SameSubnetDelay 2000
  - do: property set cluster SameSubnetThreshold 120
  - do: property set cluster SameSubnetDelay 0
    refused: any
  - do: property set cluster SameSubnetThreshold 4000000000
    refused: any
  - do: property set cluster SameSubnetDelay soon
    refused: any
  - do: property set cluster SameSubnetDelay 250
  - do: property set cluster SameSubnetThreshold 3
  - expect: vm(web).executes_on == node-2 and migration(web).result == Success and vm(web).boot == 1
    within: 30s
  - fault: kill node-2 for=5s
  - expect: vm(web).executes_on in [node-1, node-3]
    within: 15s
