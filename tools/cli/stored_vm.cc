#include "tools/cli/stored_vm.h"

#include <iostream>
#include <utility>

#include <unistd.h>

#include "cluster/migration/migration_state.h"
#include "cluster/state/object_name.h"
#include "tools/backend/client/computers.h"
#include "tools/backend/operations/store_content.h"
#include "tools/cli/listing.h"

namespace failsim::cli {
namespace {

// The rows are shown as they are stored, without the entries that the node has not applied yet.
void add_stored_fields(const Recovered& stored, const std::string& typed, json::object& row) {
  const bool has_entries = !stored.entries.empty();
  row["applied_index"] = stored.applied;
  row["last_log_index"] = has_entries ? stored.entries.back()->index() : stored.log_start.index();
  row["last_log_term"] = has_entries ? stored.entries.back()->term() : stored.log_start.term();
  if (stored.rows.empty()) return;
  const ClusterState state = ClusterState::from_rows(stored.rows);
  const pb::Vm* const vm = state.vm(state.vm_name(typed));
  if (vm == nullptr) return;
  if (vm->owner() != kNoNode) row["owner_node"] = state.names().node(vm->owner());
  const MigrationState migration = state.migration_state(vm->name());
  row["migration_state"] = enumeration(static_cast<std::uint64_t>(migration), name(migration));
}

std::string stored_migration_state(const json::object& row) {
  if (!is_null_in(row, "error")) return "(unreadable)";
  if (is_null_in(row, "migration_state")) return "(no such VM)";
  return std::to_string(enum_value_in(row, "migration_state")) + " (" +
         enum_name_in(row, "migration_state") + ")";
}

Column log_position_column(const std::string& key) {
  return {key, "", [key](const json::object& row) { return plain_in(row, key); }};
}

}  // namespace

json::array stored_vm_rows(const ClusterDirectory& directory, const std::string& name) {
  const ClusterNames names = directory.names();
  json::array rows;
  for (const NodeId node : directory.nodes()) {
    json::object row = {{"node", names.node(node)}, {"is_running", runs_service(directory, node)},
                        {"owner_node", nullptr},    {"migration_state", nullptr},
                        {"applied_index", nullptr}, {"last_log_index", nullptr},
                        {"last_log_term", nullptr}, {"error", nullptr}};
    try {
      const Recording content = store_content(directory, node);
      if (const NodeId owner = content.config().self; owner != node) {
        fail(Code::kInvalidData,
             "The directory of " + names.node(node) + " contains the cluster database of " +
                 names.node(owner) + ".",
             "");
      }
      add_stored_fields(content.recovered(), name, row);
    } catch (const Failure& failure) {
      row["error"] = to_json({Code::kInvalidData, failure.error.message, ""});
    }
    rows.push_back(std::move(row));
  }
  return rows;
}

std::string stored_vm_table(const json::array& rows, const Screen& screen) {
  const Columns columns = {"node",
                           {"is_running", "running"},
                           "owner_node",
                           {"migration_state", "", stored_migration_state},
                           log_position_column("applied_index"),
                           log_position_column("last_log_index"),
                           log_position_column("last_log_term")};
  return table_text(columns, rows, screen);
}

void show_stored_vm(Context& context, const std::string& name) {
  const ClusterDirectory directory = context.directory_or_last_stopped();
  if (description_of(directory).is_virtual && !directory.supervised())
    fail(virtual_cluster_has_stopped());
  const json::array rows = stored_vm_rows(directory, name);
  std::string unread;
  bool is_found = false;
  for (const json::value& value : rows) {
    const json::object& row = value.as_object();
    is_found = is_found || !is_null_in(row, "migration_state");
    if (!is_null_in(row, "error")) unread += (unread.empty() ? "" : ", ") + text_in(row, "node");
  }
  if (!is_found && unread.empty()) fail(no_such_vm(name));
  if (context.json()) {
    context.output().data(rows);
  } else {
    std::cout << stored_vm_table(rows, screen_of(STDOUT_FILENO)) << std::flush;
  }
  for (const json::value& row : rows) {
    const json::object& error = object_in(row.as_object(), "error");
    if (!error.empty()) context.output().message(text_in(error, "message"));
  }
  if (!unread.empty())
    fail(Code::kInvalidData, "The cluster database cannot be read on " + unread + ".", "");
}

}  // namespace failsim::cli
