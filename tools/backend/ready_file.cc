#include "tools/backend/ready_file.h"

#include <boost/json/serialize.hpp>

#include "tools/backend/owned_files.h"
#include "tools/base/errors.h"
#include "tools/base/output_file.h"

namespace failsim::cli {
namespace {

bool is_ready_file(std::string_view text) {
  const std::optional<json::object> ready = parse_object(text);
  return ready && ready->contains("token") && ready->contains("token_file") &&
         ready->contains("directory");
}

constexpr OutputKind kReadyFileKind = {"a ready file", is_ready_file, true};

}  // namespace

void check_ready_file(const fs::path& file, const ClusterDirectory& directory) {
  check_replaceable(file, kReadyFileKind);
  if (!is_reserved_path(directory, file)) return;
  fail_usage("--ready-file cannot be " + file.string() + ", which the cluster uses itself.",
             "Choose another name.");
}

void clear_ready_file(const fs::path& file) {
  const OutputFile checked(file, kReadyFileKind);
  remove_file(file);
}

void write_ready_file(const fs::path& file, const ClusterDirectory& directory,
                      json::object endpoints) {
  endpoints["token"] = directory.token();
  OutputFile(file, kReadyFileKind).write(json::serialize(endpoints) + "\n");
}

void remove_ready_file(const fs::path& file, const ClusterDirectory& directory) {
  std::error_code absent;
  if (!fs::is_regular_file(fs::symlink_status(file, absent))) return;
  const std::optional<json::object> ready = parse_object(read_file(file).value_or(""));
  if (ready && text_in(*ready, "directory"_opt) == directory.path()) remove_file(file);
}

}  // namespace failsim::cli
