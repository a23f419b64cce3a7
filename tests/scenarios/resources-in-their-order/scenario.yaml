failsim: 2
nodes: 3
steps:
  - do: group create shop --owner node-1
  - do: resource add disk --group shop
  - do: resource add site --group shop --depends-on disk
  - do: property set resource/disk OnlineTime 1000
  - do: property set resource/site OfflineTime 1000
  - do: resource online site
  - expect: resource(disk).state == OnlinePending and resource(site).state == Offline
    within: 1s
  - expect: group(shop).state == Online
    within: 5s
  - do: group move shop --to node-2
  - expect: resource(site).state == OfflinePending and resource(disk).state == Online
    within: 1s
  - expect: group(shop).owner == node-2 and group(shop).state == Online
    within: 10s
  - do: resource offline disk
  - expect: group(shop).state == Offline
    within: 5s
