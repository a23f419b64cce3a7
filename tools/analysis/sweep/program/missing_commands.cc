#include "tools/analysis/sweep/program/missing_commands.h"

#include <set>
#include <sstream>

#include "cluster/base/unicode.h"
#include "tools/base/errors.h"
#include "tools/base/files.h"

namespace failsim::cli::sweep {

std::vector<std::string> read_missing_commands(const ClusterDirectory& directory) {
  const fs::path file = missing_commands_file(directory);
  const std::optional<std::string> text = read_file(file);
  if (!text) fail(Code::kInvalidState, "The program has removed " + file.string() + ".", "");
  std::set<std::string> calls;
  std::istringstream lines(*text);
  for (std::string line; std::getline(lines, line);) calls.insert(as_one_line(line));
  return {calls.begin(), calls.end()};
}

}  // namespace failsim::cli::sweep
