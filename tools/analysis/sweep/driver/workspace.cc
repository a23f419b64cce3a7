#include "tools/analysis/sweep/driver/workspace.h"

#include <cstdlib>
#include <iostream>

#include <unistd.h>

#include "cluster/base/unicode.h"
#include "node/api/interception.h"
#include "tools/analysis/sweep/program/host_protection.h"
#include "tools/analysis/sweep/program/mocks.h"
#include "tools/analysis/sweep/program/program.h"
#include "tools/analysis/sweep/program/script_program.h"
#include "tools/analysis/sweep/service/deployment.h"
#include "tools/backend/birth.h"
#include "tools/backend/directory_cleanup.h"
#include "tools/backend/owned_files.h"
#include "tools/backend/script_programs.h"
#include "tools/backend/tie.h"

namespace failsim::cli::sweep {
namespace {

// Checks what would otherwise fail only after all the runs.
void check_places(const Options& options) {
  fs::path existing = fs::absolute(options.runs);
  std::error_code absent;
  while (!fs::exists(existing, absent)) existing = existing.parent_path();
  if (!fs::is_directory(existing) || ::access(existing.c_str(), W_OK) != 0) {
    fail_usage("The report cannot be written in " + existing.string() + ".",
               "Choose a writable directory with --report.");
  }
  const fs::path runs = fs::weakly_canonical(fs::absolute(options.runs));
  if (options.directory &&
      *runs.lexically_relative(fs::weakly_canonical(options.directory->path())).begin() != "..") {
    fail_usage("The report cannot be inside --dir, which is removed after the sweep.",
               "Choose another --report.");
  }
  if (options.directory && fs::exists(fs::symlink_status(options.directory->path(), absent))) {
    fail(Code::kAlreadyExists,
         "A sweep creates its own cluster and removes it afterwards, but " +
             options.directory->path().string() + " exists.",
         "Leave out --dir, or name a new directory.");
  }
}

// The directory stays if the swept command has put files of its own there.
void remove_chosen_directory(const ClusterDirectory& directory) {
  remove_content(directory);
  remove_file(creation_marker(directory));
  remove_created_directories(directory, {.owner = {}, .watchdog = {}, .created_directories = 1});
}

fs::path guarded_scratch_folder(const Options& options) {
  std::string folder = (fs::absolute(fs::temp_directory_path()) / "failsim-sweep-XXXXXX").string();
  if (::mkdtemp(folder.data()) == nullptr)
    fail_errno("Creating " + folder + " failed", "Set TMPDIR to a writable directory.");
  continue_under_guard([&] {
    const char* const complaint = "failsim: The sweep's clusters could not be removed: ";
    try {
      remove_tree(folder);
      if (options.directory) remove_chosen_directory(*options.directory);
    } catch (const Failure& failure) {
      std::cerr << complaint << failure.error.message << '\n';
    } catch (const fs::filesystem_error& error) {
      std::cerr << complaint << error.what() << '\n';
    }
  });
  return folder;
}

}  // namespace

void check_before_start(const Options& options) {
  put_script_programs_on_path();
  check_places(options);
  if (options.script) return check_script(options);
  if (options.service) return check_programs(*options.service);
  check_program(options.command.front());
}

std::list<Runner> start_runners(const Options& options, std::int64_t start_time_ns,
                                const std::function<void()>& before_setup) {
  set_user_agent(node::kSweepUserAgent);
  const fs::path scratch = guarded_scratch_folder(options);
  // Unlike the progress, these warnings are also printed with --output json.
  for (const std::string& warning : protect_host(options, scratch / "bin"))
    std::cerr << as_lines(warning) << '\n';
  prepare_powershells(options, scratch);

  // A launch forks, so all launches precede the runners, which may start threads.
  std::list<std::pair<ClusterDirectory, fs::path>> clusters;
  for (std::size_t job = 1; job <= options.jobs; ++job) {
    // Each cluster has a state directory of its own. The program then finds no other cluster, and
    // the user's commands in other terminals do not find this one.
    const fs::path folder = scratch / std::to_string(job);
    make_directories(folder);
    ::setenv("XDG_STATE_HOME", folder.c_str(), 1);
    clusters.emplace_back(options.directory.value_or(ClusterDirectory(folder / "cluster")), folder);
    options.launch(clusters.back().first, start_time_ns);
  }
  if (before_setup) before_setup();
  std::list<Runner> runners;
  for (const auto& [directory, folder] : clusters) runners.emplace_back(options, directory, folder);
  return runners;
}

}  // namespace failsim::cli::sweep
