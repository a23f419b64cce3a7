failsim: 2
nodes: 3
leader: node-1
virtual-only: true
vms:
  web: {memory: 1MiB, owner: node-2, HeartbeatTimeout: 1000, CheckApplicationHealth: 1}
steps:
  - do: guest fail-application web
  - at: 500ms
    fault: kill node-2 evidence=silent for=3s
  - expect: vm(web).state == TurnedOff or vm(web).state == TurningOff
    within: 10s
  - expect: vm(web).executes_on == node-1
    within: 10s
