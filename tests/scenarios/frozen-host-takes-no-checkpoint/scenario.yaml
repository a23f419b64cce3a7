failsim: 2
nodes: 3
leader: node-3
settings: {SameSubnetDelay: 1000, SameSubnetThreshold: 20}
vms:
  web: {memory: 16MiB, modelled: true, owner: node-1}
steps:
  - fault: freeze node-1 for=8s
  - do: checkpoint create web
    refused: any
  - expect: node(node-1).running
    within: 15s
  - do: checkpoint create web
