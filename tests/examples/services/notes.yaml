# The small service of the demo, which needs only Perl. Add `sync` to its command to lose no write.
failsim-service: 1
services:
  db:
    setup: touch notes
    command: perl notes.pl serve
workload: perl notes.pl write {address:db}
check: perl notes.pl list {address:db}
