failsim: 2
nodes: 3
steps:
  - do: group create shop --owner node-1
  - do: resource add site --group shop
  - do: property set resource/site FailingNodes node-1
  - do: property set resource/site RestartThreshold 2
  - do: group online shop
  - expect: resource(site).state == Failed
    within: 2s
  - expect: group(shop).owner != node-1 and group(shop).state == Online
    within: 10s
