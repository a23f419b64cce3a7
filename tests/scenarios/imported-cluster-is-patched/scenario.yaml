failsim: 2
import: cluster.yaml
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 12}
writers: 1
steps:
  - expect: vm(web).executes_on == HV01 and vm(db).executes_on == HV02
  - do: node drain HV01
  - do: wait 'node(HV01).status has DrainCompleted and vm(web).owner != HV01'
  - do: fault inject kill HV01 --for 1m
  - do: wait 'node(HV01).state == Down' --timeout 10s
  - do: fault clear
  - do: wait 'node(HV01).state == Paused'
  - do: node resume HV01
  - do: cluster stop
  - expect: count(node(*).running) == 0
  - do: time run 500ms
  - do: cluster start
  - do: wait 'count(vm(*).executing) == 2'
