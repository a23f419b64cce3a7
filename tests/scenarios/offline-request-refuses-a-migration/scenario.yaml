failsim: 2
vms:
  web: {memory: 16MiB, owner: node-1, start: false}
steps:
  - do: property set vm/web BootTime 5000
  - do: vm start web
  - do: group offline web
  - do: migrate web --to node-2
    refused: 170
  - expect: group(web).state == Offline and vm(web).owner == node-1
    within: 20s
