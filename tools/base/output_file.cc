#include "tools/base/output_file.h"

#include <cerrno>
#include <cstdio>
#include <fstream>
#include <optional>
#include <utility>

#include <unistd.h>

#include "cluster/base/units.h"
#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

constexpr const char* kChooseOutput = "Choose another name, or remove the file.";

// The caller has opened such a path for this purpose. Opening it again would truncate a file that
// the caller appends to.
std::optional<int> inherited_descriptor(const fs::path& path) {
  if (path == "/dev/stdout") return STDOUT_FILENO;
  if (path == "/dev/stderr") return STDERR_FILENO;
  if (path.parent_path() != "/dev/fd" && path.parent_path() != "/proc/self/fd") return std::nullopt;
  const Result<std::uint64_t> number = parse_count(path.filename().string(), 0, INT32_MAX);
  return number ? std::optional(static_cast<int>(number.value())) : std::nullopt;
}

std::string first_bytes_of(const fs::path& path) {
  std::string bytes(std::size_t{64} << 10, '\0');
  std::ifstream file(path, std::ios::binary);
  if (!file) fail_errno("Reading " + path.string() + " failed", kChooseOutput);
  file.read(bytes.data(), std::ssize(bytes));
  bytes.resize(static_cast<std::size_t>(file.gcount()));
  return bytes;
}

[[noreturn]] void fail_to_write_output(const fs::path& path) {
  fail_errno("Writing " + path.string() + " failed", "Choose a writable file.");
}

}  // namespace

void check_replaceable(const fs::path& path, const OutputKind& kind) {
  std::error_code absent;
  const fs::file_status found =
      kind.is_atomic ? fs::symlink_status(path, absent) : fs::status(path, absent);
  if (!fs::exists(found)) return;
  if (!fs::is_regular_file(found)) {
    if (!kind.is_atomic && !fs::is_directory(found) && !fs::is_block_file(found)) return;
    fail_usage(path.string() + " exists and is not a regular file.",
               std::string("Choose another name for ") + kind.name + ".");
  }
  if (inherited_descriptor(path)) return;
  const std::string beginning = first_bytes_of(path);
  if (beginning.empty()) return;
  if (kind.is_earlier_output == nullptr)
    fail(Code::kAlreadyExists, path.string() + " already exists.", kChooseOutput);
  if (kind.is_earlier_output(beginning)) return;
  fail(Code::kAlreadyExists,
       path.string() + " already exists and is not " + kind.name + ", so it is not replaced.",
       kChooseOutput);
}

OutputFile::OutputFile(fs::path path, const OutputKind& kind,
                       const std::vector<std::string>& inputs)
    : path_(std::move(path)), kind_(kind) {
  if (path_.empty()) fail_usage("The name of the output file is empty.", "Name a file.");
  std::error_code absent;
  for (const std::string& input : inputs) {
    if (!fs::equivalent(path_, input, absent)) continue;
    fail_usage(path_.string() + " is an input of this command, so it cannot be its output.",
               "Choose another name for the output.");
  }
  check_replaceable(path_, kind_);
  if (!kind_.is_atomic) {
    if (inherited_descriptor(path_) || ::access(path_.c_str(), W_OK) == 0) return;
    if (errno != ENOENT) fail_to_write_output(path_);
  }
  if (::access(fs::absolute(path_).parent_path().c_str(), W_OK) != 0) fail_to_write_output(path_);
}

void OutputFile::write(std::string_view content) const {
  check_replaceable(path_, kind_);
  if (kind_.is_atomic) return replace_file(path_, content);
  const std::optional<int> descriptor = inherited_descriptor(path_);
  std::FILE* file = descriptor ? ::fdopen(::dup(*descriptor), "w") : std::fopen(path_.c_str(), "w");
  if (file == nullptr) fail_to_write_output(path_);
  const bool is_written = std::fwrite(content.data(), 1, content.size(), file) == content.size();
  if (std::fclose(file) != 0 || !is_written) fail_to_write_output(path_);
}

}  // namespace failsim::cli
