// The command `demo`, which checks each step as it shows it. Nothing runs afterwards, unless --keep
// is given.
#include <algorithm>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <iostream>
#include <sstream>
#include <thread>

#include <unistd.h>

#include "cluster/base/units.h"
#include "cluster/migration/migration_state.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/client/tasks.h"
#include "tools/backend/launcher.h"
#include "tools/backend/operations/fault_injector.h"
#include "tools/backend/operations/supervised_cluster.h"
#include "tools/backend/tie.h"
#include "tools/cli/migration_account.h"
#include "tools/cli/stored_vm.h"
#include "tools/cli/verb.h"
#include "tools/control/computers.h"
#include "tools/control/members.h"
#include "tools/scenario/processes/wait_command.h"

namespace failsim::cli {
namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

constexpr std::uint64_t kVmRunning = 5;  // VMVMState
constexpr milliseconds kPause{20};

// A temporary directory, or under --keep one that the other commands find by the name "demo".
fs::path choose_directory(bool keep) {
  if (keep) {
    for (int number = 1;; ++number) {
      const fs::path path =
          default_directory(number == 1 ? "demo" : "demo-" + std::to_string(number));
      if (!fs::exists(path)) return path;
    }
  }
  return fs::absolute(fs::temp_directory_path()) / ("failsim-demo-" + random_hex(8));
}

class Demo {
 public:
  Demo(Context& context, bool keep)
      : context_(context),
        keep_(keep),
        directory_(choose_directory(keep)),
        progress_(!context.json(), true) {}

  int run();

 private:
  // One line of the table in the end.
  struct Step {
    std::string what;
    std::string outcome;
    std::uint64_t milliseconds = 0;
  };

  template <typename Body>
  void step(const std::string& what, Body body);
  void tell_story();
  std::string bring_up();
  std::string create_vms();
  std::string migrate_one();
  std::string cancel_one();
  std::string kill_target();
  void show_stored_failure();
  std::string kill_owner();
  std::string restart_node();
  std::string take_all_down();
  void conclude(const std::optional<Failure>& failure);

  json::object vm(const std::string& name);
  json::object wait_for_vm(const std::string& name, const std::string& what,
                           const std::function<bool(const json::object&)>& holds);
  void wait_for_counter_above(const std::string& name, std::uint64_t counter);
  std::uint64_t start_migration(const std::string& name, const json::object& parameters);
  // A Failure, and so a failed demo, unless the claim holds.
  void require(bool holds, const std::string& claim);

