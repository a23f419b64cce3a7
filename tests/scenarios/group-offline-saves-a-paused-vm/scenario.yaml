failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1}
steps:
  - do: vm pause web
  - expect: vm(web).state == Paused
    within: 5s
  - do: vm save web
    refused: any
  - do: group offline web
  - expect: vm(web).state == Saved and group(web).state == Offline
    within: 10s
