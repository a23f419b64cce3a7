# Three nodes in the main building and two in the other, "for a disaster". The small site cannot go on
# by itself: it has two votes of five, and a witness does not vote beside an odd number of nodes.
# Try: --change "node/HV03 NodeWeight 0"
failsim-cluster: 1
name: CAMPUS
witness: share
sites: [Main, Annex]
networks: [Management, Cluster]

settings:
  DynamicQuorum: 1
  PreferredSite: Main

nodes:
  HV01: {memory: 384GiB, site: Main}
  HV02: {memory: 384GiB, site: Main}
  HV03: {memory: 384GiB, site: Main}
  HV04: {memory: 384GiB, site: Annex}
  HV05: {memory: 384GiB, site: Annex}

vms:
  dc01: {owner: HV01, memory: 8GiB, AntiAffinityClassNames: [dc], Priority: 3000}
  dc02: {owner: HV04, memory: 8GiB, AntiAffinityClassNames: [dc], Priority: 3000}
  sql01: {owner: HV01, memory: 128GiB, Priority: 3000}
  erp: {owner: HV02, memory: 96GiB, ProviderNames: [sql01]}
  mail: {owner: HV02, memory: 64GiB}
  files: {owner: HV03, memory: 32GiB}
  intranet: {owner: HV03, memory: 16GiB}
  archive: {owner: HV05, memory: 32GiB, Priority: 1000}
