failsim: 2
nodes: [HV01, HV02, HV03]
sites: [East, West]
networks: [Management, Storage]
leader: HV01
# Each election on the way to that leader waits for twice the longest detection time.
settings: {CrossSiteDelay: 250, CrossSiteThreshold: 6}
node-memory: 64MiB
vms:
  web: {memory: 16MiB, dirty-rate: 1MiB/s, working-set: 4MiB, owner: hv03, PreferredOwners: [HV03, node-1]}
steps:
  - do: node kill HV03
  - expect: vm(web).owner == HV01 and vm(web).state == Running
    within: 30s
  - do: node evict HV03
  - expect: not node(HV03).exists and property(group/web/PreferredOwners).value == HV01
    within: 10s
  - do: node add HV03 --memory 256MiB --site West
  - expect: node(HV03).state == Up and node(HV03).site == West and node(HV03).running
    within: 30s
  - do: vm create big --memory 128MiB --modelled --start
  - expect: vm(big).owner == HV03 and vm(big).state == Running
    within: 10s
  - do: node add hv03
    refused: ERROR_CLUSTER_NODE_EXISTS
  - fault: link-delay West->HV01 min=2ms for=1s
  - do: migrate web --to HV03
  - expect: event(migrated, web).occurred and vm(web).owner == HV03
    within: 30s
