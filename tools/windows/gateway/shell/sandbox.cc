#include "tools/windows/gateway/shell/sandbox.h"

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <fstream>
#include <sstream>

#include <fcntl.h>
#include <sched.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "node/base/system_calls.h"
#include "tools/analysis/sweep/program/missing_commands.h"
#include "tools/backend/birth.h"
#include "tools/backend/client/lockstep_client.h"
#include "tools/backend/clock_library.h"
#include "tools/backend/script_programs.h"
#include "tools/base/errors.h"
#include "tools/base/spawn.h"
#include "tools/windows/gateway/shell/path_translation.h"
#include "tools/windows/gateway/shell/powershell_mounts.h"
#include "tools/windows/gateway/text.h"

namespace failsim::remote {
namespace {

namespace fs = std::filesystem;
using Words = std::vector<std::string>;

constexpr std::size_t kMostProcesses = 32;
constexpr std::uint64_t kSmallestHeapBytes = 512 * kMebibyte;
// Between two checks, the kernel holds each process to the memory limit plus this much. .NET maps
// far more than it uses.
constexpr rlim_t kUnusedDataBytes = 2 * kGibibyte;
constexpr std::chrono::milliseconds kLongestTrial = std::chrono::seconds(40);
constexpr int kInformationDescriptor = 4;
constexpr const char* kPreloaded = "/windows-paths.so";  // see windows_paths.cc

void append(Words& words, const Words& more) {
  words.insert(words.end(), more.begin(), more.end());
}

Words system_mounts() {
  Words words = {"--ro-bind", "/usr/lib", "/usr/lib", "--proc", "/proc", "--dev", "/dev"};
  for (const char* path : {"/usr/lib64", "/lib", "/lib64", "/etc/ld.so.cache", "/etc/os-release",
                           "/usr/share/zoneinfo"}) {
    append(words, {"--ro-bind-try", path, path});
  }
  for (const char* path : {"/tmp", "/dev/shm"}) {
    append(words, {"--size", std::to_string(kDiskBytes), "--tmpfs", path});
  }
  return words;
}

// A wait of PowerShell in real time would let the cluster skip to the timeout of the waiting
// client.
Words virtual_time_words(const cli::ClusterDirectory& directory) {
  Words words = {"--ro-bind", cli::lockstep_folder(directory), "/clock"};
  append(words, {"--ro-bind", cli::clock_library(), "/clock.so"});
  append(words, {"--setenv", "LD_PRELOAD", std::string("/clock.so:") + kPreloaded});
  for (const auto& [name, value] : cli::clock_variables("/clock"))
    append(words, {"--setenv", name, value});
  return words;
}

Words environment_words(std::uint64_t memory_limit) {
  constexpr std::pair<const char*, const char*> kVariables[] = {
      {"DOTNET_EnableDiagnostics", "0"},
      {"DOTNET_ROOT", "/dotnet"},
      {"DOTNET_TieredPGO", "0"},
      {"FAILSIM_CHANNEL", "3"},
      {"HOME", kSandboxDisk},
      {"LANG", "C.UTF-8"},
      {"LD_PRELOAD", kPreloaded},
      {"NO_COLOR", "1"},
      {"PATH", "/powershell:/dotnet"},
      {"POWERSHELL_TELEMETRY_OPTOUT", "1"},
      {"POWERSHELL_UPDATECHECK", "Off"},
      {"PSModulePath", "/failsim"},
      {"XDG_CACHE_HOME", "/tmp/cache"},
      {"XDG_CONFIG_HOME", "/tmp/config"},
      {"XDG_DATA_HOME", "/tmp/data"}};
  std::ostringstream heap;
  heap << "0x" << std::hex << std::max(memory_limit / 4, kSmallestHeapBytes);
  Words words = {"--setenv", "DOTNET_GCHeapHardLimit", heap.str()};
  for (const auto& [variable, value] : kVariables) append(words, {"--setenv", variable, value});
  return words;
}

// A gateway that a sweep has started passes on its modules and the user's mocks. PowerShell puts
// its own modules right after the shared folder.
Words sweep_words() {
  const std::optional<fs::path> overrides = cli::shared_folder("sweep");
  if (std::getenv(cli::sweep::kMissingVariable) == nullptr || !overrides) return {};
  Words words = {"--ro-bind", *overrides, "/sweep", "--setenv", cli::sweep::kMissingVariable,
                 "channel"};
  append(words, {"--setenv", "PSModulePath",
                 "/mocks:/sweep:/usr/local/share/powershell/Modules:/failsim"});
  if (const char* const mocks = std::getenv(cli::sweep::kMocksVariable))
    append(words, {"--ro-bind", mocks, "/mocks", "--setenv", cli::sweep::kMocksVariable, "/mocks"});
  return words;
}

std::string content_of_memory_file(const FileDescriptor& file) {
  return cli::read_file("/proc/self/fd/" + std::to_string(file.get())).value_or("");
}

bool write_setting(const char* path, const std::string& text) {
  std::ofstream file(path);
  file << text << std::flush;
  return file.good();
}

// Who is not root needs a namespace of users for it, in which he stays who he is.
bool unshare_mounts() {
  const std::string user = std::to_string(::geteuid());
  const std::string group = std::to_string(::getegid());
  const bool is_apart = ::unshare(CLONE_NEWNS) == 0 ||
                        (::unshare(CLONE_NEWUSER | CLONE_NEWNS) == 0 &&
                         write_setting("/proc/self/setgroups", "deny") &&
                         write_setting("/proc/self/uid_map", user + " " + user + " 1") &&
                         write_setting("/proc/self/gid_map", group + " " + group + " 1"));
  return is_apart && ::mount(nullptr, "/", nullptr, MS_REC | MS_SLAVE, nullptr) == 0;
}

// FOLDER/USER/disk, and beside it the file by which the sandbox knows its user.
bool mount_disk(const fs::path& folder, const Account& account) {
  const fs::path place = folder / account.user;
  cli::make_directories(place);
  const std::string options =
      "mode=700,nr_inodes=" + std::to_string(kDiskFiles) + ",size=" + std::to_string(kDiskBytes);
  if (::mount("tmpfs", place.c_str(), "tmpfs", MS_NOSUID | MS_NODEV, options.c_str()) != 0) {
    return false;
  }
  cli::make_directories(place / "disk");
  cli::replace_file(place / "passwd",
                    account.user + ":x:1000:1000::" + kSandboxDisk + ":/powershell/pwsh\n");
  return true;
}

// Between fork and exec: only calls that are safe there.
[[noreturn]] void become_sandbox(char* const* words, std::array<int, 5> descriptors,
                                 rlim_t data_bytes) {
  // Out of each other's way first, then each to its number.
  for (int& one : descriptors) one = ::fcntl(one, F_DUPFD, static_cast<int>(descriptors.size()));
  for (std::size_t i = 0; i < descriptors.size(); ++i) {
    if (::dup2(descriptors[i], static_cast<int>(i)) < 0) ::_exit(126);
  }
  close_descriptors_from(static_cast<int>(descriptors.size()));
  const rlimit data{data_bytes, data_bytes};
  const rlimit none{0, 0};
  ::setrlimit(RLIMIT_DATA, &data);  // fails where it is lower already
  ::setrlimit(RLIMIT_CORE, &none);
  char* const no_variables[] = {nullptr};
  cli::execute(words, no_variables);
  ::_exit(127);
}

}  // namespace

SandboxProcess::SandboxProcess(pid_t pid, FileDescriptor information, std::uint64_t memory_limit)
    : pid_(pid), information_(std::move(information)), memory_limit_(memory_limit) {}

SandboxProcess::~SandboxProcess() {
  if (pid_ == 0) return;
  ::kill(pid_, SIGKILL);
  ::waitpid(pid_, nullptr, 0);
}

std::optional<std::string> SandboxProcess::excess() {
  if (root_.empty()) {
    const auto told = cli::parse_object(content_of_memory_file(information_));
    if (!told) return std::nullopt;
    root_ = "/proc/" + std::to_string(cli::number_in(*told, "child-pid")) + "/root";
  }
  // Until bubblewrap has set it up it has our files; and what has ended has none.
  std::error_code gone;
  if (!fs::exists(root_ / "failsim/host", gone)) return std::nullopt;
  std::size_t processes = 0;
  std::uint64_t pages = 0;
  for (fs::directory_iterator entry(root_ / "proc", gone); !gone && entry != fs::end(entry);
       entry.increment(gone)) {
    if (!parse_count(entry->path().filename().string(), 1, kMaximumSize)) continue;
    std::uint64_t mapped = 0;
    std::uint64_t resident = 0;
    std::ifstream(entry->path() / "statm") >> mapped >> resident;
    pages += resident;
    if (++processes > kMostProcesses) {
      return "It had more than " + std::to_string(kMostProcesses) + " processes.";
    }
  }
  if (pages * static_cast<std::uint64_t>(::getpagesize()) <= memory_limit_) return std::nullopt;
  return "It used more than " + show_size(memory_limit_) +
         " of memory. The option --sandbox-memory raises the limit.";
}

int SandboxProcess::exit_status(std::chrono::milliseconds limit) {
  if (pid_ == 0) return kExitFailed;
  // It may have closed the channel and live on.
  const std::optional<cli::ProcessMark> process = cli::mark_of(pid_);
  if (process && !cli::wait_until_gone(*process, limit)) return kExitFailed;
  int status = 0;
  ::waitpid(std::exchange(pid_, 0), &status, 0);
  return WIFEXITED(status) ? WEXITSTATUS(status) : kExitFailed;
}

Result<Sandbox> Sandbox::prepare(const cli::ClusterDirectory& directory,
                                 const std::vector<Account>& accounts, std::uint64_t memory_limit) {
  const Result<cli::PowerShell> powershell = cli::find_powershell();
  if (!powershell) return powershell.error();
  const Result<fs::path> modules = cli::powershell_modules();
  if (!modules) return modules.error();
  const fs::path library = fs::read_symlink("/proc/self/exe").replace_filename("failsim-paths.so");
  if (!fs::exists(library)) {
    return Error{Code::kNotFound, "Scripts need " + library.string() + ", and it is missing.",
                 "Build or install all of failsim."};
  }
  const Result<fs::path> bubblewrap = cli::find_bubblewrap(powershell.value());
  if (!bubblewrap) return bubblewrap.error();
  Sandbox sandbox;
  sandbox.folder_ = remote_folder(directory);
  sandbox.memory_limit_ = memory_limit;
  const auto has_disk = [&](const Account& one) { return mount_disk(sandbox.folder_, one); };
  if (!unshare_mounts() || !std::all_of(accounts.begin(), accounts.end(), has_disk)) {
    return Error{
        Code::kAccessDenied,
        std::string("Scripts need namespaces for their sandbox: ") + std::strerror(errno) + ".",
        "Run the cluster where its user may create namespaces; most containers forbid it."};
  }
  Words& words = sandbox.command_;
  words = {bubblewrap.value(), "--unshare-all", "--unshare-user",
           "--disable-userns", "--new-session", "--die-with-parent"};
  append(words, {"--cap-drop", "ALL", "--uid", "1000", "--gid", "1000"});
  append(words, {"--info-fd", std::to_string(kInformationDescriptor)});
  append(words, {"--ro-bind", modules.value(), "/failsim", "--ro-bind", library, kPreloaded});
  for (const Words& more : {system_mounts(), powershell_mounts(powershell.value()),
                            environment_words(memory_limit), sweep_words()}) {
    append(words, more);
  }
  if (cli::lockstep_page(directory) != nullptr) append(words, virtual_time_words(directory));
  return sandbox;
}

void Sandbox::set_variable(const std::string& name, const std::string& value) {
  append(command_, {"--setenv", name, value});
}

std::optional<Error> Sandbox::try_start(const Account& account) const {
  const FileDescriptor null(::open("/dev/null", O_RDWR | O_CLOEXEC));
  const FileDescriptor errors(::memfd_create("errors", MFD_CLOEXEC));
  const auto process =
      start(account, {"trial"}, {"-Version"}, {null.get(), null.get(), errors.get(), null.get()});
  const int status = process->exit_status(kLongestTrial);
  if (status == 0) return std::nullopt;
  const std::string said = as_one_line(trimmed(content_of_memory_file(errors)));
  return Error{Code::kOperationAborted,
               "Scripts cannot run, because PowerShell does not start in its sandbox (" +
                   (said.empty() ? "exit code " + std::to_string(status) : said) + ").",
               "The sandbox needs bubblewrap 0.8 or later, user namespaces, and the right to mount "
               "/proc. For a container, see docs/how-to/services.md."};
}

std::unique_ptr<SandboxProcess> Sandbox::start(const Account& account, const Computer& computer,
                                               const Words& arguments,
                                               const Descriptors& descriptors) const {
  const fs::path place = folder_ / account.user;
  Words words = command_;
  append(words, {"--hostname", computer.name});
  for (const auto& [name, value] : environment_of(computer))
    append(words, {"--setenv", name, value});
  append(words,
         {"--setenv", "USERNAME", account.user, "--ro-bind", place / "passwd", "/etc/passwd"});
  append(words, {"--bind", disk_of(account), kSandboxDisk, "--chdir", kSandboxDisk});
  append(words, {"--remount-ro", "/dev", "--remount-ro", "/", "/powershell/pwsh"});
  append(words, arguments);
  const std::vector<char*> pointers = cli::pointers_to(words);

  FileDescriptor information(::memfd_create("sandbox", MFD_CLOEXEC));
  const pid_t pid = information.get() < 0 ? -1 : ::fork();
  if (pid < 0) cli::fail_errno("Starting PowerShell failed", "Check the limits of this user.");
  if (pid == 0) {
    const auto [input, output, error, channel] = descriptors;
    become_sandbox(pointers.data(), {input, output, error, channel, information.get()},
                   memory_limit_ + kUnusedDataBytes);
  }
  return std::make_unique<SandboxProcess>(pid, std::move(information), memory_limit_);
}

}  // namespace failsim::remote
