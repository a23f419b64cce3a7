# Redis with its append-only file, which it syncs once a second. Add `--appendfsync always` to lose no write.
failsim-service: 1
services:
  db:
    setup: mkdir data
    command: redis-server --bind {address} --dir data --appendonly yes
    healthcheck: redis-cli -e -h {address} ping
workload: i=0; while :; do i=$((i+1)); redis-cli -e -h {address:db} set k$i 1 >/dev/null && echo k$i; done
check: redis-cli -e -h {address:db} --scan
max-unavailable: 30s
