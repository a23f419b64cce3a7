failsim: 2
nodes: 3
leader: node-3
steps:
  - do: group create shop --owner node-1
  - do: resource add disk --group shop
  - do: resource add site --depends-on disk --group shop
  - do: property set group/shop PossibleOwners node-1
  - do: group online shop
  - expect: group(shop).state == Online
    within: 2s
  - do: node kill node-1
  - expect: group(shop).state == Offline
    within: 10s
  - do: node start node-1
  - expect: group(shop).state == Online
    within: 10s
