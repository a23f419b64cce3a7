// Writes and checks the manifest of a snapshot, which has the size and checksum of every file.
// `snapshot` is the snapshot's folder.
#pragma once

#include <optional>

#include "tools/base/files.h"
#include "tools/base/json.h"

namespace failsim::cli {

// Adds the files that are in the folder now to `manifest`, and writes it.
void write_manifest(const fs::path& snapshot, json::object manifest);

// Returns nothing if the manifest is missing or unreadable.
std::optional<json::object> read_manifest(const fs::path& snapshot);

// Returns the manifest, or throws a Failure that names a missing or changed file. The manifest of
// an older release lists no files, so the cluster databases are opened instead.
json::object verified_manifest(const fs::path& snapshot);

}  // namespace failsim::cli
