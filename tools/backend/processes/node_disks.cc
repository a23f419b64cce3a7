#include "tools/backend/processes/node_disks.h"

#include <algorithm>

#include "cluster/base/incarnation.h"
#include "cluster/fault/named_hit.h"
#include "cluster/state/cluster_state.h"
#include "storage/store.h"
#include "tools/backend/birth.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/operations/store_content.h"
#include "tools/base/draft.h"
#include "tools/base/errors.h"
#include "tools/base/spawn.h"

namespace failsim::cli {
namespace {

constexpr const char* kOriginalDisk = "original";
constexpr const char* kDurableDisk = "durable";
constexpr const char* kNextDisk = "next";
constexpr const char* kBlankMarker = "blank";
constexpr const char* kCheckDisks = "Check the permissions and the free space of the directory.";

std::int64_t oldest_age() {
  const auto kind =
      std::ranges::find(fault::kinds(), fault::Effect::kRestoreStore, &fault::Kind::effect);
  return fault::find_parameter(*kind, "age")->maximum;
}

void with_disk_errors(const std::function<void()>& work) {
  try {
    work();
  } catch (const fs::filesystem_error& error) {
    fail(Code::kWriteFault,
         "The database files in " + error.path1().string() +
             " cannot be copied or moved: " + error.code().message() + ".",
         kCheckDisks);
  }
}

// RocksDB never changes a finished table, so a copy that no node runs on can share the tables.
enum class Tables { kShared, kCopied };

void copy_database(const fs::path& from, const fs::path& to, Tables tables) {
  fs::remove_all(to);
  DraftGuard guard(to);
  make_directories(to / "db");
  for (const fs::path& file : fs::directory_iterator(from / "db")) {
    const fs::path copy = to / "db" / file.filename();
    std::error_code cannot_link;
    const bool links = tables == Tables::kShared && file.extension() == ".sst";
    if (links) fs::create_hard_link(file, copy, cannot_link);
    if (!links || cannot_link) fs::copy_file(file, copy);
  }
  guard.keep();
}

// Returns the last process of the node that has joined the cluster, as far as this database knows.
Incarnation last_joined(const Recovered& database, NodeId node) {
  if (database.rows.empty()) return 0;
  const ClusterState state = ClusterState::from_rows(database.rows);
  const pb::Node* const row = state.node(node);
  return row == nullptr ? 0 : row->incarnation();
}

}  // namespace

fs::path disks_folder(const ClusterDirectory& directory) {
  return directory.path() / "disks";
}

fs::path NodeDisks::folder(NodeId node, const std::string& name) const {
  const std::string owner = node_name(node) + "." + std::to_string(directory_.generation(node));
  return disks_folder(directory_) / owner / name;
}

fs::path NodeDisks::copy_of_age(NodeId node, std::int64_t age) const {
  return folder(node, "age-" + std::to_string(age));
}

bool NodeDisks::is_exchanged(NodeId node) const {
  return fs::exists(folder(node, kOriginalDisk) / "db");
}

void NodeDisks::or_warn(const std::function<void()>& work) const {
  try {
    with_disk_errors(work);
  } catch (const Failure& failure) {
    warn_(failure.error.message);
  }
}

void NodeDisks::put_originals_back() const {
  with_disk_errors([this] {
    for (const NodeId node : directory_.nodes()) {
      end(node, [] {});
      if (!is_exchanged(node)) continue;
      fail(Code::kWriteFault,
           "The database in " + folder(node, kOriginalDisk).string() + " cannot be put back.",
           kCheckDisks);
    }
  });
}

void NodeDisks::recover() const {
  put_originals_back();
  with_disk_errors([this] { fs::remove_all(disks_folder(directory_)); });
}

void NodeDisks::keep_copy(NodeId node) const {
  or_warn([&] {
    if (is_witness(node) || is_exchanged(node)) return;
    copy_database(directory_.node(node), copy_of_age(node, 0), Tables::kShared);
    fs::remove_all(copy_of_age(node, oldest_age()));
    for (std::int64_t age = oldest_age(); age > 0; --age) {
      const fs::path younger = copy_of_age(node, age - 1);
      if (fs::exists(younger)) fs::rename(younger, copy_of_age(node, age));
    }
  });
}

void NodeDisks::check(const fault::Order& order, const std::vector<NodeId>& targets) const {
  if (order.kind->effect == fault::Effect::kLieAboutSyncs) check_lie(targets);
  if (order.kind->effect != fault::Effect::kRestoreStore) return;
  for (const NodeId node : targets) check_restore(node, order.value("age"), targets);
}

void NodeDisks::check_lie(const std::vector<NodeId>& targets) const {
  const std::vector<NodeId> nodes = directory_.nodes();
  const auto lies = [this](NodeId node) { return fs::exists(folder(node, kDurableDisk)); };
  if (std::ssize(targets) + std::ranges::count_if(nodes, lies) <= std::ssize(nodes) / 2) return;
  fail(Code::kInvalidState,
       "The disks of a majority of the nodes would lie, so acknowledged writes could be lost.",
       "Name fewer nodes.");
}

// Every majority must contain a node that knows of a start which the copy lacks.
void NodeDisks::check_restore(NodeId node, std::int64_t age,
                              const std::vector<NodeId>& targets) const {
  const std::string name = directory_.names().node(node);
  if (!fs::exists(copy_of_age(node, age))) {
    fail(Code::kInvalidState,
         "There is no copy of age " + std::to_string(age) + ", because " + name +
             " has not started that often since the cluster was started.",
         "Give a smaller age, or restart the node first.");
  }
  const Recording copy = dump_store(directory_, node, copy_of_age(node, age));
  const std::vector<NodeId> nodes = directory_.nodes();
  std::size_t unaware = nodes.size();
  for (const NodeId other : fault::others_than(targets, nodes)) {
    if (!process_of_node(directory_, node_name(other)) || is_exchanged(other)) continue;
    const Recording known = dump_store(directory_, other, directory_.node(other));
    if (start_of(last_joined(known.recovered(), node)) > copy.recovered().starts.size()) --unaware;
    if (unaware <= nodes.size() / 2) return;
  }
  fail(Code::kInvalidState,
       "Too few running nodes know that " + name +
           " has started since the copy was made, so acknowledged writes could be lost.",
       "Wait until the other nodes are Up, or name fewer nodes.");
}

void NodeDisks::begin(const fault::Order& order, NodeId node) const {
  with_disk_errors([&] {
    if (order.kind->effect == fault::Effect::kLieAboutSyncs) {
      return copy_database(directory_.node(node), folder(node, kDurableDisk), Tables::kShared);
    }
    if (order.kind->effect == fault::Effect::kRestoreStore) {
      return exchange_for_copy(node, copy_of_age(node, order.value("age")));
    }
    const fs::path next = folder(node, kNextDisk);
    fs::remove_all(next);
    const DraftGuard guard(next);
    make_directories(next);
    prepare_replacement(node, next);
    replace_file(folder(node, kBlankMarker), "");
    exchange(node, next);
  });
}

void NodeDisks::lose_power(NodeId node) const {
  with_disk_errors([&] {
    const fs::path durable = folder(node, kDurableDisk);
    if (!fs::exists(durable)) return;
    const auto synced_in = [&](const fs::path& place) {
      return dump_store(directory_, node, place).recovered().synced;
    };
    if (synced_in(durable) == synced_in(directory_.node(node))) return;
    if (has_joined_since_exchange(node)) fs::remove_all(folder(node, kOriginalDisk));
    exchange_for_copy(node, durable);
  });
}

void NodeDisks::end(NodeId node, const std::function<void()>& kill) const {
  bool has_joined = false;
  or_warn([&] { has_joined = has_joined_since_exchange(node); });
  or_warn([&] {
    const fs::path original = folder(node, kOriginalDisk);
    if (is_exchanged(node) && !has_joined) {
      kill();
      if (fs::exists(folder(node, kBlankMarker))) {
        or_warn([&] { prepare_replacement(node, original); });
      }
      fs::remove_all(directory_.node(node) / "db");
      fs::rename(original / "db", directory_.node(node) / "db");
    }
    for (const char* name : {kOriginalDisk, kDurableDisk, kBlankMarker}) {
      fs::remove_all(folder(node, name));
    }
  });
}

// If no other node noticed the loss, the node has rejoined, and its original is the stale database.
bool NodeDisks::has_joined_since_exchange(NodeId node) const {
  if (!is_exchanged(node) || fs::exists(folder(node, kBlankMarker))) return false;
  const Recording current = dump_store(directory_, node, directory_.node(node));
  const Incarnation joined = last_joined(current.recovered(), node);
  return was_opened_by(current.recovered(), joined) &&
         !was_opened_by(dump_store(directory_, node, folder(node, kOriginalDisk)).recovered(),
                        joined);
}

void NodeDisks::prepare_replacement(NodeId node, const fs::path& next) const {
  run_to_end({node_executable().string(), "prepare-disk", "--dir", directory_.node(node).string(),
              "--next", next.string()},
             "Replacing the disk of " + directory_.names().node(node), kCheckDisks);
}

void NodeDisks::exchange(NodeId node, const fs::path& next) const {
  const fs::path database = directory_.node(node) / "db";
  if (is_exchanged(node)) {
    fs::remove_all(database);
  } else {
    make_directories(folder(node, kOriginalDisk));
    fs::rename(database, folder(node, kOriginalDisk) / "db");
  }
  fs::rename(next / "db", database);
}

void NodeDisks::exchange_for_copy(NodeId node, const fs::path& source) const {
  copy_database(source, folder(node, kNextDisk), Tables::kCopied);
  exchange(node, folder(node, kNextDisk));
}

}  // namespace failsim::cli
