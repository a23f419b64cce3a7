failsim: 2
nodes: 2
vms:
  web: {memory: 8MiB, owner: node-1, ShutdownTime: 2500, ShutdownTimeout: 2000}
steps:
  - do: migrate web --type shutdown
  - expect: task(last).result == Failure and vm(web).executing and vm(web).downtime < 1s
    within: 10s
