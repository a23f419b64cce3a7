failsim: 2
nodes: 3
vms:
  web: {memory: 32MiB, owner: node-1, dirty-rate: 32MiB/s, working-set: 16MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 16MiB/s --on-no-convergence throttle
  - expect: migration(web).throttle >= 20
    within: 20s
  - expect: task(last).result == Success and vm(web).executes_on == node-2
    within: 30s
  - expect: not migration(web).forced and migration(web).digest == Match
    within: 5s
  - do: migrate web --to node-3
  - expect: task(last).result == Success and migration(web).throttle == 0
    within: 20s
