failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - expect: vm(web).counter >= 100
    within: 5s
  - do: vm turn-off web
  - expect: vm(web).state == TurnedOff
    within: 2s
  - do: vm delete web
  - expect: not vm(web).exists
    within: 1s
  - do: vm create web --memory 16MiB --owner node-2 --dirty-rate 1MiB/s --working-set 4MiB --start
  - expect: vm(web).state == Running and vm(web).executes_on == node-2 and vm(web).counter >= 100
    within: 5s
