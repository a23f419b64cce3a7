failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  db: {memory: 16MiB, owner: node-2, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: resource add site --group web
  - do: property set group/db ProviderNames web
  - do: vm save web
  - expect: task(last).result == Success and vm(web).state == Saved
    within: 10s
  - do: vm delete web
  - expect: not vm(web).exists and not resource(site).exists
  - expect: property(group/db/ProviderNames).value != web
