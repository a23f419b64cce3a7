failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-3}
steps:
  - do: migrate web --to node-1 --bandwidth 1MiB/s
    label: move
  - do: migrate suspend web
  - do: node evict node-3
  - expect: task(move).result == Canceled and vm(web).executing and vm(web).owner != node-3
    within: 20s
