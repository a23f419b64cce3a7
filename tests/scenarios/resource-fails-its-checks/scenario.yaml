failsim: 2
nodes: 3
steps:
  - do: group create shop
  - do: resource add site --group shop
  - do: property set resource/site RestartAction 0
  - do: group online shop
  - expect: resource(site).state == Online
    within: 2s
  - do: property set resource/site LooksAliveAnswer 1
  - hold: resource(site).state == Online
    for: 6s
  - do: property set resource/site IsAliveAnswer 1
  - expect: resource(site).state == Failed
    within: 6s
