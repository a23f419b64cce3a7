failsim: 2
nodes: 4
leader: node-1
settings: {SiteCount: 2, CrossSiteDelay: 250, CrossSiteThreshold: 4}
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s}
steps:
  - do: quorum set --witness share
  - do: property set cluster PreferredSite site-2
  - expect: cluster.leader in [node-2, node-4] and property(cluster/WitnessDynamicWeight).value == 1
    within: 15s
  - fault: link-cut site-1<->site-2
  - expect: vm(web).executes_on in [node-2, node-4] and not node(node-1).quorum
    within: 15s
