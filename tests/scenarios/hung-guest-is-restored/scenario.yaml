failsim: 2
nodes: 3
virtual-only: true
vms:
  web: {memory: 1MiB, owner: node-2, CheckHeartbeat: 0}
steps:
  - do: guest hang web
  - at: 1s
    do: vm save web
  - at: 2s
    do: vm start web
  - at: 8s
    do: guest recover web
  - pause: 5s
  - expect: vm(web).downtime > 6900ms and vm(web).downtime < 7100ms
