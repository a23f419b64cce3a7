// Puts the services of a file into the VMs of a running cluster, for `up --service` and the sweep.
//
// It uses the command line, as a user would. Every method throws a Failure, or Interrupted once a
// stop has been requested.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <optional>
#include <stop_token>
#include <string>
#include <vector>

#include "node/model/program_status.h"
#include "tools/analysis/sweep/program/program.h"
#include "tools/analysis/sweep/service/service_file.h"
#include "tools/guest/program_folder.h"

namespace failsim::cli::sweep {

inline constexpr std::chrono::seconds kServiceLimit{30};
// A Windows profile takes minutes to restart a VM or a node.
inline constexpr std::chrono::minutes kClusterLimit{15};

// A VM can then move or fail over without joining another.
std::size_t nodes_for(const ServiceFile& file);
// Refuses a list of words whose program is missing.
void check_programs(const ServiceFile& file);
// A shell exits with these codes for a program that it cannot run or find.
inline bool is_missing_program(std::optional<int> exit) {
  return exit == 126 || exit == 127;
}
// Returns a command that runs `command` in the folder. With `output`, its standard output goes
// there.
Command in_folder(const fs::path& folder, const Command& command, const fs::path& output = {});

class Deployment {
 public:
  // Creates the VMs that the cluster lacks, and gives each one that has no folder in `folders` a
  // copy of the file's folder, with its set-up. The references outlive this object.
  Deployment(const ServiceFile& file, Client& client, fs::path folders, Environment environment);

  void set_stop(std::stop_token stop) { stop_ = std::move(stop); }
  // `own` is the VM for "{address}", and may be empty if there is only one.
  Command with_addresses_of_vms(const Command& command, const std::string& own = "") const;
  const std::map<std::string, std::string>& addresses() const { return addresses_; }

  void start(const Service& service, std::optional<std::uint64_t> disk_seed = {}) const;
  bool has_program(const std::string& vm) const {
    return folders_of_programs_.at(vm).keeper().has_value();
  }
  // Leaves the files in any state.
  void kill_all() const;
  ProgramStatus status_of(const std::string& vm) const;
  std::string log_of(const std::string& vm) const { return folders_of_programs_.at(vm).log(); }

  // A service is not ready, and `clause` says so.
  struct Obstacle {
    std::string vm;
    std::string clause;
  };
  // Returns a service that has exited for good, or keeps failing.
  std::optional<Obstacle> lasting_failure() const;
  // The limit counts from when all programs run. A lasting failure ends the wait.
  std::optional<Obstacle> wait_until_ready(std::chrono::milliseconds limit) const;

  // Returns false if the condition did not become true in time.
  bool wait_until(std::chrono::milliseconds limit, const std::function<bool()>& holds) const;
  void sleep(std::chrono::milliseconds time) const {
    wait_until(time, [] { return false; });
  }
  ProgramEnd run(const Command& command, std::chrono::milliseconds limit) const;
  // Runs a command of failsim on the cluster.
  ProgramEnd try_failsim(const Command& words, const fs::path& folder = "/") const;
  void failsim(const Command& words, const fs::path& folder = "/") const;

 private:
  void create_vms();
  void set_up(const Service& service) const;

  const ServiceFile& file_;
  Client& client_;
  const fs::path folders_;
  const Environment environment_;
  std::stop_token stop_;
  std::map<std::string, guest::ProgramFolder> folders_of_programs_;
  std::map<std::string, std::string> addresses_;
};

}  // namespace failsim::cli::sweep