  Context& context_;
  bool keep_;
  ClusterDirectory directory_;
  Progress progress_;
  std::optional<Client> client_;
  std::vector<Step> steps_;
};

template <typename Body>
void Demo::step(const std::string& what, Body body) {
  progress_.phase("== " + what);
  const auto begin = steady_clock::now();
  const auto elapsed = [&] {
    return static_cast<std::uint64_t>(
        std::chrono::duration_cast<milliseconds>(steady_clock::now() - begin).count());
  };
  try {
    std::string outcome = body();
    progress_.phase("   " + outcome);
    steps_.push_back({what, std::move(outcome), elapsed()});
  } catch (const Failure& failure) {
    steps_.push_back({what, "FAILED: " + failure.error.message, elapsed()});
    throw;
  }
}

int Demo::run() {
  std::optional<Failure> failure;
  try {
    tell_story();
  } catch (const Failure& caught) {
    failure = caught;
  }
  progress_.clear();
  if (!keep_ || failure) {
    try {
      step("stop everything", [&] { return take_all_down(); });
    } catch (const Failure& caught) {
      if (!failure) failure = caught;
    }
  }
  if (failure) untie(directory_);  // The logs are kept.
  conclude(failure);
  if (failure) throw *failure;
  return 0;
}

void Demo::tell_story() {
  step("start three nodes", [&] { return bring_up(); });
  step("create three VMs", [&] { return create_vms(); });
  step("kill the target of a migration of web", [&] { return kill_target(); });
  step("live-migrate web from node-1 to node-2", [&] { return migrate_one(); });
  step("cancel a migration of db in Data Transfer", [&] { return cancel_one(); });
  step("kill -9 node-3, which owns mail", [&] { return kill_owner(); });
  step("start node-3 again", [&] { return restart_node(); });
}

void Demo::require(bool holds, const std::string& claim) {
  if (holds) return;
  fail(Code::kInvalidState, "A check of the demo failed. Expected: " + claim + ".",
       "The logs are in " + directory_.path().string() + ".");
}

std::string Demo::bring_up() {
  LaunchOptions options{directory_, {}};
  options.serve_wait = serve_wait;
  options.birth.name = keep_ ? directory_.path().filename().string() : "demo";
  // A node is Down after 750 ms of silence, so that the story does not last.
  options.birth.properties = {"SameSubnetDelay=250", "SameSubnetThreshold=3"};
  if (!keep_) options.exit_with = mark_of(::getpid());
  launch_in_background(options, keep_ ? Life::kUntilDown : Life::kUntilCallerEnds);
  client_.emplace(directory_, *directory_.description(), context_.options().time_limit);
  const json::value status = client_->get("/v1/status");
  const std::string leader = text_in(status.as_object(), "leader");
  require(!leader.empty(), "a cluster that is ready has a leader");
  return "all Up, " + leader + " is the leader";
}

std::string Demo::create_vms() {
  const auto create = [&](const std::string& name, const std::string& owner, std::uint64_t memory) {
    const json::object body = {{"name", name},
                               {"memory_bytes", memory},
                               {"owner", owner},
                               {"dirty_bytes_per_second", 20 * kMebibyte},
                               {"working_set_bytes", 32 * kMebibyte},
                               {"pattern", "uniform"},
                               {"fill", "random"},
                               {"modelled", false},
                               {"start", true}};
    require_success(wait_for_task(*client_, task_in(client_->write("POST", "/v1/vms", body))));
    const json::object created = vm(name);
    require(enum_value_in(created, "state") == kVmRunning, name + " is Running");
    require(text_in(created, "owner_node") == owner, name + " is on " + owner);
    progress_.phase(name + ": Running on " + owner + ", " + show_size(memory));
  };
  create("web", "node-1", 256 * kMebibyte);
  create("db", "node-1", 256 * kMebibyte);
  create("mail", "node-3", 64 * kMebibyte);
  return "web and db run on node-1, mail on node-3";
}

json::object Demo::vm(const std::string& name) {
  json::value answer = patient_poll(*client_, "/v1/vms/" + name, milliseconds(0));
  return answer.is_object() ? std::move(answer.get_object()) : json::object{};
}

json::object Demo::wait_for_vm(const std::string& name, const std::string& what,
                               const std::function<bool(const json::object&)>& holds) {
  const auto deadline = steady_clock::now() + client_->limit();
  while (true) {
    json::object found = vm(name);
    if (holds(found)) return found;
    require(steady_clock::now() < deadline, name + " " + what);
    std::this_thread::sleep_for(kPause);
  }
}

void Demo::wait_for_counter_above(const std::string& name, std::uint64_t counter) {
  wait_for_vm(name, "counts beyond " + std::to_string(counter), [&](const json::object& found) {
    return number_in(object_in(found, "guest"), "counter") > counter;
  });
}

std::uint64_t Demo::start_migration(const std::string& name, const json::object& parameters) {
  return task_in(client_->write("POST", "/v1/vms/" + name + "/migrate", parameters));
}

std::string Demo::kill_target() {
  const std::uint64_t boot = number_in(object_in(vm("web"), "guest"), "boot_id");
  progress_.phase("$ failsim migrate web --to node-2 --fault 'kill target' --during transfer");
  SupervisedCluster cluster(*client_);
  const fault::MigrationFault fault{"kill target", fault::parse_breakpoint("transfer").value()};
  control::AimedFault aimed = control::aim_fault(cluster, "web", fault).get();
  const std::uint64_t job = start_migration("web", {{"to", "node-2"}});
  const auto [strike, migration] =
      follow_struck_migration(*client_, cluster, std::move(aimed), job, progress_);
  require(migration_exit(migration) == kExitOnSource, "the migration failed, and web is on node-1");
  require(number_in(object_in(vm("web"), "guest"), "boot_id") == boot, "web was not booted again");
  show_stored_failure();
  faults_of(*client_)->heal(strike.fault.id);
  control::wait_until_joined(cluster, 2, control::Joined::kUp).get();
  return "Failure; web stayed on node-1, and node-2 is Up again";
}

// The target node is still dead, so its database shows the last state that reached it.
void Demo::show_stored_failure() {
  json::array rows;
  const auto is_current = [](const json::value& value) {
    const json::object& row = value.as_object();
    if (!is_null_in(row, "error")) fail(error_from_json(object_in(row, "error")));
    return text_in(row, "node") == "node-2" ||
           (text_in(row, "owner_node") == "node-1" &&
            enum_value_in(row, "migration_state") ==
                static_cast<std::uint64_t>(MigrationState::kFailure));
  };
  const bool is_stored = poll_until_true(*client_, client_->limit(), [&] {
    rows = stored_vm_rows(directory_, "web");
    return std::ranges::all_of(rows, is_current);
  });
  progress_.phase("$ failsim vm show web --stored");
  std::istringstream table(stored_vm_table(rows));
  for (std::string line; std::getline(table, line);) progress_.phase(line);
  require(is_stored, "node-1 and node-3 have stored the owner node-1 and MigrationState 5");
}

std::string Demo::migrate_one() {
  const json::object before = vm("web");
  const std::uint64_t job = start_migration("web", {{"to", "node-2"}});
  PhaseLines phases(*client_, job, progress_);
  const json::object migration = follow_migration(*client_, "web", job, phases);
  if (migration_exit(migration) != 0) fail(migration_error(migration));
  require(flag_in(migration, "digest_match"), "every page was verified and matches");
  const json::object after = vm("web");
  require(text_in(after, "owner_node") == "node-2", "web is on node-2");
  require(enum_value_in(after, "state") == kVmRunning, "web is Running");
  const json::object& guest = object_in(before, "guest");
  require(number_in(object_in(after, "guest"), "boot_id") == number_in(guest, "boot_id"),
          "web was not booted again");
  wait_for_counter_above("web", number_in(guest, "counter"));
  return show_size(number_in(migration, "bytes_sent")) + " in " +
         counted(number_in(migration, "rounds"), "round") + ", " +
         show_duration_ms(number_in(migration, "downtime_ms")) + " downtime, every page verified";
}

std::string Demo::cancel_one() {
  const json::object before = vm("db");
  // At 16 MiB/s the first round alone lasts 16 s: time enough.
  const std::uint64_t job =
      start_migration("db", {{"to", "node-3"}, {"bandwidth_bytes_per_second", 16 * kMebibyte}});
  PhaseLines phases(*client_, job, progress_);
  while (true) {
    const json::object migration = migration_of_job(*client_, "db", job);
    phases.print_new();
    progress_.draw(progress_line(migration));
    require(!flag_in(migration, "is_complete"), "db is still being migrated");
    if (enum_value_in(migration, "migration_state") == kDataTransfer &&
        number_in(migration, "bytes_sent") > 0) {
      break;
    }
    std::this_thread::sleep_for(kPause);
  }
  client_->write("POST", "/v1/vms/db/cancel-migration");
  const json::object migration = follow_migration(*client_, "db", job, phases);
  require(migration_exit(migration) == kExitCanceled, "the migration of db ended as canceled");
  const json::object after = vm("db");
  require(enum_value_in(after, "migration_state") == kCanceled, "MigrationState of db is 4");
  require(text_in(after, "owner_node") == "node-1", "db stayed on node-1");
  require(enum_value_in(after, "state") == kVmRunning, "db is Running");
  const json::object& guest = object_in(before, "guest");
  require(number_in(object_in(after, "guest"), "boot_id") == number_in(guest, "boot_id"),
          "db was not booted again");
  wait_for_counter_above("db", number_in(guest, "counter"));
  return "Canceled; db kept running on node-1";
}

std::string Demo::kill_owner() {
  const json::object before = vm("mail");
  require(text_in(before, "owner_node") == "node-3", "mail is on node-3");
  const auto killed = steady_clock::now();
  perform(*client_, control::cut_power, NodeId{3});
  progress_.phase("node-3: killed");
  const json::object after =
      wait_for_vm("mail", "runs on another node", [](const json::object& found) {
        return text_in(found, "owner_node") != "node-3" &&
               enum_value_in(found, "state") == kVmRunning && !is_null_in(found, "guest");
      });
  const auto outage =
      std::chrono::duration_cast<milliseconds>(steady_clock::now() - killed).count();
  const json::object& guest = object_in(before, "guest");
  require(number_in(object_in(after, "guest"), "boot_id") != number_in(guest, "boot_id"),
          "mail was rebooted, because its memory was lost with node-3");
  wait_for_counter_above("mail", number_in(guest, "counter"));
  const std::string owner = text_in(after, "owner_node");
  progress_.phase("mail: Running on " + owner);
  return "mail failed over to " + owner + " in " +
         show_duration_ms(static_cast<std::uint64_t>(outage)) + " and restarted from its disk";
}

std::string Demo::restart_node() {
  const pid_t pid = perform(*client_, control::start_at_once, NodeId{3}, Start::kAsUsual).pid;
  perform(*client_, control::wait_until_joined, NodeId{3}, control::Joined::kUp);
  return "node-3 is Up again as process " + std::to_string(pid);
}

std::string Demo::take_all_down() {
  const std::optional<RunningProcesses> running = directory_.processes();
  take_down(directory_);
  if (running) {
    for (const RunningChild& child : running->children) {
      require(!is_alive(child.process), child.name + " has ended");
    }
    require(!is_alive(running->supervisor), "the supervisor has ended");
  }
  return "nothing is left running";
}

void Demo::conclude(const std::optional<Failure>& failure) {
  if (context_.json()) {
    json::array steps;
    for (const Step& told : steps_) {
      steps.push_back(json::object{
          {"step", told.what}, {"outcome", told.outcome}, {"milliseconds", told.milliseconds}});
    }
    context_.output().data(json::object{
        {"ok", !failure}, {"directory", directory_.path().string()}, {"steps", steps}});
  } else {
    std::vector<std::vector<std::string>> rows;
    for (const Step& told : steps_) {
      rows.push_back({told.what, show_duration_ms(told.milliseconds), told.outcome});
    }
    context_.output().line("");
    context_.output().table({"WHAT", "TIME", "OUTCOME"}, rows);
  }
  if (!keep_ && !failure) {
    purge(directory_);
    context_.output().message(
        "To start your own cluster:\n"
        "  failsim up --detach\n"
        "  failsim vm create web --owner node-1 --start\n"
        "  failsim migrate web --to node-2\n"
        "  failsim down");
  }
  if (keep_ && !failure) {
    const std::string failsim = "  failsim --dir " + shell_word(directory_.path().string()) + " ";
    context_.output().message("The cluster is still up. Try next:\n" + failsim +
                              "status --watch\n" + failsim + "migrate web --to node-3\n" + failsim +
                              "down");
  }
}

}  // namespace

std::vector<Verb> demo_verbs() {
  return {
      {"demo",
       "Demonstrate a live migration, a canceled migration and a failover on a temporary cluster",
       {flag("--keep", "Leave the cluster running afterwards")},
       "  failsim demo\n  failsim demo --keep\n",
       [](Context& context, const Arguments& arguments) {
         return Demo(context, arguments.flag("--keep")).run();
       }}};
}

}  // namespace failsim::cli
