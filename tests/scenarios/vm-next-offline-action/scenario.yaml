failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: vm control web SET_NEXT_OFFLINE_ACTION --action Shutdown
  - expect: answer.return_value == 0
  - do: group offline web
  - expect: task(last).result == Success and vm(web).state == TurnedOff
    within: 10s
  - do: group online web
  - expect: task(last).result == Success and vm(web).state == Running
    within: 10s
  - do: group offline web
  - expect: task(last).result == Success and vm(web).state == Saved
    within: 10s
