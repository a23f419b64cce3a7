#include "tools/analysis/sweep/program/mocks.h"

#include <algorithm>
#include <cctype>
#include <cstdlib>
#include <regex>
#include <set>

#include <boost/algorithm/string/join.hpp>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "tools/analysis/sweep/program/missing_commands.h"
#include "tools/analysis/sweep/program/program.h"
#include "tools/analysis/sweep/program/script_program.h"
#include "tools/analysis/sweep/replay/fingerprint.h"
#include "tools/backend/birth.h"
#include "tools/backend/script_programs.h"
#include "tools/base/draft.h"
#include "tools/base/errors.h"
#include "tools/base/file_text.h"
#include "tools/base/files.h"
#include "tools/base/json.h"

namespace failsim::cli::sweep {
namespace {

constexpr std::chrono::minutes kMocksCheckLimit{1};

constexpr const char* kMocksTemplateHead =
    R"(# These are mocks for what the run called and failsim lacks. Load them with --mocks FILE.
#
# Replace each line Complete-ThisMock by what the command should do and return, or delete the
# function. An empty function accepts any arguments, and does nothing. failsim trusts your mocks,
# so a command that changes the cluster, such as a restart, must call a cmdlet that does the same.
)";

// Only such a name can be written into PowerShell code, and be the name of a folder.
bool is_plain_command_name(const std::string& name) {
  return !name.empty() && std::isalnum(static_cast<unsigned char>(name.front())) != 0 &&
         std::ranges::all_of(name, [](unsigned char character) {
           return std::isalnum(character) != 0 || character == '_' || character == '.' ||
                  character == '-';
         });
}

std::string mock_for(const std::string& call) {
  const std::string kind = call.substr(0, call.find(' '));
  const std::string name = call.substr(call.find(' ') + 1);
  // The name of a COM class has a dot, and that of a WMI class has none.
  const bool is_function = kind == "cmdlet" || (kind == "class" && name.find('.') != name.npos);
  if (is_plain_command_name(name) && is_function)
    return "function " + name + " {\n    Complete-ThisMock\n}\n";
  if (is_plain_command_name(name) && kind == "module") {
    return "# Enable the next line to let the script import this module. Its commands need mocks, "
           "too.\n# $MockedModules += '" +
           name + "'\n";
  }
  return "# failsim lacks the " + as_one_line(call) + ". Mock the command that uses it.\n";
}

// Other PowerShells load FailsimRun only when they look for a command (overrides/FailsimTrigger).
// That is too late for a script that fails at its #Requires line.
void wrap_powershell(const fs::path& folder) {
  const std::optional<fs::path> powershell = find_program("pwsh");
  const std::optional<fs::path> overrides = shared_folder("sweep");
  if (!powershell || !overrides) return;
  make_directories(folder);
  replace_file(folder / "pwsh", "#!/bin/sh\nexec " +
                                    shell_word(fs::absolute(*powershell).string()) +
                                    " -ConfigurationFile " +
                                    shell_word((*overrides / "run.pssc").string()) + " \"$@\"\n");
  fs::permissions(folder / "pwsh", fs::perms::owner_all);
  ::setenv("PATH", in_front_of("PATH", folder, ':').c_str(), 1);
}

// An import may pin a version, so a mocked module has each version that the program mentions. The
// highest satisfies any minimum.
std::set<std::string> module_versions(const Options& options) {
  static const std::regex kVersion(R"(\b\d{1,9}(\.\d{1,9}){1,3}\b)");
  constexpr std::size_t kMostVersions = 100;
  std::vector<std::string> texts = {boost::join(options.command, " ")};
  for (const fs::path& file : input_files(options)) {
    if (failsim::folded(file.extension().string()).starts_with(".ps"))
      texts.push_back(read_file(file).value_or(""));
  }
  std::set<std::string> versions = {"9999.0"};
  for (std::string& text : texts) {
    std::erase(text, '\0');  // In UTF-16, a zero follows each of these letters.
    for (std::sregex_iterator one(text.begin(), text.end(), kVersion), end;
         one != end && versions.size() < kMostVersions; ++one)
      versions.insert(one->str());
  }
  return versions;
}

std::string read_script(const fs::path& file, const std::string& encoding) {
  scenario::DecodedText decoded = scenario::decode_script(read_file(file).value_or(""), encoding);
  if (decoded.problem)
    fail_usage(scenario::to_line(as_one_line(file.string()), *decoded.problem), "");
  return std::move(decoded.text);
}

// The sandbox sees only the copy of the mocks, so the files that they name are copied, too.
void copy_neighbours(const Mocks& mocks, const std::string& encoding, const fs::path& folder) {
  const std::string text = failsim::folded(mocks.text);
  if (text.find("$psscriptroot") == std::string::npos) return;
  const fs::path source = fs::absolute(mocks.file).parent_path();
  static const std::regex kPath(
      R"(\$psscriptroot[)}"]*(?:[\\/]|\s+(?:-childpath\s+)?['"]?)([\w.\\/-]{1,200}))",
      std::regex::icase);
  for (std::sregex_iterator one(mocks.text.begin(), mocks.text.end(), kPath), end; one != end;
       ++one) {
    std::string name = one->str(1);
    std::ranges::replace(name, '\\', '/');
    const fs::path relative = fs::path(name).lexically_normal().relative_path();
    if (relative.empty() || *relative.begin() == ".." || !fs::is_regular_file(source / relative))
      continue;
    make_directories((folder / relative).parent_path());
    replace_file(folder / relative, scenario::is_script_name(name)
                                        ? read_script(source / relative, encoding)
                                        : read_file(source / relative).value_or(""));
  }
}

}  // namespace

Mocks read_mocks(const fs::path& file, const std::string& encoding) {
  const std::string name = "The mocks file \"" + as_one_line(file.string()) + "\"";
  check_readable_file(name, file);
  put_script_programs_on_path();
  const Result<PowerShell> powershell = cli::find_powershell();
  if (!powershell) fail(powershell.error());
  const Result<fs::path> modules = powershell_modules();
  if (!modules) fail(modules.error());
  const fs::path copy = fs::temp_directory_path() / ("failsim-mocks-" + random_hex(8));
  const DraftGuard remover(copy);
  replace_file(copy, read_script(file, encoding));
  const ProgramEnd end =
      run_program({powershell.value().folder / "pwsh", "-NoProfile", "-NonInteractive", "-File",
                   modules.value() / "FailsimRun/read_mocks.ps1", fs::absolute(copy)},
                  {}, kMocksCheckLimit);
  const std::optional<json::object> read = parse_object(end.output);
  if (end.exit != 0 || !read)
    fail(Code::kInvalidData, name + " could not be read: PowerShell " + ending_text(end), "");
  if (read->contains("error")) fail_usage(name + " " + as_one_line(text_in(*read, "error")), "");
  Mocks mocks{.file = file, .text = text_in(*read, "text")};
  for (const json::value& one : array_in(*read, "functions")) mocks.functions.push_back(plain(one));
  for (const json::value& one : array_in(*read, "programs")) {
    if (is_plain_command_name(plain(one))) mocks.programs.push_back(plain(one));
  }
  for (const json::value& one : array_in(*read, "modules")) {
    if (!is_plain_command_name(mocks.modules.emplace_back(plain(one))))
      fail_usage(name + " lists \"" + shortened(plain(one)) + "\", which is no module's name.", "");
  }
  return mocks;
}

void prepare_powershells(const Options& options, const fs::path& scratch) {
  const std::optional<Mocks>& mocks = options.mocks;
  wrap_powershell(scratch / "wrapper");
  // A command gets the file of its own cluster. Until then, the calls are not recorded.
  ::setenv(kMissingVariable, "/dev/null", 1);
  ::unsetenv(kMocksVariable);
  if (!mocks) return;
  const fs::path folder = scratch / "mocks";
  make_directories(folder / "programs");
  copy_neighbours(*mocks, options.encoding, folder);
  replace_file(folder / "mocks.ps1", mocks->text);
  replace_file(folder / "mocks.source", fs::absolute(mocks->file).string());
  // Only a file has an exit code, and sets $? by it.
  for (const std::string& program : mocks->programs) {
    const std::string call = "& 'Mock-" + program + "' @args";
    std::string script = "$global:LASTEXITCODE = 0\nif ($MyInvocation.ExpectingInput) { $input | ";
    script.append(call).append(" } else { ").append(call).append(" }\nexit $global:LASTEXITCODE\n");
    replace_file(folder / "programs" / ("Mock-" + failsim::folded(program) + ".ps1"), script);
  }
  for (const std::string& version :
       mocks->modules.empty() ? std::set<std::string>() : module_versions(options)) {
    for (const std::string& module : mocks->modules) {
      make_directories(folder / module / version);
      replace_file(folder / module / version / (module + ".psd1"),
                   "@{ ModuleVersion = '" + version + "' }\n");
    }
  }
  ::setenv(kMocksVariable, folder.c_str(), 1);
  ::setenv("PSModulePath", in_front_of("PSModulePath", folder, ':').c_str(), 1);
}

std::string mocks_template(const std::vector<std::string>& missing) {
  std::string text = kMocksTemplateHead;
  std::set<std::string> written;
  for (const std::string& call : missing) {
    if (written.insert(failsim::folded(call)).second) text += "\n" + mock_for(call);
  }
  return text;
}

}  // namespace failsim::cli::sweep
