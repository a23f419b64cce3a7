failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB, start: false}
steps:
  - do: property set vm/web Undoable 1
  - do: vm start web
  - expect: task(last).result == Success and vm(web).state == Running
    within: 10s
  - do: property set vm/web Undoable 0
    refused: VM_E_VM_RUNNING
  - do: vm merge-undo-disks web
    refused: VM_E_VM_RUNNING
  - do: time advance 1h
  - do: vm save web
  - expect: task(last).result == Success and vm(web).state == Saved
    within: 10s
  - expect: property(web/UndoDiskSize).value != 0
  - do: property set volume/Volume1 Speed 100
  - do: vm merge-undo-disks web
  - hold: vm(web).state == MergingDrives
    for: 1s
  - do: task cancel 4
  - expect: task(last).result == Cancelled and vm(web).state == Saved
    within: 10s
  - do: property set volume/Volume1 Speed 0
  - do: vm merge-undo-disks web
  - expect: task(last).result == Success and vm(web).state == Saved
    within: 10s
  - expect: property(web/UndoDiskSize).value == 0
  - do: vm start web
  - expect: task(last).result == Success and vm(web).state == Running
    within: 10s
  - do: time advance 1m
  - do: vm turn-off web
  - expect: task(last).result == Success and vm(web).state == TurnedOff
    within: 10s
  - do: property set vm/web Undoable 0
    refused: ERROR_DIR_NOT_EMPTY
  - do: vm discard-undo-disks web
  - expect: property(web/UndoDiskSize).value == 0
  - do: property set vm/web UndoAction 2
  - do: vm start web
  - expect: task(last).result == Success and vm(web).state == Running
    within: 10s
  - do: time advance 1m
  - do: vm shutdown web
  - expect: task(last).result == Success and vm(web).state == TurnedOff
    within: 10s
  - expect: property(web/UndoDiskSize).value == 0
  - do: property set vm/web UndoAction 0
  - do: vm start web
  - expect: task(last).result == Success and vm(web).state == Running
    within: 10s
  - do: vm save web
    refused: ERROR_INVALID_STATE
