#include "tools/analysis/sweep/driver/setup_programs.h"

#include <algorithm>

#include "node/journal/program_files.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/directory_cleanup.h"
#include "tools/backend/keeper_signals.h"

namespace failsim::cli::sweep {

SetupPrograms::Keepers SetupPrograms::keepers_of(const ClusterDirectory& directory) {
  Keepers keepers;
  for (const ProgramStatus& program : node::read_programs(directory.path())) {
    if (const auto keeper = keeper_in(directory.path() / node::kProgramsFolder / program.vm_id))
      keepers[program.vm_id] = *keeper;
  }
  return keepers;
}

bool SetupPrograms::stop_others(const ClusterDirectory& directory) const {
  Keepers others = keepers_of(directory);
  const auto is_kept = [&others](const auto& one) { return std::ranges::count(others, one) != 0; };
  const bool are_all_kept = std::ranges::all_of(keepers_, is_kept);
  if (are_all_kept)
    std::erase_if(others, [this](const auto& one) { return keepers_.contains(one.first); });
  for (const auto& [vm, keeper] : others) send_signal(keeper, SIGTERM);
  for (const auto& [vm, keeper] : others) wait_or_kill(keeper);
  return are_all_kept;
}

void SetupPrograms::wait_until_started(Client& client, std::int64_t since_ns) const {
  for (const ProgramStatus& known : node::read_programs(client.directory().path())) {
    const auto has_started = [&] {
      const auto program =
          node::read_program(client.directory().path() / node::kProgramsFolder / known.vm_id);
      return (program && !program->runs.empty() && program->runs.back().start_ns >= since_ns) ||
             plain(client.get("/v1/vms/" + percent_encoded(known.vm)).at("state")) != "Running";
    };
    if (keepers_.contains(known.vm_id) && !poll_until_true(client, client.limit(), has_started))
      fail(Code::kTimeout, "The program of --setup in VM '" + known.vm + "' did not start again.",
           "");
  }
}

}  // namespace failsim::cli::sweep
