# The fault sweep: runs a user's command once for each of its requests and each fault.
add_library(sweep STATIC
  faults/active_fault.cc
  faults/capacity_faults.cc
  faults/cases.cc
  faults/interceptor.cc
  faults/kinds.cc
  faults/node_faults.cc
  faults/opportunity.cc
  faults/recorder.cc
  faults/request.cc
  faults/request_faults.cc
  faults/run_faults.cc
  faults/work_faults.cc
  judge/baseline.cc
  judge/differences.cc
  judge/disruptions.cc
  judge/end_checks.cc
  judge/end_state.cc
  judge/judgement.cc
  judge/milestones.cc
  judge/output_pattern.cc
  judge/run_history.cc
  judge/topic.cc
  judge/user_checks.cc
  program/answers.cc
  program/clock_library.cc
  program/command_program.cc
  program/host_protection.cc
  program/process_status.cc
  program/process_tree.cc
  program/program.cc
  program/prompt_pipe.cc
  program/script_program.cc
  program/script_worker.cc
  program/supervision.cc
  report/chart.cc
  report/html.cc
  report/lanes.cc
  report/matrix_page.cc
  report/merge.cc
  report/progress.cc
  report/report.cc
  report/result.cc
  report/run_log.cc
  report/run_page.cc
  report/source_lines.cc
  report/text.cc
  report/wording.cc
  run_clock.cc
  driver/environment.cc
  driver/interruption.cc
  driver/invariant_probe.cc
  driver/invariants.cc
  driver/time_limit.cc
  driver/timed_faults.cc
  driver/trials.cc
  driver/user_checks.cc
  driver/workspace.cc
  replay/fingerprint.cc
  replay/recorded_sweep.cc
  replay/replay_line.cc
  replay/request_log.cc
  run_account.cc
  runner.cc
  single_run.cc
  sweep.cc)
target_link_libraries(sweep PUBLIC watch report)

add_subdirectory(report)
target_link_libraries(sweep PRIVATE sweep_style)

add_subdirectory(program/preload)
add_dependencies(sweep failsim-clock)
