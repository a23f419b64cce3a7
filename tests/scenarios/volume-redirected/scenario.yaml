failsim: 2
nodes: 3
leader: node-3
vms:
  db: {memory: 16MiB, owner: node-2, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: property set volume/Volume1 UnreachableFrom node-2
  - expect: property(volume/Volume1/State).value == 4
  - hold: vm(db).executing
    for: 1s
  - do: volume move Volume1 --to node-2
    refused: ERROR_HOST_NODE_NOT_AVAILABLE
  - do: property set volume/Volume1 UnreachableFrom node-1
  - expect: property(volume/Volume1/State).value == 4 and property(volume/Volume1/OwnerNode).value == node-2
    within: 5s
  - do: property set volume/Volume1 RedirectedAccess 1
  - expect: property(volume/Volume1/State).value == 3
  - do: node pause node-2 --drain
  - expect: task(last).result == Success and property(volume/Volume1/OwnerNode).value == node-3
    within: 10s
  - expect: property(volume/Volume1/State).value == 3 and vm(db).executing
    within: 5s
