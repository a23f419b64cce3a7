failsim: 2
nodes: 3
steps:
  - do: group create mill --owner node-2
  - do: resource add wheel --group mill
  - do: property set resource/wheel RestartThreshold 0
  - do: property set resource/wheel FailingNodes node-1;node-2;node-3
  - do: group online mill
  - expect: task(last).complete
    within: 10s
  - hold: group(mill).owner == node-3 and group(mill).state == Failed
    for: 2s
  - do: property set resource/wheel FailingNodes node-2;node-3
  - do: time advance 61m
  - expect: group(mill).owner == node-1 and group(mill).state == Online
    within: 10s
