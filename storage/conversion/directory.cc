#include "storage/conversion/directory.h"

#include <algorithm>
#include <string>
#include <utility>

#include "cluster/base/names.h"
#include "storage/conversion/database.h"
#include "storage/conversion/new_start.h"
#include "storage/posix_file.h"
#include "storage/rocks_store.h"
#include "storage/volume_files.h"

namespace failsim::conversion {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kNewStore = "db.converted";

std::vector<NodeId> members_with_directory(const fs::path& directory) {
  std::vector<NodeId> members;
  for (NodeId member = 1; member <= kLastMember; ++member) {
    if (fs::is_directory(directory / node_name(member))) members.push_back(member);
  }
  return members;
}

// Returns nothing if the cluster can start without this store.
std::optional<Error> refusal_of_unreadable(const DirectoryOptions& options, NodeId member,
                                           Error error) {
  if (std::ranges::count(options.started, member) == 0) return std::nullopt;
  if (!options.is_snapshot)
    error.next += " To start the other nodes, run: failsim up --without " + node_name(member);
  return error;
}

Result<bool> has_older_store(const DirectoryOptions& options) {
  bool is_found = false;
  for (const NodeId member : members_with_directory(options.directory)) {
    const auto identity = RocksStore::identify(options.directory / node_name(member) / "db");
    if (identity) {
      is_found = is_found || identity.value().format < kStoreFormat;
    } else if (auto error = refusal_of_unreadable(options, member, identity.error())) {
      return *error;
    }
  }
  return is_found;
}

Result<StoreContent> read_store(const DirectoryOptions& options, NodeId member) {
  const fs::path path = options.directory / node_name(member) / "db";
  Result<StoreContent> store = RocksStore::look(path);
  if (!store) return store;
  if (store.value().damage) return *store.value().damage;
  const StoreIdentity& identity = store.value().identity;
  if (identity.node == member && identity.bootstrap.cluster_id() == options.cluster_id)
    return store;
  return Error{Code::kInvalidData,
               "The cluster database in " + path.string() + " belongs to " +
                   node_name(identity.node) + " of the cluster '" +
                   identity.bootstrap.cluster_name() + "'.",
               "Move each node's directory back to its original place."};
}

// The locks keep a node of the older release from starting meanwhile.
Result<std::vector<StoreContent>> read_stores(const DirectoryOptions& options,
                                              std::vector<FileDescriptor>& locks) {
  std::vector<StoreContent> stores;
  for (const NodeId member : members_with_directory(options.directory)) {
    auto lock = lock_directory(options.directory / node_name(member), "a node");
    if (!lock) return lock.error();
    locks.push_back(lock.take());
    Result<StoreContent> store = read_store(options, member);
    if (store) {
      stores.push_back(store.take());
    } else if (auto error = refusal_of_unreadable(options, member, store.error())) {
      return *error;
    }
  }
  return stores;
}

std::optional<Error> write_new_store(const fs::path& directory, const StoreContent& old,
                                     const Recovered& common) {
  Recovered content = old.identity.node == kShareWitness ? Recovered() : common;
  content.hard_state = common.hard_state;
  content.starts = old.recovered.starts;
  content.synced = old.recovered.synced;
  const fs::path member = directory / node_name(old.identity.node);
  if (auto error = RocksStore::format(member / kNewStore, old.identity, {}, content)) return error;
  return sync_directory(member);
}

std::optional<Error> write_and_commit(const fs::path& directory,
                                      const std::vector<StoreContent>& stores,
                                      const Recovered& content) {
  const Term new_epoch = first_term_of(forced_epoch_of(content.hard_state.term()));
  for (const StoreContent& store : stores) {
    if (!is_older(store) && store.recovered.hard_state.term() >= new_epoch) continue;
    if (auto error = write_new_store(directory, store, content)) return error;
  }
  return replace_file(directory / kCommitMarker, std::to_string(forced_epoch_of(new_epoch)));
}

std::optional<Error> move_into_place(const fs::path& member) {
  if (!fs::exists(member / kNewStore)) return std::nullopt;
  if (fs::exists(member / "db")) {
    fs::path old = member / (std::string(kOldStorePrefix) + std::to_string(kStoreFormat));
    while (fs::exists(old)) old += "+";
    if (auto error = rename_file(member / "db", old)) return error;
  }
  if (auto error = rename_file(member / kNewStore, member / "db")) return error;
  return sync_directory(member);
}

std::optional<Error> raise_volume(const fs::path& volume, std::uint64_t epoch) {
  const Result<std::uint64_t> present = VolumeFiles::read_recovery_epoch(volume);
  if (!present) return present.error();
  if (present.value() >= epoch) return std::nullopt;
  const Result<std::unique_ptr<VolumeFiles>> files = VolumeFiles::open(volume);
  if (!files) return files.error();
  if (auto error = files.value()->set_recovery_epoch(epoch)) return error;
  return files.value()->sync();
}

// Completes a conversion that is committed, and otherwise removes the stores that it has written.
std::optional<Error> settle(const fs::path& directory) {
  const Result<std::optional<std::string>> marker = read_file(directory / kCommitMarker);
  if (!marker) return marker.error();
  const std::vector<NodeId> members = members_with_directory(directory);
  if (!marker.value()) {
    for (const NodeId member : members) fs::remove_all(directory / node_name(member) / kNewStore);
    return std::nullopt;
  }
  if (auto error = sync_directory(directory)) return error;
  for (const NodeId member : members) {
    if (auto error = move_into_place(directory / node_name(member))) return error;
  }
  if (auto error = raise_volume(directory / "volume", std::stoull(*marker.value()))) return error;
  if (auto error = remove_file(directory / kCommitMarker)) return error;
  return sync_directory(directory);
}

}  // namespace

Result<bool> convert_directory(const DirectoryOptions& options) {
  if (auto error = settle(options.directory)) return *error;
  const Result<bool> is_needed = has_older_store(options);
  if (!is_needed) return is_needed.error();
  if (!is_needed.value()) {
    if (options.forced != kNoNode) return nothing_to_force();
    return false;
  }
  std::vector<FileDescriptor> locks;
  const Result<std::vector<StoreContent>> stores = read_stores(options, locks);
  if (!stores) return stores.error();
  const Result<std::uint64_t> epoch =
      VolumeFiles::read_recovery_epoch(options.directory / "volume");
  if (!epoch) return epoch.error();
  const Result<Recovered> content = content_for_new_start(stores.value(), epoch.value(), options);
  if (!content) return content.error();
  const auto failure = write_and_commit(options.directory, stores.value(), content.value());
  if (auto error = settle(options.directory)) return *error;
  if (!failure) return true;
  return Error{failure->code,
               "The cluster was not converted, and is unchanged. " + failure->message,
               "Free some space on that disk or check its permissions, and try again."};
}

fs::path store_to_read(const fs::path& member_directory) {
  const fs::path usual = member_directory / "db";
  const bool is_committed = fs::exists(member_directory.parent_path() / kCommitMarker);
  return is_committed && fs::exists(member_directory / kNewStore) ? member_directory / kNewStore
                                                                  : usual;
}

}  // namespace failsim::conversion
