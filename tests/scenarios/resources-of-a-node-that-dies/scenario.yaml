failsim: 2
nodes: 3
leader: node-3
steps:
  - do: group create shop --owner node-1
  - do: resource add site --group shop
  - do: property set group/shop PossibleOwners node-1;node-3
  - do: group online shop
  - expect: group(shop).state == Online
    within: 2s
  - do: group move shop --to node-2
    refused: ERROR_HOST_NODE_NOT_GROUP_OWNER
  - do: node kill node-1
  - expect: group(shop).owner == node-3 and group(shop).state == Online
    within: 10s
