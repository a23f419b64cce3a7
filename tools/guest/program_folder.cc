#include "tools/guest/program_folder.h"

#include <algorithm>
#include <set>

#include <boost/asio/ip/address_v4.hpp>
#include <boost/json/serialize.hpp>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "node/incident/evidence_json.h"
#include "node/journal/program_files.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/keeper_signals.h"
#include "tools/guest/network/router.h"

namespace failsim::cli::guest {
namespace {

constexpr const char* kProgramLog = "output.log";
constexpr const char* kOlderProgramLog = "output.log.older";
constexpr std::chrono::seconds kOldTreeLimit{10};

FileDescriptor opened(const fs::path& path, int flags) {
  Result<FileDescriptor> file = open_file(path, flags);
  if (!file) fail(file.error());
  return file.take();
}

std::string address_in(Address subnet, std::uint64_t number) {
  return boost::asio::ip::address_v4(subnet + static_cast<Address>(number)).to_string();
}

bool try_lock(const FileDescriptor& file) {
  struct flock lock = {};
  lock.l_type = F_WRLCK;
  return ::fcntl(file.get(), F_OFD_SETLK, &lock) == 0;
}

void forget_deleted_vms(Client& client, const fs::path& programs, json::object& numbers) {
  std::set<std::string> existing;
  const json::value vms = client.get("/v1/vms");
  for (const json::value& vm : vms.as_array()) existing.emplace(vm.at("vm_id").as_string());
  for (const auto& entry : json::object(numbers)) {
    const std::string vm_id(entry.key());
    if (existing.contains(vm_id) || node::is_program_kept(programs / vm_id)) continue;
    numbers.erase(vm_id);
    for (const char* file : {kProgramLog, kOlderProgramLog, node::kProgramStatusFile})
      remove_file(programs / vm_id / file);
  }
}

std::optional<std::uint64_t> free_number(const json::object& numbers) {
  for (std::uint64_t number = 1; number <= kMostGuestAddresses; ++number) {
    if (std::ranges::none_of(numbers,
                             [number](const auto& entry) { return entry.value() == number; }))
      return number;
  }
  return std::nullopt;
}

// Each namespace has its own inode for this file. Unlike the link ns/net, anybody may look at it.
ino_t network_of(const std::string& process) {
  struct stat status = {};
  return ::stat(("/proc/" + process + "/net/dev").c_str(), &status) == 0 ? status.st_ino : 0;
}

}  // namespace

void require_guest_programs(const ClusterDirectory& directory) {
  const std::optional<ClusterDescription> description = directory.description();
  if (description && description->is_virtual) {
    fail(Code::kInvalidState,
         "A virtual cluster cannot run a program in a VM, because the program needs real time.",
         "Use real processes, as `failsim up --detach` and `failsim run --on processes` do.");
  }
  const std::optional<RunningProcesses> running = directory.supervised();
  for (const RunningChild& child : running ? running->children : std::vector<RunningChild>()) {
    const ino_t network = network_of(std::to_string(child.process.pid));
    if (network == 0 || network == network_of(std::to_string(running->supervisor.pid))) continue;
    fail(Code::kInvalidState,
         "A cluster with --netns cannot run a program in a VM, because its nodes have network "
         "namespaces of their own.",
         "Start the cluster without --netns.");
  }
}

void require_own_network(const ClusterDirectory& directory) {
  const std::optional<RunningProcesses> running = directory.supervised();
  if (!running || (!is_hidden(running->supervisor) &&
                   network_of(std::to_string(running->supervisor.pid)) == network_of("self")))
    return;
  fail(Code::kInvalidState, "A program can only be started from where the cluster was started.",
       "Run the command outside any VM, `failsim guest exec` and container.");
}

ProgramFolder::ProgramFolder(const ClusterDirectory& directory, std::string vm_id, std::string vm)
    : path_(directory.path() / node::kProgramsFolder / vm_id),
      vm_id_(std::move(vm_id)),
      vm_(std::move(vm)) {
  if (vm_id_.empty() || vm_id_.find_first_of("/.") != std::string::npos)
    fail(Code::kInvalidData, "The ID of VM '" + vm_ + "' is not a GUID.", "");
}

ProgramFolder ProgramFolder::of_vm(Client& client, const std::string& name) {
  const json::value vm = client.get("/v1/vms/" + percent_encoded(name));
  return {client.directory(), std::string(vm.at("vm_id").as_string()),
          std::string(vm.at("name").as_string())};
}

ProgramFolder ProgramFolder::of_program(Client& client, const std::string& name) {
  const auto last_start = [](const ProgramStatus& status) {
    return status.runs.empty() ? 0 : status.runs.back().start_ns;
  };
  std::optional<ProgramStatus> latest;
  for (const ProgramStatus& status : node::read_programs(client.directory().path())) {
    if (failsim::folded(status.vm) != failsim::folded(name)) continue;
    if (status.state != ProgramStatus::State::kEnded)
      return {client.directory(), status.vm_id, status.vm};
    if (!latest || last_start(status) > last_start(*latest)) latest = status;
  }
  try {
    return of_vm(client, name);
  } catch (const Failure&) {
    if (!latest) throw;
    return {client.directory(), latest->vm_id, latest->vm};
  }
}

ProgramFolder ProgramFolder::claim_for_client(const ClusterDirectory& directory,
                                              FileDescriptor& lock) {
  for (std::uint64_t number = 1; number <= kMostGuestAddresses; ++number) {
    ProgramFolder folder(directory, std::to_string(number), "");
    make_directories(folder.path_);
    lock = opened(folder.path_ / node::kProgramLockFile, O_RDWR | O_CREAT);
    if (try_lock(lock)) return folder;
  }
  fail(Code::kNoSystemResources,
       "At most " + std::to_string(kMostGuestAddresses) +
           " commands of `failsim guest exec` can run at once.",
       "Wait for one of them.");
}

std::optional<ProgramStatus> ProgramFolder::status() const {
  return node::read_program(path_);
}

FileDescriptor ProgramFolder::lock_all() const {
  const fs::path programs = path_.parent_path();
  make_directories(programs);
  FileDescriptor lock = opened(programs, O_RDONLY);
  if (::flock(lock.get(), LOCK_EX) != 0) fail_errno("Locking " + programs.string() + " failed", "");
  return lock;
}

std::string ProgramFolder::address(Client& client) const {
  if (is_of_client())
    return address_in(subnet_of_clients(client.description()), std::stoul(vm_id_));
  const fs::path programs = path_.parent_path();
  const fs::path file = programs / "addresses.json";
  const FileDescriptor lock = lock_all();
  std::optional<json::object> numbers = parse_object(read_file(file).value_or("{}"));
  if (!numbers ||
      !std::ranges::all_of(*numbers, [](const auto& one) { return one.value().is_int64(); })) {
    fail(Code::kInvalidData, file.string() + " is damaged.",
         "Delete it. The VMs then get new addresses.");
  }
  if (!numbers->contains(vm_id_)) {
    if (!free_number(*numbers)) forget_deleted_vms(client, programs, *numbers);
    const std::optional<std::uint64_t> number = free_number(*numbers);
    if (!number) {
      fail(Code::kNoSystemResources,
           "At most " + std::to_string(kMostGuestAddresses) +
               " VMs of a cluster can have a loopback address.",
           "Delete a VM that has one.");
    }
    (*numbers)[vm_id_] = *number;
    replace_file(file, json::serialize(*numbers));
  }
  return address_in(subnet_of_vms(client.description()),
                    numbers->at(vm_id_).to_number<std::uint64_t>());
}

std::optional<ProcessMark> ProgramFolder::keeper() const {
  return keeper_in(path_);
}

bool ProgramFolder::wait_until_free(std::chrono::milliseconds limit) const {
  return poll_until_true(limit, [this] { return !node::is_program_kept(path_); });
}

std::string ProgramFolder::log() const {
  return read_file(path_ / kOlderProgramLog).value_or("") +
         read_file(path_ / kProgramLog).value_or("");
}

FileDescriptor ProgramFolder::claim() const {
  make_directories(path_);
  FileDescriptor file = opened(path_ / node::kProgramLockFile, O_RDWR | O_CREAT);
  bool is_locked = false;
  // The processes of a keeper that was killed may still be ending.
  poll_until_true(kOldTreeLimit, [&] {
    is_locked = try_lock(file);
    return is_locked || keeper().has_value();
  });
  if (!is_locked) {
    fail(Code::kInvalidState, "VM '" + vm_ + "' already has a program.",
         "End it with: failsim guest stop " + shell_word(vm_));
  }
  for (const char* old : {kProgramLog, kOlderProgramLog, node::kProgramStatusFile})
    remove_file(path_ / old);
  return file;
}

void ProgramFolder::announce_keeper() const {
  replace_file(path_ / kKeeperFile,
               json::serialize(to_json(mark_of(::getpid()).value_or(ProcessMark()))));
}

void ProgramFolder::write_status(const ProgramStatus& status) const {
  if (!is_of_client())
    replace_file(path_ / node::kProgramStatusFile, incident::encode_program(status));
}

void ProgramFolder::append_to_log(std::string_view text) const {
  const fs::path log = path_ / kProgramLog;
  std::error_code absent;
  const std::uintmax_t size = fs::file_size(log, absent);
  if (!absent && size + text.size() > kMostProgramLogBytes / 2) {
    if (const auto error = rename_file(log, path_ / kOlderProgramLog)) fail(*error);
  }
  if (const auto error = append_all(opened(log, O_WRONLY | O_CREAT | O_APPEND), log, text))
    fail(*error);
}

}  // namespace failsim::cli::guest
