# Three members of Redis, each with a Sentinel. A primary that is cut off or paused goes on taking writes, which are lost.
# With REPLICAS=1 and appendfsync always, one loss remains: after a blackout, a replica can still follow the old primary.
failsim-service: 1
services:
  r1: &member
    setup: |
      printf '%s\n' 'protected-mode no' 'appendonly yes' 'appendfsync everysec' 'repl-diskless-sync-delay 0' >redis.conf
      [ {address} = {address:r1} ] || echo 'replicaof {address:r1} 6379' >>redis.conf
      printf 'sentinel %s\n' 'monitor m {address:r1} 6379 2' 'down-after-milliseconds m 2000' 'failover-timeout m 3000' >sentinel.conf
    command: [bash, -c, 'redis-server ./redis.conf & redis-server ./sentinel.conf --sentinel & wait -n; exit 1']
    healthcheck: >
      redis-cli -h {address} -p 26379 sentinel ckquorum m | grep -q 'OK 3' &&
      redis-cli -h {address} info replication | grep -qE 'role:master|link_status:up'
  r2: *member
  r3: *member
workload: |
  REPLICAS=0 i=0
  while sleep 0.1; do
    primary=$(sh primary.sh {address:r1} {address:r2} {address:r3})
    while i=$((i+1)); printf 'set k%s 1\nwait %s 500\n' $i $REPLICAS | timeout 20 redis-cli -h "$primary" |
      xargs | grep -qx "OK [$REPLICAS-9]"; do echo k$i; sleep 0.02; done
  done
check: redis-cli -e -h "$(sh primary.sh {address:r1} {address:r2} {address:r3})" --scan
