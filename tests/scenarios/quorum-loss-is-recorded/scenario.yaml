failsim: 2
nodes: 3
steps:
  - fault: link-cut all<->all for=4s
  - expect: event(quorum-lost).count == 1 and event(quorum-regained).count == 1
    within: 20s
