failsim: 2
nodes: 5
settings: {DynamicQuorum: 1}
recovery: 0s
plant: change-votes-together
steps:
  - pause: 2s
  - fault: isolate leader for=10s
  - pause: 5s
