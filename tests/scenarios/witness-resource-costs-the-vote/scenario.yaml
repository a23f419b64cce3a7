failsim: 2
nodes: 2
leader: node-1
witness: disk
steps:
  - expect: property(cluster/WitnessDynamicWeight).value == 1
    within: 20s
  - do: resource offline "Cluster Disk 1"
  - expect: property(cluster/WitnessDynamicWeight).value == 0
    within: 20s
  - do: resource online "Cluster Disk 1"
  - expect: property(cluster/WitnessDynamicWeight).value == 1
    within: 20s
  - do: resource fail "Cluster Disk 1"
  - expect: resource("Cluster Disk 1").state == Online and property(cluster/WitnessDynamicWeight).value == 1
    within: 20s
  - do: resource add quorum --group "Cluster Group" --type "Physical Disk"
  - expect: property(cluster/WitnessDynamicWeight).value == 0
    within: 20s
  - do: property set resource/quorum RestartAction 0
  - do: resource online quorum
  - expect: property(cluster/WitnessDynamicWeight).value == 1
    within: 20s
  - do: resource fail quorum
  - expect: property(cluster/WitnessDynamicWeight).value == 0
    within: 20s
  - do: resource online quorum
  - expect: property(cluster/WitnessDynamicWeight).value == 1
    within: 20s
  - do: node kill node-2
  - expect: node(node-2).state == Down
    within: 20s
  - do: resource offline quorum
    refused: ERROR_INVALID_STATE
