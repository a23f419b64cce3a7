#include "tools/analysis/sweep/replay/fingerprint.h"

#include <set>
#include <sstream>

#include <boost/algorithm/string/join.hpp>
#include <unistd.h>

#include "cluster/base/units.h"
#include "tools/backend/client/registry.h"
#include "tools/base/file_text.h"

namespace failsim::cli::sweep {
namespace {

constexpr std::uintmax_t kLargestHashedFile = kMebibyte;

// A hash is text, because some readers of JSON round large numbers.
std::string digest_text(const std::string& content) {
  return std::to_string(stable_hash(content));
}

// Returns null for a file that may be receiving the output of this command, as with `> log`.
json::value file_digest(const fs::path& file) {
  std::error_code gone;
  const std::uintmax_t size = fs::file_size(file, gone);
  if (gone || size == 0 || fs::equivalent(file, "/dev/stdout", gone) ||
      fs::equivalent(file, "/dev/stderr", gone))
    return nullptr;
  if (size <= kLargestHashedFile) return json::value(digest_text(read_file(file).value_or("")));
  return json::array{size, std::to_string(fs::last_write_time(file).time_since_epoch().count())};
}

// Reports and clusters change by themselves. The size of the rest has already been checked.
std::set<fs::path> files_beside_script(const Options& options) {
  const fs::path folder = fs::proximate(fs::canonical(options.script->file).parent_path());
  std::set<fs::path> files;
  fs::recursive_directory_iterator entry(folder, fs::directory_options::skip_permission_denied);
  for (std::error_code absent; entry != fs::recursive_directory_iterator(); ++entry) {
    const fs::path& path = entry->path();
    if (path.filename() == ".git" || fs::equivalent(path, options.runs, absent) ||
        fs::exists(path / "sweep.json", absent) ||
        fs::exists(ClusterDirectory(path).token_file(), absent)) {
      entry.disable_recursion_pending();
    }
    files.insert(path.lexically_normal());
  }
  return files;
}

}  // namespace

std::set<fs::path> input_files(const Options& options) {
  std::set<fs::path> files(options.command.begin(), options.command.end());
  std::istringstream words(boost::join(options.command, " ") + " " + options.setup + " " +
                           boost::join(options.checks, " "));
  for (std::string word; words >> word;) files.insert(word);
  if (options.script) files.merge(files_beside_script(options));
  if (options.mocks) files.insert(options.mocks->file);
  std::erase_if(files, [](const fs::path& file) {
    std::error_code absent;
    return !fs::is_regular_file(file, absent) || ::access(file.c_str(), R_OK) != 0;
  });
  return files;
}

json::object fingerprint_of(const Options& options) {
  json::object files;
  for (const fs::path& file : input_files(options))
    files[as_one_line(file.string())] = file_digest(file);
  return {{"build", options.build},
          {"options", digest_text(options.replay)},
          {"cluster", digest_text(options.imported)},
          {"files", std::move(files)}};
}

std::optional<std::string> what_has_changed(const json::object& recorded, const json::object& now) {
  if (recorded.at("build") != now.at("build")) return "another build of failsim recorded it";
  if (recorded.at("options") != now.at("options")) return "the options or arguments have changed";
  if (recorded.at("cluster") != now.at("cluster")) return "the imported cluster has changed";
  const json::object& before = recorded.at("files").as_object();
  const json::object& after = now.at("files").as_object();
  for (const auto& [file, digest] : before) {
    if (digest.is_null() && !scenario::is_script_name(file)) continue;
    if (!after.contains(file)) return std::string(file) + " is gone";
    if (after.at(file) != digest) return std::string(file) + " has changed";
  }
  // Other new files are usually logs and results.
  for (const auto& [file, digest] : after) {
    if (scenario::is_script_name(file) && !before.contains(file))
      return std::string(file) + " is new";
  }
  return std::nullopt;
}

}  // namespace failsim::cli::sweep
