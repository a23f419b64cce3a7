failsim: 2
nodes: 3
leader: node-1
settings: {SiteCount: 2, CrossSiteDelay: 500, CrossSiteThreshold: 12}
vms:
  web: {memory: 16MiB, owner: node-2, dirty-rate: 1MiB/s}
steps:
  - fault: link-cut site-1<->site-2 for=2s
  - hold: node(node-2).state == Up and vm(web).executes_on == node-2
    for: 4s
