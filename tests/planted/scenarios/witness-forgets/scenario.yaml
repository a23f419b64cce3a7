failsim: 2
nodes: 2
recovery: 0s
plant: witness-forgets
steps:
  - do: quorum set --witness share
  - expect: property(cluster/WitnessDynamicWeight).value == 1
    within: 15s
  - do: node kill node-2
  - expect: node(node-2).state == Down
    within: 15s
  - do: property set cluster Description newer
  - do: node kill node-1
  - do: node start node-2
  - pause: 5s
