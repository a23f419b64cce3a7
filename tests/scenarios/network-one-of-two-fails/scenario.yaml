failsim: 2
nodes: 3
leader: node-3
settings: {NetworkCount: 2}
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s}
steps:
  - do: migrate web --to node-2 --bandwidth 8MiB/s
  - when: migration(web).state == DataTransfer
    fault: link-cut all<->all network=1
  - expect: network(network-1).state == Down and migration(web).result == Success
    within: 15s
  - fault: isolate node-2 network=2
  - expect: node(node-2).state == Down and vm(web).executes_on in [node-1, node-3]
    within: 15s
  - heal: all
  - expect: network(network-1).state == Up and node(node-2).state == Up
    within: 15s
