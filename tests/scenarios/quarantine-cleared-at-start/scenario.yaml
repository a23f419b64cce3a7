failsim: 2
settings: {QuarantineThreshold: 1}
steps:
  - do: node kill node-3
  - expect: node(node-3).state == Quarantined
    within: 5s
  - do: node start node-3
    refused: 5036
  - do: node start node-3 --clear-quarantine
  - expect: node(node-3).state == Up and not node(node-3).status has Quarantined
