// The disk of a node: one atomic batch after another, and everything back when it is opened again.
//
// Implementations: RocksStore (RocksDB, the process world) and MemoryStore (the virtual world,
// which can lose unsynced batches). Neither interprets what it stores beyond the log's order.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "cluster/base/durable.h"
#include "cluster/base/error.h"
#include "cluster/base/incarnation.h"
#include "cluster/member.h"
#include "cluster/proto/state.pb.h"

namespace failsim {

// tests/e2e/stores/README.md lists the formats.
inline constexpr std::uint32_t kStoreFormat = 15;

// What a store was formatted with, and how often a process has opened it.
struct StoreIdentity {
  NodeId node = kNoNode;
  StoreId store_id = 0;
  pb::Bootstrap bootstrap;
  std::uint64_t starts = 0;  // including this one; synced before open returns
  std::uint32_t format = kStoreFormat;  // Only the conversion reads a store of an older one.
  bool is_retired = false;              // Its node was told that the store is superseded.
};

// Returns the configuration of the store's member, as far as the identity determines it.
inline MemberConfig member_of(const StoreIdentity& identity) {
  MemberConfig member;
  member.self = identity.node;
  member.store_id = identity.store_id;
  member.bootstrap = identity.bootstrap;
  return member;
}

// What a store holds, for people who look at it.
struct StoreContent {
  StoreIdentity identity;
  Recovered recovered;
  // If the write-ahead log is damaged, `recovered` has only what precedes the damage.
  std::optional<Error> damage = {};
};

// Returns false if the store is a copy from before that process of its node started.
inline bool was_opened_by(const Recovered& database, Incarnation process) {
  const std::uint64_t start = start_of(process);
  return start != 0 && start <= database.starts.size() &&
         database.starts[start - 1].instance == instance_of(process);
}

class Store {
 public:
  virtual ~Store() = default;

  virtual const StoreIdentity& identity() const = 0;
  // What was written before; to be called once, before the first write. kInvalidState if a process
  // was told that the store is superseded.
  virtual Result<Recovered> recover() = 0;
  // Writes the batch atomically, synced if batch.needs_sync(). After an error no further write is
  // ever attempted: the caller ends its part.
  virtual std::optional<Error> write(const DurableBatch& batch) = 0;
};

// Why a store that was superseded is not opened; `which`: "The store in ...".
inline Error superseded_store(const std::string& which) {
  return {Code::kInvalidState,
          which +
              " is superseded: it lacks writes that its node has acknowledged, so it is an older "
              "copy, or its disk has lost data.",
          "Restore the node's latest database, or replace the node: 'failsim node evict', "
          "then 'failsim node add'."};
}

}  // namespace failsim
