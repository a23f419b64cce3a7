failsim: 2
nodes: 3
plant: count-stopping-vote
steps:
  - do: node kill node-3
  - do: node stop node-2
    answer: any
  - pause: 5s
