// The commands that install PowerShell for the user, and start it with failsim's modules.
#include <cstdlib>

#include <boost/algorithm/string/trim.hpp>
#include <unistd.h>

#include "tools/analysis/sweep/program/host_protection.h"
#include "tools/backend/birth.h"
#include "tools/backend/script_programs.h"
#include "tools/base/spawn.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

fs::path powershell_program() {
  const Result<PowerShell> powershell = find_powershell();
  if (!powershell) fail(powershell.error());
  return powershell.value().folder / "pwsh";
}

int install_powershell(Context& context, const Arguments& /*arguments*/) {
  const std::optional<fs::path> installer = shared_folder("install-powershell");
  if (!installer) {
    fail(Code::kNotFound, "The script install-powershell is missing.",
         "Build or install all of failsim.");
  }
  const std::optional<fs::path> folder = user_powershell_folder();
  if (!folder) {
    fail(Code::kNotFound, "There is no home directory to install PowerShell in.",
         "Set HOME or XDG_DATA_HOME.");
  }
  context.output().message("Installing PowerShell in " + folder->string() + ".");
  const Result<Finished> finished = run_and_capture({installer->string(), folder->string()});
  if (!finished) fail(finished.error());
  if (!finished.value().has_succeeded) {
    fail(Code::kOperationAborted,
         "PowerShell was not installed. " + boost::trim_copy(finished.value().printed),
         "Correct that, and repeat: failsim powershell install");
  }
  const fs::path program = powershell_program();
  context.output().message("PowerShell is installed. Start it with: failsim powershell start");
  if (context.json()) context.output().data(json::object{{"program", program.string()}});
  return 0;
}

int start_powershell(Context& context, const Arguments& arguments) {
  std::vector<std::string> words = arguments.all(kCommandArgument);
  words.insert(words.begin(), powershell_program());
  if (!sweep::put_modules_on_path()) {
    fail(Code::kNotFound, "The PowerShell modules of failsim cannot be put on PSModulePath.",
         "Install all of failsim, at a path without a colon.");
  }
  put_script_programs_on_path();
  if (!context.options().directory.empty()) {
    ::setenv("FAILSIM_CLUSTER", fs::weakly_canonical(context.directory().path()).c_str(), 1);
  } else if (!context.options().cluster.empty()) {
    ::setenv("FAILSIM_CLUSTER", context.options().cluster.c_str(), 1);
  }
  execute(pointers_to(words).data());
  fail_errno("Starting " + words.front() + " failed", kInstallPowerShell);
}

}  // namespace

std::vector<Verb> powershell_verbs() {
  return {
      {"powershell",
       "Install or start PowerShell",
       {},
       "  failsim powershell install\n  failsim powershell start\n",
       {}},
      {"powershell install",
       "Install PowerShell for this user, with micromamba or else the .NET 11 SDK",
       {},
       "  failsim powershell install\n",
       install_powershell},
      {"powershell start",
       "Start PowerShell with failsim's modules, on this machine and without a sandbox",
       {repeated_positional(kCommandArgument, "After `--`: the arguments of pwsh")},
       "  failsim powershell start\n  failsim powershell start -- -Command Get-ClusterNode\n",
       start_powershell},
  };
}

}  // namespace failsim::cli
