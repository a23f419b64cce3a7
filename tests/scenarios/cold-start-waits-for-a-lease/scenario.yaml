failsim: 2
virtual-only: true
profile: 2022
settings: {DefaultBootTime: 0, RebootTime: 0}
vms:
  web: {memory: 16MiB, modelled: true, owner: node-3}
steps:
  - do: group create db --owner node-3
  - do: resource add engine --group db
  - do: group online db
  - fault: power-off node-1,node-2 for=5s
  - fault: power-off node-3 for=10m
  - pause: 10s
  - hold: vm(web).state == Invalid and group(web).state == Offline
    during:
      - hold: group(db).state == Offline and resource(engine).state == Offline
        for: 110s
      - expect: group(db).state == Online
        within: 10s
      - pause: 135s
  - expect: vm(web).executing and vm(web).state == Running
    within: 10s
recovery: 200s
