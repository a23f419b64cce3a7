failsim: 2
vms:
  web: {memory: 16MiB, owner: node-1, start: false}
steps:
  - do: resource add share --group web
  - do: resource online share
  - do: property set group/web PossibleOwners node-1
  - expect: group(web).state == PartialOnline
    within: 5s
  - do: node pause node-1 --drain
  - expect: property(node/node-1/NodeDrainStatus).value == 3
    within: 5s
