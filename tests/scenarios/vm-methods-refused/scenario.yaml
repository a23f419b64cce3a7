failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: vm start web
    refused: VM_E_VM_RUNNING
  - do: vm resume web
    refused: VM_E_VM_RUNNING
  - do: vm delete web
    refused: VM_E_VM_RUNNING
  - do: vm pause web
  - expect: vm(web).state == Paused
    within: 2s
  - do: vm start web
    refused: VM_E_VM_PAUSED
  - do: vm save web
    refused: VM_E_VM_PAUSED
  - do: vm pause web
    refused: VM_E_VM_PAUSED
  - do: vm turn-off web
  - expect: vm(web).state == TurnedOff
    within: 2s
  - do: vm save web
    refused: VM_E_VM_NOT_RUNNING
  - do: vm pause web
    refused: VM_E_VM_NOT_RUNNING
  - do: vm resume web
    refused: VM_E_VM_NOT_RUNNING
  - do: vm reset web
    refused: VM_E_VM_NOT_RUNNING
  - do: vm turn-off web
    refused: VM_E_VM_NOT_RUNNING
  - do: vm start db
    refused: ERROR_GROUP_NOT_FOUND
  - expect: vm(web).state == TurnedOff
