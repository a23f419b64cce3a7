failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: link-corrupt all<->all share=2% for=20s
  - do: migrate web --to node-2 --bandwidth 4MiB/s
    answer: any
  - pause: 20s
  - expect: vm(web).executing
    within: 10s
