#include "tools/backend/script_programs.h"

#include <algorithm>
#include <cstdlib>
#include <sstream>
#include <string>
#include <vector>

#include <fnmatch.h>
#include <pwd.h>
#include <unistd.h>

#include "tools/base/spawn.h"

namespace failsim::cli {
namespace {

std::optional<fs::path> folder_in_variable(const char* variable) {
  const char* const value = std::getenv(variable);
  if (value == nullptr || value[0] != '/') return std::nullopt;
  return value;
}

std::optional<fs::path> below_home(const char* relative) {
  if (const auto home = folder_in_variable("HOME")) return *home / relative;
  const passwd* const account = ::getpwuid(::getuid());
  if (account == nullptr) return std::nullopt;
  return fs::path(account->pw_dir) / relative;
}

std::string search_path() {
  const char* const path = std::getenv("PATH");
  return path == nullptr ? "/usr/bin:/bin" : path;
}

std::vector<fs::path> candidates_on_path(const char* name) {
  std::vector<fs::path> files;
  std::istringstream folders(search_path());
  for (std::string folder; std::getline(folders, folder, ':');) {
    if (folder.starts_with('/')) files.push_back(fs::path(folder) / name);
  }
  return files;
}

// Returns the candidates that can be run, with their links followed.
std::vector<fs::path> executables_among(const std::vector<fs::path>& candidates) {
  std::vector<fs::path> programs;
  for (const fs::path& file : candidates) {
    if (::access(file.c_str(), X_OK) == 0 && fs::is_regular_file(file))
      programs.push_back(fs::canonical(file));
  }
  return programs;
}

std::optional<PowerShell> powershell_in(const fs::path& folder) {
  const fs::path prefix = folder.parent_path();
  // In a conda environment, bin/pwsh is a script that starts powershell/pwsh.
  for (const fs::path& place : {folder, prefix / "powershell"}) {
    if (!fs::exists(place / "pwsh.dll")) continue;
    if (fs::exists(prefix / "conda-meta")) return PowerShell{place, std::nullopt, prefix};
    return PowerShell{place, std::nullopt, std::nullopt};
  }
  if (!fs::exists(folder / ".store/powershell")) return std::nullopt;
  std::vector<fs::path> candidates = candidates_on_path("dotnet");
  candidates.insert(candidates.begin(), folder / "dotnet-root/dotnet");
  const std::vector<fs::path> runtimes = executables_among(candidates);
  if (runtimes.empty()) return std::nullopt;
  return PowerShell{folder, runtimes.front().parent_path(), std::nullopt};
}

// A program that fails is not called old: the sandbox reports its error when it starts.
bool is_old_bubblewrap(const fs::path& program) {
  const Result<Finished> version = run_and_capture({program, "--version"});
  return version && ::fnmatch("bubblewrap 0.[0-7].*", version.value().printed.c_str(), 0) == 0;
}

void append_to_path(const fs::path& folder) {
  ::setenv("PATH", (search_path() + ":" + folder.string()).c_str(), 1);
}

}  // namespace

std::optional<fs::path> user_powershell_folder() {
  if (const auto data = folder_in_variable("XDG_DATA_HOME")) return *data / "failsim-powershell";
  return below_home(".local/share/failsim-powershell");
}

Result<PowerShell> find_powershell() {
  std::vector<fs::path> candidates = candidates_on_path("pwsh");
  if (const auto own = user_powershell_folder())
    candidates.insert(candidates.begin(), *own / "current/pwsh");
  if (const auto tool = below_home(".dotnet/tools/pwsh")) candidates.push_back(*tool);
  const std::vector<fs::path> programs = executables_among(candidates);
  for (const fs::path& program : programs) {
    if (const auto found = powershell_in(program.parent_path())) return *found;
  }
  const std::string reason = programs.empty()
                                 ? "it is not installed."
                                 : programs.front().string() + " is a wrapper or has no runtime.";
  return Error{Code::kNotFound, "Scripts need PowerShell 7, and " + reason, kInstallPowerShell};
}

Result<fs::path> find_bubblewrap(const PowerShell& powershell) {
  std::vector<fs::path> candidates = candidates_on_path("bwrap");
  candidates.emplace_back("/usr/bin/bwrap");
  candidates.push_back(fs::read_symlink("/proc/self/exe").replace_filename("failsim-bwrap"));
  if (powershell.conda_prefix) candidates.push_back(*powershell.conda_prefix / "bin/bwrap");
  const std::vector<fs::path> programs = executables_among(candidates);
  if (programs.empty()) {
    return Error{Code::kNotFound, "Scripts need bubblewrap, and it is not installed.",
                 "Install it with `sudo apt install bubblewrap`, or see docs/how-to/install.md for "
                 "a way without root."};
  }
  return *std::find_if_not(programs.begin(), programs.end() - 1, is_old_bubblewrap);
}

void put_script_programs_on_path() {
  append_to_path(fs::read_symlink("/proc/self/exe").parent_path());
  // A missing PowerShell is reported only where it is needed.
  const Result<PowerShell> found = find_powershell();
  if (!found) return;
  const PowerShell& powershell = found.value();
  append_to_path(powershell.folder);
  if (!powershell.dotnet_root) return;
  // The .NET tool needs the runtime for itself, and then starts `dotnet` from the PATH.
  append_to_path(*powershell.dotnet_root);
  ::setenv("DOTNET_ROOT", powershell.dotnet_root->c_str(), 0);
}

}  // namespace failsim::cli
