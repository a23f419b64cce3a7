failsim: 2
nodes: 3
steps:
  - do: group create shop
  - do: resource add site --group shop
  - do: property set resource/site RestartAction 0
  - do: property set resource/site OnlineAnswer 2
  - do: group online shop
  - expect: resource(site).state == OnlinePending
    within: 2s
  - hold: resource(site).state == OnlinePending
    for: 3s
  - do: resource offline site
    refused: ERROR_INVALID_STATE
  - do: time advance 5m
  - expect: resource(site).state == Failed
    within: 5s
  - do: property set resource/site OnlineAnswer 0
  - do: property set resource/site OnlineTime 240000
  - do: resource online site
  - expect: resource(site).state == OnlinePending
    within: 5s
  - do: time advance 3m
  - expect: resource(site).state == Failed
    within: 5s
