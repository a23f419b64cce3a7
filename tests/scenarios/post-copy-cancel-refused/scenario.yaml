failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 32MiB, owner: node-1, dirty-rate: 16MiB/s, working-set: 24MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 8MiB/s --downtime-limit 50ms --on-no-convergence post-copy
  - when: migration(web).state == Move and vm(web).executes_on == node-2
    do: migrate cancel web
    refused: ERROR_INVALID_STATE
  - do: job request-state-change job(web) Terminate
  - expect: answer.return_value == 32775
  - do: job request-state-change job(web) Kill
  - expect: answer.return_value == 32775
  - do: vm turn-off web
    refused: any
  - do: vm save web
    refused: any
  - do: vm delete web
    refused: any
  - do: migrate web --to node-3
    refused: any
  - expect: migration(web).result == Success and vm(web).executes_on == node-2 and vm(web).boot == 1
    within: 20s
