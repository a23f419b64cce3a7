# A campaign as a Kubernetes Indexed Job; README.md says how to use it.
#
# Three numbers belong together: completions, parallelism (as many at once as there is room for) and
# CAMPAIGN_SHARDS, which is completions again.
apiVersion: batch/v1
kind: Job
metadata:
  name: failsim-explore
spec:
  completionMode: Indexed
  completions: 16
  parallelism: 16
  backoffLimit: 16
  podFailurePolicy:
    rules:
      # A pod that was evicted is no failure of its part.
      - action: Ignore
        onPodConditions:
          - type: DisruptionTarget
            status: "True"
  template:
    metadata:
      labels:
        app: failsim-explore
    spec:
      restartPolicy: Never
      # The image's user, which must be able to write to the volume.
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        fsGroup: 1000
      containers:
        - name: shard
          image: failsim  # The default image of cmake/Containerfile, under its name in your registry.
          command: ["/usr/share/failsim/campaign/shard"]
          args: ["/campaign", "--seeds", "100000", "--jobs", "2"]
          env:
            - name: CAMPAIGN_SHARDS
              value: "16"
          resources:
            requests:
              cpu: "2"
              memory: 512Mi
          volumeMounts:
            - name: campaign
              mountPath: /campaign
      volumes:
        - name: campaign
          persistentVolumeClaim:
            claimName: failsim-campaign
