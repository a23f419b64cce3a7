# Small things that were done for a day, years ago: a VM tied to the node with its licence dongle, one
# locked for a backup, a switch that one node alone has, and a single network for everything.
# Try: --change "node/HV02 VirtualSwitches LAN;DMZ"
failsim-cluster: 1
name: LEGACY
witness: share
networks: [LAN]

settings:
  DynamicQuorum: 1

nodes:
  HV01: {memory: 192GiB, VirtualSwitches: [LAN, DMZ]}
  HV02: {memory: 192GiB, VirtualSwitches: [LAN]}
  HV03: {memory: 384GiB, VirtualSwitches: [LAN]}

vms:
  dc01: {owner: HV01, memory: 8GiB, VirtualSwitch: LAN}
  proxy: {owner: HV01, memory: 4GiB, VirtualSwitch: DMZ}
  licences: {owner: HV02, memory: 4GiB, VirtualSwitch: LAN, PossibleOwners: [HV02]}
  files: {owner: HV02, memory: 32GiB, VirtualSwitch: LAN}
  erp: {owner: HV03, memory: 96GiB, VirtualSwitch: LAN, LockedFromMoving: 1}
  old-erp: {owner: HV03, memory: 64GiB, state: off}
