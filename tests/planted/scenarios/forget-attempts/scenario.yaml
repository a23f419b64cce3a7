failsim: 2
seed: 230328072403162
nodes: 2
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
virtual-only: true
plant: forget-attempts
steps:
  - at: 5s
    do: group create mill
    answer: any
  - at: 5s
    do: resource add wheel --group mill
    answer: any
  - at: 5s
    do: property set resource/wheel FailingNodes node-1;node-2
    answer: any
  - at: 5s
    do: resource online wheel
    answer: any
