failsim: 2
nodes: 70
virtual-only: true
steps:
  - fault: link-cut node-72->leader class=heartbeat
  - fault: link-cut node-72->node-71 class=heartbeat
  - hold: node(node-72).state == Up
    for: 3s
  - fault: link-cut node-72->node-1 class=heartbeat
  - expect: node(node-72).state == Down
    within: 2s
  - heal: all
  - expect: node(node-72).state == Up
    within: 2s
  - do: node add node-73
    refused: ERROR_NO_SYSTEM_RESOURCES
  - do: property set cluster ClusSvcRegroupPruningTimeout 5
    refused: any
