failsim: 2
nodes: 3
steps:
  - do: group create shop --owner node-1
  - do: resource add site --group shop
  - do: property set resource/site RestartAction 0
  - do: group online shop
  - expect: resource(site).state == Online
    within: 2s
  - do: resource fail site
  - hold: resource(site).state == Failed
    for: 3s
  - do: property set resource/site RestartAction 1
  - do: property set resource/site RestartThreshold 0
  - do: resource online site
  - expect: resource(site).state == Online
    within: 2s
  - do: resource fail site
  - hold: resource(site).state == Failed and group(shop).owner == node-1
    for: 3s
  - do: time advance 1h
  - expect: resource(site).state == Online and group(shop).owner == node-1
    within: 5s
