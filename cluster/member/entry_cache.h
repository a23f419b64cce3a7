// Caches recently used Raft log entries together with their parsed commands.
//
// A member inspects an entry when it arrives, at failpoints, and when it is applied. With this
// cache the entry is copied and parsed once for all of those uses, and for all members that share
// the cache. Not thread-safe.
#pragma once

#include <cstddef>
#include <memory>
#include <utility>
#include <vector>

#include "cluster/base/durable.h"
#include "cluster/proto/command.pb.h"

namespace failsim {

using CommandPtr = std::shared_ptr<const pb::Command>;

class EntryCache {
 public:
  struct Kept {
    EntryPtr entry;
    CommandPtr command;  // null if it has none, as the first of a term, or its bytes are none
  };

  explicit EntryCache(std::size_t entries = 256) : kept_(entries) {}

  // Returns the cached copy of this entry, adding it if needed. Valid until the next call.
  const Kept& keep(const pb::LogEntry& entry) {
    Kept& kept = kept_[entry.index() % kept_.size()];
    if (kept.entry != nullptr && is_same(*kept.entry, entry)) return kept;
    auto command = std::make_shared<pb::Command>();
    const bool is_one = !entry.command().empty() && command->ParseFromString(entry.command());
    kept = {std::make_shared<const pb::LogEntry>(entry), is_one ? std::move(command) : nullptr};
    return kept;
  }

  static bool is_same(const pb::LogEntry& one, const pb::LogEntry& other) {
    if (&one == &other) return true;
    if (one.has_configuration() || other.has_configuration()) {
      return one.SerializeAsString() == other.SerializeAsString();
    }
    return one.index() == other.index() && one.term() == other.term() &&
           one.checksum() == other.checksum() && one.command() == other.command();
  }

 private:
  std::vector<Kept> kept_;  // by the index of the entry
};

}  // namespace failsim
