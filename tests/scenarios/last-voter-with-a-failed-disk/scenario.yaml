failsim: 2
nodes: 1
witness: share
virtual-only: true
vms:
  web: {memory: 16MiB, modelled: true}
steps:
  - do: property set cluster ResiliencyDefaultPeriod 10
  - fault: disk-fail node-1 error=ENOSPC for=1s
  - do: property set cluster Description full
    answer: any
  - expect: not node(node-1).quorum
    within: 1s
  - expect: node(node-1).quorum and vm(web).executing
    within: 30s
