#include "tools/analysis/sweep/program/missing_commands.h"

#include <set>
#include <sstream>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "tools/analysis/sweep/run.h"
#include "tools/base/errors.h"
#include "tools/base/files.h"

namespace failsim::cli::sweep {

void read_unseen_calls(const ClusterDirectory& directory, Run& run) {
  const fs::path file = missing_commands_file(directory);
  const std::optional<std::string> text = read_file(file);
  if (!text) fail(Code::kInvalidState, "The program has removed " + file.string() + ".", "");
  std::set<std::string> calls;
  std::istringstream lines(*text);
  const ClusterNames names = directory.names();
  for (std::string line; std::getline(lines, line);) {
    const std::optional<json::object> note = parse_object(line);
    if (!note) {
      calls.insert(as_one_line(line));
    } else if (Request call = describe_failed_call(*note, names);
               call.time_ns <= run.ended_ns + kMicrosecond) {
      run.failed_calls.push_back(std::move(call));  // The later ones are those of --check.
    }
  }
  run.program.missing_commands = {calls.begin(), calls.end()};
}

}  // namespace failsim::cli::sweep
