#!/bin/bash
# Each wait must take exactly its virtual time. program_time_test.cc runs this.
takes() {
  local began=$SECONDS milliseconds
  milliseconds=$(date +%s%3N)
  "${@:2}"
  milliseconds=$(($(date +%s%3N) - milliseconds))
  ((SECONDS - began == $1 && milliseconds == $1 * 1000)) && return
  echo "${*:2} took $milliseconds ms, and SECONDS grew by $((SECONDS - began))."
  exit 1
}

sleep_in_parallel() {
  sleep 30 &
  sleep 20 &
  sleep 10
  wait
}

kill_a_sleeper() {
  sleep 1000 &
  sleep 3
  kill $!
  wait
}

wait_for_a_lock() {
  (flock 9 && sleep 4) 9>lock &
  sleep 1
  flock -w 1 lock sleep 1000
  wait
}

compute() { seq 200000 | sort >/dev/null; }

takes 70 sleep 70
takes 30 sleep_in_parallel
takes 3 kill_a_sleeper
takes 4 wait_for_a_lock
takes 0 compute
takes 20 timeout 20 sleep infinity
takes 5 timeout 1000 sleep 5
takes 7 timeout -k 2 5 sh -c 'trap "" TERM; sleep 1000'
takes 15 read -rt 15 < <(sleep 1000)
takes 4 read -rt 15 < <(sleep 4 && echo line)

for ((end = SECONDS + 30; SECONDS < end;)); do :; done
sleep 20 &
while kill -0 $! 2>/dev/null; do :; done
end=$(($(date +%s) + 2))
until (($(date +%s) >= end)); do :; done
echo 'All waits are right.'
