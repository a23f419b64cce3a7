failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1}
steps:
  - do: property set group/web LockedFromMoving 1
  - do: migrate web --to node-2
    refused: ERROR_CLUSTER_RESOURCE_LOCKED_STATUS
  - do: group move web --to node-2
    refused: ERROR_CLUSTER_RESOURCE_LOCKED_STATUS
  - do: migrate web --to node-2 --ignore-locked
  - expect: vm(web).owner == node-2 and migration(web).state == NoMigration
    within: 20s
  - do: node kill node-2
  - expect: vm(web).owner != node-2 and vm(web).executing
    within: 10s
