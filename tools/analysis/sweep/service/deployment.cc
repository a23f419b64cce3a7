#include "tools/analysis/sweep/service/deployment.h"

#include <algorithm>
#include <csignal>
#include <set>
#include <thread>

#include <boost/algorithm/string/join.hpp>

#include "cluster/base/unicode.h"
#include "node/incident/phrases.h"
#include "tools/analysis/sweep/driver/interruption.h"
#include "tools/analysis/sweep/driver/time_limit.h"
#include "tools/analysis/sweep/service/folder_copy.h"
#include "tools/backend/directory_cleanup.h"
#include "tools/backend/keeper_signals.h"

namespace failsim::cli::sweep {
namespace {

using State = ProgramStatus::State;

constexpr std::chrono::milliseconds kLookInterval{20};
// A service may fail until its peers are up. So many failures take about ten seconds.
constexpr std::ptrdiff_t kMostFailedStarts = 12;

fs::path folder_of(const ServiceFile& file) {
  return fs::absolute(file.path).parent_path();
}

}  // namespace

std::size_t nodes_for(const ServiceFile& file) {
  return std::max<std::size_t>(3, file.services.size() + 1);
}

// The set-up may make a program in the folder.
void check_programs(const ServiceFile& file) {
  std::vector<Command> commands = {file.workload, file.check};
  for (const Service& one : file.services)
    commands.insert(commands.end(), {one.setup, one.command, one.healthcheck});
  for (const Command& command : commands) {
    if (!command.empty() && command.front().find('/') == std::string::npos)
      check_program(command.front());
  }
}

Command in_folder(const fs::path& folder, const Command& command, const fs::path& output) {
  Command words = {"/bin/sh", "-c",
                   "cd " + shell_word(folder.string()) + " && exec \"$@\"" +
                       (output.empty() ? "" : " >" + shell_word(output.string())),
                   "sh"};
  words.insert(words.end(), command.begin(), command.end());
  return words;
}

Deployment::Deployment(const ServiceFile& file, Client& client, fs::path folders,
                       Environment environment)
    : file_(file),
      client_(client),
      folders_(std::move(folders)),
      environment_(std::move(environment)) {
  guest::require_guest_programs(client.directory());
  create_vms();
  make_directories(folders_);
  for (const Service& service : file.services) {
    if (fs::exists(folders_ / service.name)) continue;
    try {
      copy_service_folder(folder_of(file), folders_ / service.name);
      set_up(service);
    } catch (const Failure&) {
      remove_tree(folders_ / service.name);
      throw;
    }
  }
}

void Deployment::create_vms() {
  const std::vector<NodeId> nodes = client_.directory().nodes();
  if (nodes.size() < file_.services.size()) {
    fail_usage("The file has " + incident::counted(file_.services.size(), "service") +
                   ", but the cluster has only " + incident::counted(nodes.size(), "node") + ".",
               "Give each service a node of its own.");
  }
  std::set<std::string> existing;
  const json::value vms = client_.get("/v1/vms");
  for (const json::value& vm : vms.as_array())
    existing.insert(failsim::folded(plain(vm.at("name"))));
  for (auto node = nodes.begin(); const Service& service : file_.services) {
    const std::string& vm = service.name;
    const std::string owner = client_.directory().names().node(*node++);
    if (!existing.contains(failsim::folded(vm))) {
      failsim({"vm", "create", vm, "--owner", owner, "--modelled", "--memory", "128MiB",
               "--dirty-rate", "1MiB/s", "--start"});
      failsim({"property", "set", "group/" + vm, "AntiAffinityClassNames", "service"});
    }
    const auto folder = folders_of_programs_.emplace(vm, guest::ProgramFolder::of_vm(client_, vm));
    addresses_[vm] = folder.first->second.address(client_);
  }
}

void Deployment::set_up(const Service& service) const {
  if (service.setup.empty()) return;
  Command words = {"env", "FAILSIM_GUEST_NAME=" + service.name,
                   "FAILSIM_GUEST_ADDRESS=" + addresses_.at(service.name)};
  std::ranges::copy(
      in_folder(folders_ / service.name, with_addresses_of_vms(service.setup, service.name)),
      std::back_inserter(words));
  const ProgramEnd end = run(words, kCommandTimeLimit);
  if (end.exit == 0) return;
  fail(Code::kInvalidState,
       "The setup of " + service.name + " " +
           (end.exit ? "exited with " + std::to_string(*end.exit) : ending_text(end)) +
           (end.output.empty()
                ? "."
                : ". Its output ended with:\n" + boost::join(end_of_log(end.output), "\n")),
       "");
}

Command Deployment::with_addresses_of_vms(const Command& command, const std::string& own) const {
  Command words;
  for (const std::string& word : command) {
    words.push_back(with_addresses(word, [&](const std::string& name) {
      return addresses_.at(!name.empty() ? name : !own.empty() ? own : file_.services.front().name);
    }));
  }
  return words;
}

void Deployment::start(const Service& service, std::optional<std::uint64_t> disk_seed) const {
  Command words = {"guest", "run", service.name, "--detach", "--restart"};
  if (disk_seed) words.insert(words.end(), {"--disk-seed", std::to_string(*disk_seed)});
  Command healthcheck = with_addresses_of_vms(service.healthcheck, service.name);
  for (std::string& word : healthcheck) word = shell_word(word);
  if (!healthcheck.empty())
    words.insert(words.end(), {"--healthcheck", "exec " + boost::join(healthcheck, " ")});
  words.emplace_back("--");
  std::ranges::copy(with_addresses_of_vms(service.command, service.name),
                    std::back_inserter(words));
  failsim(words, folders_ / service.name);
}

void Deployment::kill_all() const {
  for (const auto& [vm, folder] : folders_of_programs_) {
    if (const std::optional<ProcessMark> keeper = folder.keeper()) send_signal(*keeper, SIGKILL);
  }
  for (const auto& [vm, folder] : folders_of_programs_) {
    if (!folder.wait_until_free(kServiceLimit))
      fail(Code::kTimeout, "The processes of " + vm + " do not end.", "");
  }
}

ProgramStatus Deployment::status_of(const std::string& vm) const {
  return folders_of_programs_.at(vm).status().value_or(ProgramStatus());
}

// The latest runs must all have failed, so a failure from before a fault does not count.
std::optional<Deployment::Obstacle> Deployment::lasting_failure() const {
  for (const Service& service : file_.services) {
    const ProgramStatus status = status_of(service.name);
    const std::vector<ProgramRun>& runs = status.runs;
    if (runs.empty() || runs.back().ending != ProgramRun::Ending::kExited) continue;
    const std::string clause = service.name + " " + runs.back().outcome();
    if (!runs.back().has_failed()) return Obstacle{service.name, clause};
    if (is_missing_program(runs.back().exit_code))
      return Obstacle{service.name, clause + ", as for a missing program"};
    if (std::find_if_not(runs.rbegin(), runs.rend(), std::mem_fn(&ProgramRun::has_failed)) -
            runs.rbegin() >=
        kMostFailedStarts)
      return Obstacle{service.name, clause + " again and again"};
  }
  return std::nullopt;
}

std::optional<Deployment::Obstacle> Deployment::wait_until_ready(
    std::chrono::milliseconds limit) const {
  await_keepers(client_.directory());
  std::optional<Obstacle> obstacle;
  std::string waiting;
  const auto all_are = [&](const std::function<bool(const ProgramStatus&)>& is_so) {
    obstacle = lasting_failure();
    return obstacle || std::ranges::all_of(file_.services, [&](const Service& service) {
             return is_so(status_of(waiting = service.name));
           });
  };
  const auto runs = [](const ProgramStatus& status) { return status.state == State::kRunning; };
  if (!wait_until(kClusterLimit, [&] { return all_are(runs); }))
    fail(Code::kTimeout, "The cluster did not bring back the VM " + waiting + ".", "");
  if (wait_until(limit, [&] { return all_are(&ProgramStatus::is_ready); })) return obstacle;
  return Obstacle{waiting, waiting + " did not become ready within " +
                               show_duration_ms(static_cast<std::uint64_t>(limit.count()))};
}

bool Deployment::wait_until(std::chrono::milliseconds limit,
                            const std::function<bool()>& holds) const {
  const auto deadline = std::chrono::steady_clock::now() + limit;
  for (; !stop_.stop_requested(); std::this_thread::sleep_for(kLookInterval)) {
    if (holds()) return true;
    if (std::chrono::steady_clock::now() >= deadline) return false;
  }
  throw Interrupted();
}

ProgramEnd Deployment::run(const Command& command, std::chrono::milliseconds limit) const {
  ProgramEnd end = run_program(command, environment_, limit, stop_);
  if (stop_.stop_requested()) throw Interrupted();
  return end;
}

ProgramEnd Deployment::try_failsim(const Command& words, const fs::path& folder) const {
  Command command = {fs::read_symlink("/proc/self/exe").string(), "--dir",
                     fs::absolute(client_.directory().path()).string()};
  command.insert(command.end(), words.begin(), words.end());
  return run(in_folder(folder, command), kClusterLimit);
}

void Deployment::failsim(const Command& words, const fs::path& folder) const {
  const ProgramEnd end = try_failsim(words, folder);
  if (end.exit == 0) return;
  const std::size_t message = end.output.rfind("failsim: ");
  throw Failure{
      {Code::kInvalidState,
       "`failsim " + words[0] + " " + words[1] + "` failed: " +
           (message == std::string::npos ? ending_text(end)
                                         : as_one_line(end.output.substr(
                                               message + 9, end.output.rfind(" [") - message - 9))),
       ""},
      end.exit.value_or(kExitTimeout)};
}

}  // namespace failsim::cli::sweep
