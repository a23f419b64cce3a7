// The commands `snapshot save`, `snapshot list` and `snapshot delete`.
#include "tools/backend/operations/snapshot.h"
#include "tools/cli/listing.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

int save_snapshot_verb(Context& context, const Arguments& arguments) {
  const std::string name = arguments.text("NAME");
  check_name("snapshot", name);
  const json::object saved = save_snapshot(context.client(), name);
  if (context.json()) context.output().data(saved);
  context.output().message(
      "The snapshot " + name + " has " + counted(number_in(saved, "nodes"), "node") + " and " +
      counted(number_in(saved, "vms"), "VM") + ". Return to it with: failsim reset --to " + name);
  return 0;
}

int delete_snapshot_verb(Context& context, const Arguments& arguments) {
  const std::string name = arguments.text("NAME");
  check_name("snapshot", name);
  context.require_chosen_cluster("snapshot delete");
  const json::object deleted = delete_snapshot(context.client().directory(), name);
  if (context.json()) context.output().data(deleted);
  context.output().message("The snapshot " + name + " was deleted.");
  return 0;
}

json::array snapshot_rows(Context& context, const Arguments&) {
  return list_snapshots(context.client().directory());
}

}  // namespace

std::vector<Verb> snapshot_verbs() {
  return {{"snapshot",
           "Save the state of the whole cluster, for `reset --to`",
           {},
           "  failsim snapshot save start\n",
           nullptr},
          {"snapshot save",
           "Save the members, the cluster database and the VMs' disks. The cluster keeps running",
           {positional("NAME", "The name of the snapshot; a snapshot of that name is replaced")},
           "  failsim snapshot save start\n  failsim reset --to start\n",
           save_snapshot_verb},
          list_verb("snapshot list", "List the snapshots",
                    {.columns = {"name", "time", "nodes", "vms"},
                     .if_none = "There is no snapshot. Save one with: failsim snapshot save NAME"},
                    snapshot_rows),
          {"snapshot delete",
           "Delete a snapshot",
           {positional("NAME", "The name of the snapshot")},
           "  failsim snapshot delete start\n",
           delete_snapshot_verb}};
}

}  // namespace failsim::cli
