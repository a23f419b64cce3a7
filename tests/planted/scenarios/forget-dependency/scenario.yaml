failsim: 2
nodes: 3
recovery: 0s
plant: forget-dependency
steps:
  - do: group create shop
  - do: resource add disk --group shop
  - do: resource add site --group shop --depends-on disk
  - do: property set resource/disk OnlineTime 1000
  - do: group online shop
  - pause: 3s
