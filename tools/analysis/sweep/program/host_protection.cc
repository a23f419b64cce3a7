#include "tools/analysis/sweep/program/host_protection.h"

#include <cstdlib>
#include <fstream>
#include <set>
#include <sstream>
#include <stdexcept>

#include <boost/algorithm/string/join.hpp>
#include <boost/algorithm/string/trim.hpp>
#include <regex.h>

#include "cluster/base/units.h"
#include "tools/analysis/sweep/program/program.h"
#include "tools/backend/birth.h"
#include "tools/base/errors.h"

namespace failsim::cli::sweep {
namespace {

constexpr const char* kPowerCommands[] = {"shutdown", "shutdown.exe", "reboot", "poweroff", "halt"};
// These have other uses, so they are replaced only if they are installed.
constexpr const char* kServiceManagers[] = {"systemctl", "init", "telinit"};
// PowerShell adds the folder of its own modules right after this one in PSModulePath. If this one
// is missing, it adds both at the front.
constexpr const char* kSharedModules = "/usr/local/share/powershell/Modules";
constexpr std::size_t kScannedBytes = std::size_t{1} << 20;
constexpr std::chrono::minutes kPowerShellCheckLimit{1};

void prepend_to_search_path(const char* variable, const std::string& folders) {
  ::setenv(variable, in_front_of(variable, folders, ':').c_str(), 1);
}

// Returns false if the replacements are missing or cannot be put on the search paths.
bool replace_power_commands(const fs::path& folder) {
  const std::optional<fs::path> overrides = shared_folder("sweep");
  if (!overrides) return false;
  make_directories(folder);
  const fs::path script = *overrides / "power-command";
  for (const char* name : kPowerCommands) fs::create_symlink(script, folder / name);
  for (const char* name : kServiceManagers) {
    if (find_program(name)) fs::create_symlink(script, folder / name);
  }
  prepend_to_search_path("PATH", folder);
  return put_modules_on_path() && find_program("shutdown") == folder / "shutdown";
}

// Returns the first match of a POSIX extended regular expression.
std::optional<std::string> first_match(const std::string& pattern, const std::string& text) {
  regex_t expression;
  if (::regcomp(&expression, pattern.c_str(), REG_EXTENDED | REG_NEWLINE) != 0) {
    throw std::logic_error("The regular expression " + pattern + " is invalid.");
  }
  regmatch_t match;
  const bool is_found = ::regexec(&expression, text.c_str(), 1, &match, 0) == 0;
  ::regfree(&expression);
  if (!is_found) return std::nullopt;
  return std::string(text.begin() + match.rm_so, text.begin() + match.rm_eo);
}

// Returns the user's command lines, followed by the text files that they name.
std::string command_texts(const Options& options) {
  std::string text = boost::join(options.command, " ") + "\n" + options.setup + "\n" +
                     boost::join(options.checks, "\n");
  std::set<std::string> words(options.command.begin(), options.command.end());
  std::istringstream lines(text);
  for (std::string word; lines >> word;) words.insert(word);
  for (const std::string& word : words) {
    std::error_code not_a_file;
    if (!fs::is_regular_file(word, not_a_file)) continue;
    std::string content(kScannedBytes, '\0');
    std::ifstream file(word);
    content.resize(static_cast<std::size_t>(file.read(content.data(), kScannedBytes).gcount()));
    if (content.find('\0') == std::string::npos) text.append("\n").append(content);
  }
  return text;
}

// Finds a power command that is named by its path, or a change of the environment that drops the
// replacements.
std::optional<std::string> find_bypass(const std::string& text) {
  std::string names = "(tel)?init +[06]|systemctl +(reboot|poweroff|halt)";
  for (const char* name : kPowerCommands) names.append("|").append(name);
  return first_match(
      "/s?bin/(" + names + R"()\b|\b(sudo|doas|su|pkexec) .*\b(pwsh|)" + names +
          R"()\b|\benv +(-i|-|--ignore-environment) |-UseNewEnvironment|)"
          R"(\b(ba|pw)?sh +(-lc?|--login|-Login)\b|)"
          R"((unset|-u) +(PSModule)?PATH\b|((^|[ ;])(PSModule)?PATH=|[Ee]nv:(PSModule)?PATH *= *)[^$ ]+( |$))",
      text);
}

// Returns the PowerShell that the command is most likely to start.
std::optional<fs::path> find_powershell(const Options& options, const std::string& text) {
  for (const std::string& word : options.command) {
    if (!first_match("^(pwsh(-preview|-lts)?|powershell)$", fs::path(word).filename())) continue;
    if (auto program = find_program(word)) return program;
  }
  return first_match(R"(\bpwsh\b|\.ps1\b)", text) ? find_program("pwsh") : std::nullopt;
}

// Another release of PowerShell may search for modules in another order. This only looks the
// cmdlets up, after Get-Location has loaded the module that would contain them.
bool hides_power_cmdlets(const fs::path& powershell) {
  constexpr const char* kCheck =
      "$null = Get-Location; exit $ExecutionContext.InvokeCommand.GetCmdlets('*-Computer').Count";
  return run_program({powershell, "-NoProfile", "-NonInteractive", "-Command", kCheck}, {},
                     kPowerShellCheckLimit)
             .exit == 0;
}

}  // namespace

bool put_modules_on_path() {
  const Result<fs::path> modules = powershell_modules();
  const std::optional<fs::path> overrides = shared_folder("sweep");
  if (!modules || !overrides || overrides->string().find(':') != std::string::npos) return false;
  prepend_to_search_path(
      "PSModulePath", overrides->string() + ":" + modules.value().string() + ":" + kSharedModules);
  return true;
}

std::vector<std::string> protect_host(const Options& options, const fs::path& folder) {
  const std::string risk = " The command could restart or stop this machine.";
  if (!replace_power_commands(folder)) {
    return {
        "Warning: The sweep cannot replace `shutdown` and Restart-Computer. Check that failsim is "
        "completely installed, and that its path and TMPDIR have no colon." +
        risk};
  }
  std::vector<std::string> warnings;
  const std::string text = command_texts(options);
  if (const std::optional<std::string> bypass = find_bypass(text)) {
    warnings.push_back("Warning: `" + shortened(boost::trim_copy(*bypass)) +
                       "` bypasses the sweep's replacements for `shutdown` and Restart-Computer." +
                       risk);
  }
  const std::optional<fs::path> powershell = find_powershell(options, text);
  if (powershell && !hides_power_cmdlets(*powershell)) {
    warnings.push_back("Warning: The sweep cannot replace Restart-Computer and Stop-Computer in " +
                       powershell->string() + "." + risk);
  }
  return warnings;
}

}  // namespace failsim::cli::sweep
