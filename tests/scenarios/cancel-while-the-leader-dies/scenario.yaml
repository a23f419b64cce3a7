failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 4MiB/s
  - when: migration(web).state == DataTransfer
    fault: kill leader for=5s
  - do: migrate cancel web
    answer: any
  - expect: migration(web).result in [Cancelled, Success]
    within: 20s
  - expect: vm(web).executing and vm(web).boot == 1
    within: 5s
