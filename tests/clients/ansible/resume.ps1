Resume-ClusterNode -Failback Immediate -ErrorAction Stop
