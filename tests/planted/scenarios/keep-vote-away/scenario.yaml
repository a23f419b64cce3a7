failsim: 2
nodes: 3
settings: {DynamicQuorum: 1}
plant: keep-vote-away
steps:
  - do: node kill node-3
  - pause: 3s
