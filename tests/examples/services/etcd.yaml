# Three members of etcd with their defaults.
failsim-service: 1
services:
  e1: &member
    command: >
      etcd --name $FAILSIM_GUEST_NAME
      --initial-cluster e1=http://{address:e1}:2380,e2=http://{address:e2}:2380,e3=http://{address:e3}:2380
      --listen-peer-urls http://{address}:2380 --initial-advertise-peer-urls http://{address}:2380
      --listen-client-urls http://{address}:2379 --advertise-client-urls http://{address}:2379
    healthcheck: etcdctl --endpoints {address}:2379 --command-timeout 1s endpoint health
  e2: *member
  e3: *member
workload: |
  i=0
  while sleep 0.05; do
    i=$((i+1))
    etcdctl --endpoints {address:e1}:2379,{address:e2}:2379,{address:e3}:2379 --command-timeout 1s put k$i 1 >/dev/null && echo k$i
  done
check: etcdctl --endpoints {address:e1}:2379,{address:e2}:2379,{address:e3}:2379 get --prefix --keys-only k
