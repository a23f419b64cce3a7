failsim: 2
nodes: 3
vms:
  web: {memory: 64MiB, owner: node-1, dirty-rate: 1MiB/s}
steps:
  - do: migrate web --to node-2 --type shutdown
  - expect: vm(web).owner == node-2 and vm(web).state == Running and vm(web).executing and vm(web).boot == 2
    within: 10s
  - do: vm shutdown web
  - expect: vm(web).state == TurnedOff
    within: 10s
