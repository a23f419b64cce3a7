failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1}
steps:
  - do: resource add probe --group web
  - do: property set resource/probe FailingNodes node-1
  - do: property set resource/probe RestartThreshold 1
  - do: group online web
  - expect: vm(web).owner != node-1 and resource(probe).state == Online
    within: 20s
  - hold: migration(web).state == NoMigration and vm(web).boot == 1
    for: 5s
