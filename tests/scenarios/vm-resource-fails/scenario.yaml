failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1}
steps:
  - do: property set "resource/Virtual Machine web" RestartThreshold 1
  - do: resource fail "Virtual Machine web"
  - expect: vm(web).state == Running and vm(web).owner == node-1 and vm(web).boot == 2
    within: 10s
  - do: resource fail "virtual machine WEB"
  - expect: vm(web).executes_on != node-1 and vm(web).boot == 3
    within: 10s
  - expect: vm(web).state == Running
    within: 5s
  - do: property set "resource/Virtual Machine web" RestartAction 0
  - do: resource fail "Virtual Machine web"
  - expect: group(web).state == Failed
    within: 10s
  - hold: not vm(web).executing
    for: 3s
  - do: vm start web
  - expect: vm(web).state == Running and group(web).state == Online
    within: 10s
