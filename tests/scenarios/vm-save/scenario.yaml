failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: vm save web
  - expect: vm(web).state == Saved and task(last).result == Success
    within: 5s
  - hold: vm(web).state == Saved and not vm(web).executing
    for: 5s
  - do: vm turn-off web
    refused: VM_E_VM_NOT_RUNNING
