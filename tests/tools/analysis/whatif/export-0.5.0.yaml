failsim-cluster: 1
name: failsim
witness: none
networks: [network-1]

nodes:
  node-1: {memory: 4GiB}
  node-2: {memory: 4GiB}

vms:
  web: {owner: node-1, memory: 64MiB, modelled: false, Checkpoints: "{\"Current\":\"37b014f1-eb34-4219-8222-ad435d2e26e7\",\"All\":[{\"Id\":\"37b014f1-eb34-4219-8222-ad435d2e26e7\",\"Name\":\"web - 3\",\"Time\":1799182440894,\"Parent\":\"\",\"Switch\":\"\",\"MemoryStartup\":67108864,\"MaximumMemory\":0,\"Hardware\":\"{\\\"ProcessorCount\\\":2,\\\"Notes\\\":\\\"a \\\\\\\"b\\\\\\\" \\\\\\\\c\\\",\\\"EnableSecureBoot\\\":\\\"Off\\\"}\"}]}", Hardware: "{\"ProcessorCount\":4,\"Notes\":\"a \\\"b\\\" \\\\c\",\"EnableSecureBoot\":\"Off\",\"Adapters\":[{\"Slot\":0,\"Name\":\"Network Adapter\"},{\"Slot\":1,\"Name\":\"Backup\"}],\"Data\":[{\"Key\":\"k\",\"Value\":\"1\"}]}"}
