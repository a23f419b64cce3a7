failsim: 2
nodes: 3
leader: node-3
settings: {SameSubnetThreshold: 20}
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: isolate node-1 for=30s
  - pause: 500ms
  - do: property set cluster SameSubnetThreshold 3
    answer: any
  - expect: vm(web).executes_on in [node-2, node-3] and vm(web).boot == 2
    within: 25s
