#include "tools/windows/gateway/coverage.h"

#include <algorithm>
#include <fstream>

#include <boost/json/serialize.hpp>
#include <fcntl.h>
#include <sys/file.h>

#include "cluster/base/unicode.h"
#include "node/base/log.h"
#include "storage/posix_file.h"
#include "tools/analysis/sweep/program/missing_commands.h"
#include "tools/base/errors.h"
#include "tools/windows/gateway/accounts.h"

namespace failsim::remote {
namespace {

constexpr std::size_t kMostRows = 1000;
constexpr std::size_t kLongestNameBytes = 120;
constexpr std::size_t kMostMissingBytes = 1 << 20;
constexpr std::size_t kLongestCallBytes = 8 << 10;

std::string kept_text(const std::string& text) {
  return as_one_line(cut_to_bytes(text, kLongestNameBytes));
}

void count_in(cli::json::array& rows, const Asked& asked) {
  const std::string kind = kept_text(asked.kind);
  std::string name = kept_text(asked.name);
  const auto find = [&] {
    return std::find_if(rows.begin(), rows.end(), [&](const cli::json::value& row) {
      return row.is_object() && cli::text_in(row.get_object(), "name") == name &&
             cli::text_in(row.get_object(), "kind") == kind &&
             cli::flag_in(row.get_object(), "is_there") == asked.is_there;
    });
  };
  auto row = find();
  if (row == rows.end() && rows.size() >= kMostRows) {
    name = "(others)";
    row = find();
  }
  if (row != rows.end()) {
    row->get_object()["count"] = cli::number_in(row->get_object(), "count") + 1;
    return;
  }
  rows.push_back({{"kind", kind}, {"name", name}, {"count", 1}, {"is_there", asked.is_there}});
}

void count_all(const cli::ClusterDirectory& directory, const std::vector<Asked>& asked) {
  const FileDescriptor lock(::open(remote_folder(directory).c_str(), O_RDONLY | O_CLOEXEC));
  if (::flock(lock.get(), LOCK_EX) != 0) cli::fail_errno("Counting a request failed", "");
  const cli::fs::path file = directory.coverage_file();
  const auto before = cli::parse_json(cli::read_file(file).value_or(""));
  cli::json::array rows = before && before->is_array() ? before->get_array() : cli::json::array();
  for (const Asked& one : asked) count_in(rows, one);
  cli::replace_file(file, cli::json::serialize(rows) + "\n");
}

}  // namespace

void note_missing_command(const cli::ClusterDirectory& directory, const std::string& call) {
  const cli::fs::path file = cli::sweep::missing_commands_file(directory);
  const std::optional<std::string> known = cli::read_file(file);
  if (!known) return;
  const std::string line =
      (known->size() > kMostMissingBytes ? "room for all failed calls"
                                         : as_one_line(cut_to_bytes(call, kLongestCallBytes))) +
      "\n";
  if (known->find(line) != std::string::npos) return;
  if (!(std::ofstream(file, std::ios::app) << line << std::flush))
    cli::fail_errno("Recording a missing command failed", "");
}

void note_asked(const cli::ClusterDirectory& directory, const std::vector<Asked>& asked) {
  if (asked.empty()) return;
  try {
    count_all(directory, asked);
  } catch (const cli::Failure& failure) {  // A full disk must not fail the request itself.
    node::log(node::Level::kWarning, "A request was not counted: " + failure.error.message);
  }
  const auto missing =
      std::find_if(asked.begin(), asked.end(), [](const Asked& one) { return !one.is_there; });
  if (missing == asked.end() || !cli::fs::exists(directory.strict_file())) return;
  cli::fail(Code::kNotFound,
            "failsim does not simulate the " + kept_text(missing->kind) + " " +
                kept_text(missing->name) + ", and this cluster runs in strict mode.",
            "'failsim coverage' lists everything that was requested but is not simulated.");
}

}  // namespace failsim::remote
