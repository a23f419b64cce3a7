failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1}
steps:
  - hold: count(node(*).state == Up) == 3 and vm(web).executes_on == node-1
    during:
      # The VM's lease lasts for 750 ms, which is less than the new heartbeat interval.
      - do: property set cluster SameSubnetDelay 2000
      - pause: 5500ms
      # The last heartbeats are older than the new detection time.
      - do: property set cluster SameSubnetDelay 250
      - pause: 3s
  - expect: vm(web).downtime == 0ms
  - fault: power-off node-2 for=5s
  - expect: node(node-2).state == Down
    within: 3s
