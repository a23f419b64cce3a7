failsim: 2
nodes: 3
leader: node-2
settings: {S2DEnabled: 1, S2DRepairTime: 600}
vms:
  web: {memory: 16MiB, owner: node-1}
steps:
  - do: property set volume/Volume1 Resiliency TwoWayMirror
  - do: node pause node-3 --drain
  - expect: volume(Volume1).health == Degraded
    within: 10s
  - do: node resume node-3
  - do: node pause node-2 --drain
    refused: ERROR_CLUSTER_SPACE_DEGRADED
  - do: node kill node-2
  - expect: volume(Volume1).state == Unavailable and not vm(web).executing
    within: 20s
  - do: node start node-2
  - expect: volume(Volume1).health == Repairing and vm(web).executing
    within: 20s
  - do: time advance 15m
  - expect: volume(Volume1).health == Healthy
    within: 10s
