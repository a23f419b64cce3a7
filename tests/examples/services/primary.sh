#!/bin/sh
# primary.sh SENTINEL...: prints the address of the primary that most of the Sentinels name. sentinel.yaml uses it.
for sentinel in "$@"; do
  timeout 0.5 redis-cli -h "$sentinel" -p 26379 sentinel get-master-addr-by-name m | head -n 1 &
done | sort | uniq -c | sort -rn | awk 'NR == 1 { print $2 }'
