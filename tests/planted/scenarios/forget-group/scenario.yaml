failsim: 2
nodes: 3
leader: node-3
recovery: 10s
left-broken: [node-1]
plant: forget-group
steps:
  - do: group create shop --owner node-1
  - do: resource add site --group shop
  - do: group online shop
  - expect: group(shop).state == Online
    within: 5s
  - fault: kill node-1 for=1h
  - pause: 5s
