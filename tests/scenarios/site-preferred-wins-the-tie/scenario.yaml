failsim: 2
nodes: 4
settings: {SiteCount: 2, CrossSiteDelay: 250, CrossSiteThreshold: 4, DynamicQuorum: 1}
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s}
steps:
  - do: property set cluster PreferredSite site-3
    refused: ERROR_INVALID_DATA
  - do: property set cluster SiteCount 3
    refused: ERROR_RESOURCE_PROPERTY_UNCHANGEABLE
  - do: property set cluster PreferredSite site-2
  - expect: property(node/node-3/DynamicWeight).value == 0
    within: 15s
  - fault: link-cut site-1<->site-2
  - expect: vm(web).executes_on in [node-2, node-4]
    within: 15s
