failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: property set cluster Description acknowledged
  - fault: disk-flip node-2 part=log for=60s
    label: one
  - fault: disk-flip node-3 part=log for=60s
    label: other
  - expect: not cluster.quorum
    within: 10s
  - do: property set cluster Description unknown  # whether it is done later nobody knows
    refused: any
  - heal: one
  - expect: cluster.quorum
    within: 10s
  - expect: property(cluster/Description).value in [acknowledged, unknown]
    within: 10s
  - heal: other
  - expect: node(node-3).state == Up and vm(web).executing
    within: 20s
