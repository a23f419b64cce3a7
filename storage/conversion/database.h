// Converts one copy of the cluster database from an older store format to today's, in memory.
// Everything that reads such a copy calls this: `up`, `restore`, `reset --to`, and the commands
// that read a stopped cluster. This file is pure.
#pragma once

#include <span>

#include "storage/store.h"

namespace failsim::conversion {

inline bool is_older(const StoreContent& store) {
  return store.identity.format < kStoreFormat;
}

enum class RefusedRequests : bool { kStop, kDiscard };

// Returns the copy in the form of a Raft snapshot: all log entries are applied, and none is kept,
// so no node ever applies an entry of an older release. A copy in today's format is returned as it
// is.
//
// The entries after the applied index are applied with today's rules. If these refuse a request, a
// client may have been told that it succeeded, so the conversion stops with an error that names the
// request. `others` are the remaining stores, which may show that the request had been refused.
Result<StoreContent> converted(StoreContent store, std::span<const StoreContent> others = {},
                               RefusedRequests refused = RefusedRequests::kStop);

}  // namespace failsim::conversion
