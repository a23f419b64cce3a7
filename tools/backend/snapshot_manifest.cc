#include "tools/backend/snapshot_manifest.h"

#include <algorithm>

#include <boost/json/serialize.hpp>

#include "cluster/raft/checksum.h"
#include "storage/posix_file.h"
#include "tools/backend/client/directory.h"
#include "tools/backend/operations/store_content.h"
#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

constexpr const char* kSnapshotManifest = "snapshot.json";

[[noreturn]] void fail_damaged_snapshot(const fs::path& snapshot, const std::string& problem) {
  fail(Code::kInvalidData,
       "The snapshot " + snapshot.filename().string() +
           " is damaged, so it was not restored: " + problem,
       "Replace " + snapshot.string() + " with an intact copy, or save the snapshot again.");
}

void require_in_snapshot(const fs::path& snapshot, const fs::path& name) {
  if (!fs::exists(snapshot / name)) fail_damaged_snapshot(snapshot, name.string() + " is missing.");
}

json::value size_and_checksum(const fs::path& path) {
  const auto file = must(MappedFile::open(path.string()));
  if (file == nullptr) fail(Code::kNotFound, path.string() + " has disappeared.", "");
  const std::string_view bytes = file->bytes();
  return json::object{{"bytes", bytes.size()}, {"crc32c", raft::crc32c(0, bytes)}};
}

void verify_database(const fs::path& snapshot, const std::string& member) {
  require_in_snapshot(snapshot, member + "/db");
  // RocksDB opens without its write-ahead log, and then lacks the newest writes.
  if (files_below(snapshot / member / "db", ".log").empty()) {
    fail_damaged_snapshot(snapshot, "the write-ahead log in " + member + "/db is missing.");
  }
  if (const Result<Recording> content = dump_folder(snapshot / member); !content)
    fail_damaged_snapshot(snapshot, "reading " + member + "/db failed: " + content.error().message);
}

void verify_without_checksums(const fs::path& snapshot, const json::object& manifest) {
  const ClusterDirectory saved(snapshot);
  require_in_snapshot(snapshot, saved.cluster_file().filename());
  saved.description();  // It throws if the file is damaged.
  require_in_snapshot(snapshot, "volume/redo.log");
  const json::array& stopped = array_in(manifest, "stopped");
  for (const NodeId member : saved.members()) {
    // A stopped member may have had no usable database when the snapshot was saved.
    const std::string name = node_name(member);
    if (std::ranges::count(stopped, json::value(name)) == 0) verify_database(snapshot, name);
  }
}

}  // namespace

void write_manifest(const fs::path& snapshot, json::object manifest) {
  json::object& files = manifest["files"].emplace_object();
  for (const fs::directory_entry& entry : fs::recursive_directory_iterator(snapshot)) {
    if (!entry.is_regular_file()) continue;
    files[entry.path().lexically_relative(snapshot).string()] = size_and_checksum(entry.path());
  }
  replace_file(snapshot / kSnapshotManifest, json::serialize(manifest) + "\n");
}

std::optional<json::object> read_manifest(const fs::path& snapshot) {
  auto manifest = parse_object(read_own_file(snapshot / kSnapshotManifest).value_or(""));
  if (manifest && !manifest->contains("node")) return std::nullopt;
  return manifest;
}

json::object verified_manifest(const fs::path& snapshot) {
  require_in_snapshot(snapshot, kSnapshotManifest);
  std::optional<json::object> manifest = read_manifest(snapshot);
  if (!manifest)
    fail_damaged_snapshot(snapshot, std::string(kSnapshotManifest) + " is unreadable.");
  const json::object& files = object_in(*manifest, "files"_opt);
  if (files.empty()) verify_without_checksums(snapshot, *manifest);
  for (const auto& [key, saved] : files) {
    const std::string name(key);
    require_in_snapshot(snapshot, name);
    if (size_and_checksum(snapshot / name) == saved) continue;
    fail_damaged_snapshot(snapshot, name + " has changed since it was saved.");
  }
  return std::move(*manifest);
}

}  // namespace failsim::cli
