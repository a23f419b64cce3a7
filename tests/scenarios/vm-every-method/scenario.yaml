failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: vm pause web
  - expect: task(last).result == Success and vm(web).state == Paused
    within: 10s
  - do: vm resume web
  - expect: task(last).result == Success and vm(web).state == Running
    within: 10s
  - do: vm reset web
  - expect: task(last).result == Success and vm(web).state == Running
    within: 10s
  - do: vm pause web
  - expect: task(last).result == Success and vm(web).state == Paused
    within: 10s
  - do: vm reset web
  - expect: task(last).result == Success and vm(web).state == Running
    within: 10s
  - do: vm save web
  - expect: task(last).result == Success and vm(web).state == Saved
    within: 10s
  - do: vm start web
  - expect: task(last).result == Success and vm(web).state == Running
    within: 10s
  - do: vm save web
  - expect: task(last).result == Success and vm(web).state == Saved
    within: 10s
  - do: vm discard-saved-state web
  - expect: task(last).result == Success and vm(web).state == TurnedOff
    within: 10s
  - do: vm discard-saved-state web
    refused: VM_E_VM_NO_SAVED_STATE
  - do: vm start web
  - expect: task(last).result == Success and vm(web).state == Running
    within: 10s
  - do: vm shutdown web
  - expect: task(last).result == Success and vm(web).state == TurnedOff
    within: 10s
  - do: vm start web
  - expect: task(last).result == Success and vm(web).state == Running
    within: 10s
  - do: vm force-shutdown web
  - expect: task(last).result == Success and vm(web).state == TurnedOff
    within: 10s
  - do: vm start web
  - expect: task(last).result == Success and vm(web).state == Running
    within: 10s
  - do: vm pause web
  - expect: task(last).result == Success and vm(web).state == Paused
    within: 10s
  - do: vm turn-off web
  - expect: task(last).result == Success and vm(web).state == TurnedOff
    within: 10s
  - do: vm start web
  - expect: task(last).result == Success and vm(web).state == Running
    within: 10s
  - do: vm turn-off web
  - expect: task(last).result == Success and vm(web).state == TurnedOff
    within: 10s
