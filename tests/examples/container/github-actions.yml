# Runs a WinRM client against a cluster. Save this file in .github/workflows/, and put compose.yaml and
# migrate_over_winrm.py at the top of your repository. Build the image as docs/how-to/services.md shows,
# and push it once to the name in FAILSIM_IMAGE.
name: Test against a failover cluster

on: [push, pull_request]

permissions:
  contents: read
  packages: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    env:
      FAILSIM_IMAGE: ghcr.io/your-organization/failsim:winrm
    steps:
      - uses: actions/checkout@v4

      - name: Prepare the runner
        env:
          TOKEN: ${{ github.token }}
        run: |
          # The sandbox for PowerShell and `failsim guest run` need user namespaces, which Ubuntu restricts.
          sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
          sudo apt-get update
          sudo apt-get install --yes python3-winrm
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"

      - name: Start the cluster
        run: |
          docker compose up --detach --wait
          docker compose cp cluster:/home/failsim/cluster/winrm.json .
          docker compose cp cluster:/home/failsim/cluster/certificate.pem .

      - name: Run the tests
        run: |
          docker compose exec -T cluster failsim vm create web --owner node-1 --start
          /usr/bin/python3 migrate_over_winrm.py

      - name: Show the cluster's events
        if: failure()
        run: docker compose exec -T cluster failsim events

      - name: Stop the cluster
        if: always()
        run: docker compose down --volumes
