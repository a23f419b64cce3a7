failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1}
steps:
  - do: resource add probe --group web --depends-on "Virtual Machine web"
  - do: resource online probe
  - expect: group(web).state == Online
    within: 5s
  - do: migrate web --to node-2
  - expect: migration(web).result == Success and vm(web).boot == 1
    within: 20s
  - expect: resource(probe).state == Online
    within: 5s
  - do: group offline web
  - expect: vm(web).state == Saved and group(web).state == Offline
    within: 10s
  - do: group online web
  - expect: vm(web).state == Running and group(web).state == Online
    within: 10s
