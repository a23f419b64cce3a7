failsim-cluster: 1
nodes: {A: {memory: 10GiB}, B: {memory: 10GiB}}
networks: [Cluster, Client, Outer]
switches: {LAN: {network: Client}, DMZ: {network: [Outer]}}
volumes: [Data, Logs]
vms:
  sql:
    owner: A
    memory: 1GiB
    disks: ['C:\ClusterStorage\Data\a.vhdx', 'c:/clusterstorage/logs/b.avhdx']
    images: 'D:\iso\setup, new.iso'
    adapters: [lan, {switch: DMZ, protected: false}]
    ProcessorProfile: 3
    processor-compatibility: true
groups:
  shop: {owner: B, resources: {ip: {type: IP Address, Network: outer}}}
