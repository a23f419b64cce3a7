#include "tools/backend/operations/snapshot.h"

#include <chrono>
#include <set>
#include <vector>

#include "cluster/base/units.h"
#include "node/base/time_text.h"
#include "storage/store.h"
#include "tools/backend/client/computers.h"
#include "tools/backend/client/control.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/operations/fault_injector.h"
#include "tools/backend/operations/members.h"
#include "tools/backend/operations/recovery.h"
#include "tools/backend/operations/rest.h"
#include "tools/backend/owned_files.h"
#include "tools/backend/snapshot_files.h"
#include "tools/backend/snapshot_manifest.h"
#include "tools/base/draft.h"

namespace failsim::cli {
namespace {

// The files of saved VMs can be as large as their memory.
constexpr std::chrono::minutes kCopyLimit{10};

// Returns the state of each object by its name. A role is a group without a VM.
json::object states_of(Client& client, const std::string& type) {
  const json::value rows =
      client.get(type == "role" ? "/v1/objects/group?select=name,state&where=has_vm%3DFALSE"
                                : "/v1/objects/" + type + "?select=name,state");
  json::object states;
  for (const json::value& row : rows.as_array()) {
    states[text_in(row.as_object(), "name")] = enum_name_in(row.as_object(), "state");
  }
  return states;
}

void copy_databases(Client& client, const std::string& name) {
  const auto mark = [&](bool is_marked) {
    client.write("PUT", "/v1/database/snapshot-mark", {{"is_marked", is_marked}});
  };
  mark(true);
  try {
    command_supervisor(client.directory(), {{"command", "snapshot-save"}, {"name", name}},
                       kCopyLimit);
  } catch (const Failure&) {
    mark(false);
    throw;
  }
  mark(false);
}

void require_rest(Client& client, const std::string& consequence) {
  const std::string in_progress = wait_for_rest(client);
  if (in_progress.empty()) return;
  fail(Code::kTimeout,
       consequence + ": after " +
           show_duration_ms(static_cast<std::uint64_t>(client.limit().count())) + ", " +
           in_progress + ".",
       "See: failsim status");
}

// Otherwise, every reset to the snapshot would bring the failed interface back.
void require_recovered_networks(Client& client) {
  std::string remaining;
  const auto has_recovered = [&] {
    remaining = network_not_recovered(client);
    return remaining.empty();
  };
  if (poll_until_true(client, client.limit(), has_recovered)) return;
  fail(Code::kTimeout, "The snapshot was not saved. " + remaining, "See: failsim status");
}

RunningProcesses require_running_without_recording(const Client& client) {
  const std::optional<RunningProcesses> running = client.directory().supervised();
  if (!running) {
    fail(Code::kConnectionRefused, "Cluster " + client.description().name + " is not running.",
         "Start it with: failsim up --detach");
  }
  if (client.description().record_limit_bytes == 0) return *running;
  fail(Code::kInvalidState,
       "A cluster that is being recorded cannot use snapshots, because a recording has only one "
       "history.",
       "Start it again without recording: failsim down && failsim up --no-record --detach");
}

void require_no_faults(Client& client) {
  try {
    if (faults_of(client)->list().empty()) return;
  } catch (const Failure& failure) {
    if (failure.error.code == Code::kInvalidState) return;  // It was started with --no-faults.
    throw;
  }
  fail(snapshot_refused_for_fault());
}

fs::path existing_snapshot(const ClusterDirectory& directory, const std::string& name) {
  fs::path snapshot = snapshots_folder(directory) / name;
  if (is_snapshot(snapshot)) return snapshot;
  fail(Code::kNotFound, "There is no snapshot named \"" + shortened(name) + "\".",
       "List the snapshots: failsim snapshot list");
}

// The supervisor is asked now and then, because it keeps running after a reset that has failed.
void wait_for_restart(const ClusterDirectory& directory, const ProcessMark& supervisor,
                      const std::string& name) {
  bool is_ready = false;
  poll_until_true(kCopyLimit, [&] {
    is_ready = poll_until_true(std::chrono::seconds(1), [&] {
      return fs::exists(directory.endpoints_file()) || !is_alive(supervisor);
    });
    try {
      command_supervisor(directory, {{"command", "snapshot-outcome"}}, kCopyLimit);
    } catch (const Failure& failure) {
      if (failure.error.code != Code::kConnectionRefused) throw;
      is_ready = false;
      return true;
    }
    return is_ready;
  });
  if (is_ready) return;
  fail(Code::kNodeNotAvailable, "The cluster did not start from the snapshot " + name + ".",
       "The cause is in " + directory.supervisor_log().string() +
           ", or in the output of `failsim up`.");
}

json::object snapshot_row(const std::string& name, const json::object& manifest) {
  return {{"name", name},
          {"time", text_in(manifest, "time")},
          {"nodes", object_in(manifest, "node").size()},
          {"vms", object_in(manifest, "vm").size()}};
}

}  // namespace

json::object save_snapshot(Client& client, const std::string& name) {
  const ClusterDirectory& directory = client.directory();
  const OperationLock lock = lock_snapshots(directory);
  const fs::path place = snapshots_folder(directory) / name;
  if (fs::exists(fs::symlink_status(place)) && !is_snapshot(place)) {
    fail(Code::kAlreadyExists,
         place.string() + " already exists and is not a snapshot, so it is not replaced.",
         "Choose another name.");
  }
  require_running_without_recording(client);
  require_no_faults(client);
  const OperationLock members = lock_members(directory);
  // Without quorum, this read fails at once, whereas the next steps would wait.
  cluster_setting(client, "NetworkCount");
  require_recovered_networks(client);
  require_rest(client, "The snapshot was not saved");
  json::object manifest = {{"time", node::rfc3339_utc(client.clock().wall_time().count())}};
  for (const char* type : {"node", "vm", "role"}) manifest[type] = states_of(client, type);
  json::array stopped;
  for (const NodeId member : directory.members()) {
    if (computer_status(directory, member).is_on() && !runs_service(directory, member)) {
      fail(Code::kInvalidState,
           "The snapshot was not saved, because " + directory.names().node(member) +
               " is on without its Cluster service.",
           "Start or stop that node first.");
    }
    if (!process_of_node(directory, node_name(member))) stopped.emplace_back(node_name(member));
  }
  manifest["stopped"] = std::move(stopped);
  manifest["store_format"] = kStoreFormat;
  const DraftGuard guard(snapshot_draft(directory, name));
  copy_databases(client, name);
  commit_snapshot_draft(directory, name, manifest);
  return snapshot_row(name, manifest);
}

json::object reset_to_snapshot(Client& client, const std::string& name) {
  const ClusterDirectory& directory = client.directory();
  const OperationLock lock = lock_snapshots(directory);
  const json::object manifest = verified_manifest(existing_snapshot(directory, name));
  const ProcessMark supervisor = require_running_without_recording(client).supervisor;
  const OperationLock members = lock_members(directory);
  command_supervisor(
      directory,
      {{"command", "snapshot-reset"}, {"name", name}, {"without", array_in(manifest, "stopped")}},
      kCopyLimit);
  wait_for_restart(directory, supervisor, name);
  // In lockstep, a run repeats only if the same nodes get the same requests before it.
  client.prefer(directory.nodes().front());
  require_rest(client, "The reset has not finished");
  return snapshot_row(name, manifest);
}

json::array list_snapshots(const ClusterDirectory& directory) {
  const OperationLock lock = lock_snapshots(directory);
  std::set<std::string> names;
  std::error_code absent;
  for (const fs::directory_entry& entry :
       fs::directory_iterator(snapshots_folder(directory), absent)) {
    names.insert(entry.path().filename().string());
  }
  json::array rows;
  for (const std::string& name : names) {
    const fs::path snapshot = snapshots_folder(directory) / name;
    if (name.starts_with('.') || !is_snapshot(snapshot)) continue;
    if (const std::optional<json::object> manifest = read_manifest(snapshot)) {
      rows.push_back(snapshot_row(name, *manifest));
    } else {
      rows.push_back({{"name", name}, {"time", nullptr}, {"nodes", nullptr}, {"vms", nullptr}});
    }
  }
  return rows;
}

json::object delete_snapshot(const ClusterDirectory& directory, const std::string& name) {
  const OperationLock lock = lock_snapshots(directory);
  existing_snapshot(directory, name);
  remove_snapshot_files(directory, name);
  return {{"name", name}};
}

}  // namespace failsim::cli
