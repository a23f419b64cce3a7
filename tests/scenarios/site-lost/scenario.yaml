failsim: 2
nodes: 4
settings: {SiteCount: 2, CrossSiteDelay: 250, CrossSiteThreshold: 4}
vms:
  web: {memory: 16MiB, owner: node-2, dirty-rate: 1MiB/s}
steps:
  - do: quorum set --witness disk
  - do: property set group/web PreferredSite site-2
  - do: property set group/web AutoFailbackType 1
  - expect: property(cluster/WitnessDynamicWeight).value == 1
    within: 15s
  - do: node kill node-2
  - expect: vm(web).executes_on == node-4
    within: 15s
  - do: node start node-2
  - expect: node(node-2).state == Up
    within: 15s
  - fault: kill site-2 evidence=silent
  - expect: vm(web).executes_on in [node-1, node-3]
    within: 15s
  - heal: all
  - expect: vm(web).executes_on in [node-2, node-4]
    within: 15s
