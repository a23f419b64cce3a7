failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: vm save web
  - expect: task(last).result == Success and vm(web).state == Saved
    within: 10s
  - do: property set vm/web ProcessorProfile 2
  - do: vm start web
  - expect: task(last).result == IncompatibleSavedStateError and vm(web).state == Saved
    within: 10s
  - do: property set vm/web ProcessorProfile 1
  - do: vm start web
  - expect: task(last).result == Success and vm(web).state == Running
    within: 10s
  - do: vm save web
  - expect: task(last).result == Success and vm(web).state == Saved
    within: 10s
  - do: property set vm/web ConfigurationVersion 10
  - do: vm start web
  - expect: task(last).result == IncompatibleSavedStateError and vm(web).state == Saved
    within: 10s
  - do: vm discard-saved-state web
  - do: vm start web
  - expect: task(last).result == Success and vm(web).state == Running
    within: 10s
  - expect: vm(web).boot == 2
