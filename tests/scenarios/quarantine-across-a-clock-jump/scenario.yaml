failsim: 2
seed: 119366387692087
nodes: 1
settings: {DefaultBootTime: 0, RebootTime: 0, ReportDeadComputers: 1, Profile: 2019, QuarantineDuration: 10, SameSubnetDelay: 250, SameSubnetThreshold: 3}
recovery: 0s
virtual-only: true
steps:
  - at: 0s
    fault: kill node-1 evidence=silent for=5ms
  - at: 10s
    fault: power-off node-1 for=5ms
  - at: 14s
    fault: clock-jump node-1 by=70769ms for=5s
  - at: 16s
    fault: kill node-1 for=5ms
  - at: 22s
    fault: terminate node-1 for=5ms
  - pause: 20s
