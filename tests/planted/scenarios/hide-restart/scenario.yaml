failsim: 2
nodes: 3
plant: hide-restart
vms:
  web: {memory: 8MiB, modelled: true, owner: node-1}
steps:
  - do: migrate web --to node-2 --bandwidth 1MiB/s
  - when: migration(web).state == DataTransfer
    fault: guest-crash web
  - pause: 3s
