failsim: 2
nodes: 3
steps:
  - do: node kill node-3
  - expect: event(1135, node-3).count == 1 and not event(1177).occurred
    within: 10s
  - do: node kill node-2
  - expect: event(1177, node-1).count == 1 and event(1135, node-2).occurred
    within: 10s
  - hold: event(1177).count == 1 and event(1146).count == 1 and event(1135).count == 2
    for: 2s
