failsim: 2
nodes: 3
vms:
  dc: {memory: 16MiB, dirty-rate: 1MiB/s, working-set: 4MiB, owner: node-1, start: false}
  app: {memory: 16MiB, dirty-rate: 1MiB/s, working-set: 4MiB, owner: node-2, start: false}
steps:
  - do: property set group/app ProviderNames dc
  - do: property set group/dc GroupStartDelay 1500
  - fault: guest-fail node-2 step=start
  - do: group online app
  - expect: vm(dc).state == Running and vm(app).state == TurnedOff
    within: 10s
  - expect: task(last).result == Success and vm(app).executes_on == node-2
    within: 10s
