failsim: 2
nodes: 4
settings: {DynamicQuorum: 1}
steps:
  - do: node stop node-1
  - do: node stop node-2
  - do: node stop node-3
  - hold: cluster.quorum
    for: 3s
  - do: node stop node-4
    refused: ERROR_INVALID_STATE
