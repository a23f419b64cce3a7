failsim: 2
nodes: 3
recovery: 0s
plant: forget-restarts
steps:
  - do: group create shop
  - do: resource add site --group shop
  - do: property set resource/site RestartThreshold 1
  - do: property set resource/site OnlineAnswer 1
  - do: group online shop
  - pause: 5s
