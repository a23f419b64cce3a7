#include "tools/windows/gateway/shell/powershell_mounts.h"

#include <algorithm>
#include <array>
#include <set>
#include <span>

#include <fnmatch.h>

#include "tools/base/errors.h"

namespace failsim::remote {
namespace {

constexpr const char* kCondaLibraries = "/usr/local/lib";

// These patterns match the entries of PowerShell's archive for Linux, which contains .NET.
constexpr std::array kPowerShellEntries = {"pwsh",
                                           "pwsh.*",
                                           "*.dll",
                                           "lib*.so",
                                           "createdump",
                                           "powershell.config.json",
                                           "Modules",
                                           "Schemas",
                                           "assets",
                                           "en-US",
                                           "ref",
                                           "LICENSE.txt",
                                           "ThirdPartyNotices.txt",
                                           "build.manifest*"};

// .NET needs ICU, OpenSSL and the C++ runtime, which the system may lack.
constexpr std::array kNeededLibraries = {"libicudata.so.*", "libicui18n.so.*", "libicuuc.so.*",
                                         "libssl.so.*",     "libcrypto.so.*",  "libstdc++.so.*",
                                         "libgcc_s.so.*",   "libz.so.*"};

// Mounts the entries of `folder` that match one of the patterns.
void mount_matching(const cli::fs::path& folder, std::span<const char* const> patterns,
                    const cli::fs::path& inside, std::vector<std::string>& words) {
  std::set<std::string> names;
  std::error_code error;
  for (const auto& entry : cli::fs::directory_iterator(folder, error))
    names.insert(entry.path().filename());
  if (error) {
    cli::fail(Code::kAccessDenied,
              "Reading " + folder.string() + " failed: " + error.message() + ".",
              cli::kInstallPowerShell);
  }
  const std::size_t hidden = std::erase_if(names, [patterns](const std::string& name) {
    return std::ranges::none_of(patterns, [&name](const char* pattern) {
      return ::fnmatch(pattern, name.c_str(), FNM_PERIOD) == 0;
    });
  });
  if (hidden == 0) {  // One mount is faster than hundreds.
    words.insert(words.end(), {"--ro-bind", folder, inside});
    return;
  }
  // An entry may be a dangling link.
  for (const std::string& name : names)
    words.insert(words.end(), {"--ro-bind-try", folder / name, inside / name});
}

}  // namespace

std::vector<std::string> powershell_mounts(const cli::PowerShell& powershell) {
  std::vector<std::string> words;
  const cli::fs::path inside = "/powershell";
  if (powershell.dotnet_root) {
    for (const char* part : {"pwsh", ".store/powershell"})
      words.insert(words.end(), {"--ro-bind", powershell.folder / part, inside / part});
    mount_matching(*powershell.dotnet_root, std::array{"dotnet", "host", "shared"}, "/dotnet",
                   words);
  } else {
    mount_matching(powershell.folder, kPowerShellEntries, inside, words);
  }
  if (powershell.conda_prefix) {
    mount_matching(*powershell.conda_prefix / "lib", kNeededLibraries, kCondaLibraries, words);
    words.insert(words.end(), {"--setenv", "LD_LIBRARY_PATH", kCondaLibraries});
  }
  return words;
}

}  // namespace failsim::remote
