// The commands `backup` and `restore`, which copy the cluster database to and from a file.
#include "cluster/member/forced_quorum.h"
#include "storage/backup.h"
#include "storage/conversion/database.h"
#include "tools/backend/birth.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/computer_records.h"
#include "tools/backend/operations/store_content.h"
#include "tools/backend/operations/supervised_cluster.h"
#include "tools/backend/snapshot_files.h"
#include "tools/base/draft.h"
#include "tools/base/output_file.h"
#include "tools/cli/verb.h"
#include "tools/control/members.h"

namespace failsim::cli {
namespace {

// An earlier backup cannot be made again, so it is never replaced.
constexpr OutputKind kBackupKind = {"a backup", nullptr, true};

int back_up(Context& context, const Arguments& arguments) {
  const std::string cluster = context.description().name;
  const std::string file = arguments.text("FILE");
  const OperationLock lock = lock_snapshots(context.directory());
  const OutputFile output(file, kBackupKind);
  StoreContent backup = newest_store_content(context.directory());
  add_backup_rows(backup.recovered, read_computer_records(context.directory()));
  output.write(encode_store(backup));
  const std::string node = context.names().node(backup.identity.node);
  context.print(json::object{{"file", file}, {"node", node}},
                file + " contains the database of cluster " + cluster + ", copied from " + node +
                    ". It does not contain the disks of the VMs.");
  return 0;
}

// One that runs now, and was a member then.
NodeId node_to_restore(const ClusterDirectory& directory, const Recovered& backup) {
  for (const NodeId node : directory.nodes()) {
    if (!process_of_node(directory, node_name(node))) continue;
    if (!force_refused(store_content(directory, node).config(), backup)) return node;
  }
  fail(Code::kNodeDown, "None of the nodes in the backup is running.",
       "Start the cluster with 'failsim up --detach', or a node with 'failsim node start NODE'.");
}

int restore_backup(Context& context, const Arguments& arguments) {
  const ClusterDirectory directory = context.directory();
  const ClusterDescription description = context.description();
  const std::string file = arguments.text("FILE");
  const OperationLock lock = lock_snapshots(directory);
  const Result<Recording> backup = read_backup(file, bootstrap_in(directory));
  if (!backup) fail(backup.error());
  StoreContent stored = backup.value().store();
  const ComputerRecords computers = take_backup_rows(stored.recovered);
  const Result<StoreContent> database = conversion::converted(std::move(stored));
  if (!database) fail(database.error());
  const NodeId node = node_to_restore(directory, database.value().recovered);
  const DraftGuard guard(directory.backup_file());
  replace_file(directory.backup_file(), encode_store(database.value()));
  perform(context.client(), control::restore_from_backup, node);
  replace_computer_records(directory, computers);
  const std::string name = context.names().node(node);
  context.print(json::object{{"file", file}, {"node", name}},
                "Cluster " + description.name + " was restored from " + file + ", on " + name +
                    ". The other nodes copy the restored database, and the VMs restart.");
  return 0;
}

}  // namespace

std::vector<Verb> backup_verbs() {
  return {
      {"backup",
       "Back up the cluster database to a file; the cluster may be running or stopped",
       {positional("FILE", "The backup file to create; it must not exist yet")},
       "  failsim backup monday.backup\n",
       back_up},
      {"restore",
       "Restore the cluster database from a backup. Changes made after the backup are lost",
       {positional("FILE", "A file written by 'failsim backup'")},
       "  failsim restore monday.backup\n",
       restore_backup},
  };
}

}  // namespace failsim::cli
