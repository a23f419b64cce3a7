failsim-cluster: 1
name: all
profile: fast
witness: cloud
sites: [East, "West: #2"]
networks: [LAN, "1"]
first-volume: First

settings:
  DynamicQuorum: 1
  LowerQuorumPriorityNodeId: HV02
  MigrationNetworkOrder: ["1", LAN]
  PreferredSite: East

nodes:
  HV01: {memory: 64GiB, site: East, VirtualSwitches: [LAN]}
  "Knoten ä": {memory: 32GiB, site: "West: #2", state: paused}
  HV02: {memory: 96GiB, site: East, Description: "a \"b\"\nc\u009b\u007f", VirtualSwitches: [LAN]}
  HV03: {memory: 64GiB, site: East, NodeWeight: 0}

network-settings:
  "1": {Metric: 900, Role: 1}

volumes:
  First: {Speed: 500}
  Archive: {state: offline}
  Fast: {UnreachableFrom: [HV03]}

disks:
  "C:\\ClusterStorage\\Fast\\z.vhdx": {size: 1GiB, type: fixed, settings: "BlockSize=1048576"}
  "C:\\ClusterStorage\\Fast\\a.vhdx": {parent: "C:\\ClusterStorage\\Fast\\z.vhdx"}

vms:
  db:
    owner: HV01
    memory: 16GiB
    Priority: 3000
    resources:
      Virtual Machine db: {RestartThreshold: 1}
      watch: {depends-on: [Virtual Machine db]}
  "no": {owner: HV03, memory: 2GiB, clustered: false, state: off, Hardware: {ProcessorCount: 4}}
  old: {owner: HV02, memory: 90GiB, state: saved}
  small: {owner: HV03, memory: 64MiB, grown-to: 80MiB, dirty-rate: 1MiB/s, modelled: false, state: paused}
  web: {owner: HV02, memory: 8GiB, volume: Fast, PossibleOwners: [HV01, HV02], ProviderNames: [db], VirtualSwitch: LAN}

groups:
  shop:
    owner: "Knoten ä"
    PreferredSite: "West: #2"
    resources:
      disk: {OnlineTime: 2000}
      either: {dependencies: "([disk] or [store])", PossibleOwners: [HV01, "Knoten ä"]}
      spare: {state: offline}
      store: {depends-on: [disk], FailingNodes: [HV03]}

switch-settings:
  "HV02/LAN": {Notes: uplink}

configuration:
  "affinity_rule/apart": {Groups: [db, web], RuleType: 4}
  "group_set/back": {Groups: [db]}
  "group_set/front": {Groups: [shop], Providers: [back]}
