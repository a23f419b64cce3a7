failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1}
steps:
  - do: group offline web
  - expect: not vm(web).is_registered
    within: 10s
  - do: vm start web
    refused: ERROR_GROUP_NOT_FOUND
  - do: checkpoint create web
    refused: ERROR_GROUP_NOT_FOUND
  - do: group move web --to node-2
  - do: node kill node-2
  - expect: group(web).owner != node-2 and not vm(web).is_registered
    within: 30s
  - do: resource add agent --group web --depends-on 'Virtual Machine web'
  - do: group online web
  - expect: vm(web).is_registered and group(web).state == Online
    within: 10s
  # Everything that depends on the configuration resource goes offline with it.
  - do: resource offline 'Virtual Machine Configuration web'
  - expect: task(last).complete and task(last).result == Success
    within: 10s
  - expect: resource(agent).state == Offline and not vm(web).is_registered
  - do: resource online 'Virtual Machine web'
  - expect: group(web).state == Online
    within: 10s
  - do: vm turn-off web
  - expect: vm(web).state == TurnedOff and vm(web).is_registered
    within: 10s
