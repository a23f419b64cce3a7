failsim: 2
nodes: 70
virtual-only: true
writers: 1
vms:
  web: {memory: 64MiB, modelled: true, owner: node-1}
  db: {memory: 64MiB, modelled: true, owner: node-30}
  mail: {memory: 64MiB, modelled: true, owner: node-60}
  shop: {memory: 64MiB, modelled: true, owner: node-72}
steps:
  - fault: link-cut minority<->majority
  - pause: 8s
  - expect: count(node(*).quorum) > 0 and vm(web).executing and vm(db).executing and vm(mail).executing and vm(shop).executing
  - heal: all
