failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: answer migrate error=21502 skip=2 count=1
  - do: migrate web --to node-2
  - expect: vm(web).owner == node-2 and migration(web).result == Success
    within: 20s
  - do: migrate web --to node-3
  - expect: vm(web).owner == node-3 and migration(web).result == Success
    within: 20s
  # On real processes, the request itself returns the error, too.
  - do: migrate web --to node-1
    answer: any
  - expect: vm(web).migration_state == 5 and vm(web).owner == node-3
    within: 20s
