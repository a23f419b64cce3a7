failsim: 2
nodes: 3
leader: node-3
left-broken: [node-1]
steps:
  - fault: isolate node-2 for=1s
  - fault: link-cut all->node-1
  - expect: node(node-2).state == Up and node(node-1).state == Down
    within: 10s
