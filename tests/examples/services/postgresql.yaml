# PostgreSQL with its defaults. Add `-c synchronous_commit=off` to lose writes. PostgreSQL refuses to run as root.
failsim-service: 1
services:
  db:
    setup: |
      ln -s "$(ls -d /usr/lib/postgresql/*/bin | tail -n 1)" bin
      bin/initdb --auth=trust --username=test --no-sync --wal-segsize=1 data
      echo 'create table written (number text)' | bin/postgres --single -F -D data postgres
    command: bin/postgres -D data -h {address} -k ''
    healthcheck: bin/pg_isready -h {address} -U test -d postgres
workload: >
  seq -f "insert into written values ('$FAILSIM_WORKLOAD_START-%.0f') returning number; select from pg_sleep(0.002);" 1000000 |
  psql -qtA -v ON_ERROR_STOP=1 -h {address:db} -U test postgres
check: psql -qtA -h {address:db} -U test -c 'select number from written' postgres
