failsim: 2
nodes: 3
vms:
  "SQL Server (Büro)": {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate "SQL Server (Büro)" --to node-2
  - expect: task(last).result == Success and vm("SQL Server (Büro)").owner == node-2
    within: 20s
  - fault: guest-crash "SQL Server (Büro)"
  - expect: vm("SQL Server (Büro)").executing
    within: 20s
