failsim: 2
nodes: 3
virtual-only: true
vms:
  web: {memory: 1MiB, owner: node-1, LockedFromMoving: 1}
steps:
  - do: property set "resource/Virtual Machine web" RestartAction 0
  - do: resource add wheel --group web
  - do: property set resource/wheel FailingNodes node-1
  - do: property set resource/wheel RestartThreshold 1
  - at: 2s
    do: resource online wheel
    label: online
  - at: 2100ms
    fault: guest-crash web
  - expect: task(online).result == UnexpectedError
    within: 5s
