# Alert rules for Prometheus; see docs/how-to/monitoring.md. Every node reports on the whole cluster, hence "max by".
groups:
  - name: failover-cluster
    rules:
      - alert: ClusterServiceStopped
        expr: windows_service_state{name="ClusSvc", state="running"} == 0
        for: 15s
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} has no quorum."}
      - alert: ClusterNodeDown
        expr: max by (job, name) (windows_mscluster_node_state == 1)
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.name }} is Down."}
      - alert: ClusterGroupFailed
        expr: max by (job, name) (windows_mscluster_resourcegroup_state == 2)
        for: 30s
        labels: {severity: critical}
        annotations: {summary: "Group {{ $labels.name }} has failed."}
      - alert: ClusterNetworkNotUp
        expr: max by (job, name) (windows_mscluster_network_state != 3)
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.name }} is Down or Partitioned."}
      - alert: ClusterDrainFailed
        expr: max by (job, name) (windows_mscluster_node_node_drain_status == 3)
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.name }} could not be drained."}
  - name: failsim
    rules:
      # The alert keeps the severity of the problem. The list of a node without quorum may be out of date.
      - alert: ClusterProblem
        expr: >-
          max by (job, kind, name, reason, severity)
          (failsim_problem{severity!="info"} and on (job, instance) failsim_quorum == 1)
        for: 30s
        annotations: {summary: "{{ $labels.name }} has the problem {{ $labels.reason }}. See 'failsim status'."}
      - alert: ClusterHasNoVoteToSpare
        expr: max by (job) (failsim_quorum_votes_present - failsim_quorum_votes_needed) == 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "The cluster loses quorum if one more voter fails."}
      - alert: MigrationDoesNotConverge
        expr: max by (job, vm) (failsim_migration_not_converging * failsim_migration_under_way) == 1
        for: 30s
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.vm }} dirties memory faster than the live migration can copy it."}
