// backup and restore: the database of the cluster as a file.
#include "cluster/member/forced_quorum.h"
#include "storage/backup.h"
#include "tools/client/nodes.h"
#include "tools/failsim/store_content.h"
#include "tools/failsim/verb.h"
#include "tools/launcher/members.h"

namespace failsim::cli {
namespace {

std::string file_of(const Recording& content) {
  return encode_recording_start(content.config(), content.recovered(), 0);
}

int back_up(Context& context, const Arguments& arguments) {
  const std::string cluster = context.description().name;
  const std::string file = arguments.text("FILE");
  std::error_code absent;
  if (fs::exists(file, absent)) {
    fail(Code::kAlreadyExists, file + " exists already.", "Choose another name, or remove it.");
  }
  const Recording content = newest_store_content(context.directory());
  replace_file(fs::absolute(file), file_of(content));
  const std::string node = node_name(content.config().self);
  if (context.json()) {
    context.output().data(json::object{{"file", file}, {"node", node}});
  } else {
    context.output().line(file + " holds the database of cluster " + cluster + ", as " + node +
                          " has it; not the disks of its VMs.");
  }
  return 0;
}

// One that runs now, and was a member then.
NodeId node_to_restore(const ClusterDirectory& directory, const Recording& backup) {
  for (const NodeId node : directory.nodes()) {
    if (!process_of_node(directory, node_name(node))) continue;
    if (!force_refused(store_content(directory, node).config(), backup.recovered())) return node;
  }
  fail(Code::kNodeDown, "No node runs that the backup knows.",
       "Start the cluster with 'failsim up --detach', or a node with 'failsim node start NODE'.");
}

int restore_backup(Context& context, const Arguments& arguments) {
  const ClusterDirectory directory = context.directory();
  const ClusterDescription description = context.description();
  const std::string file = arguments.text("FILE");
  const Result<Recording> backup =
      read_backup(file, newest_store_content(directory).config().bootstrap);
  if (!backup) fail(backup.error());
  const NodeId node = node_to_restore(directory, backup.value());
  replace_file(directory.backup_file(), file_of(backup.value()));
  start_node(directory, description, node, context.options().time_limit, Start::kFromBackup);
  remove_file(directory.backup_file());
  wait_until_led(context.client(), node);
  follow_members(context.client());
  wait_until_up(context.client(), node_name(node));
  if (context.json()) {
    context.output().data(json::object{{"file", file}, {"node", node_name(node)}});
  } else {
    context.output().line("Cluster " + description.name + " goes on from " + file + ", on " +
                          node_name(node) + ". The other nodes follow, and VMs start anew.");
  }
  return 0;
}

}  // namespace

std::vector<Verb> backup_verbs() {
  return {
      {"backup",
       "Write the database of the cluster into a file, running or not",
       {positional("FILE", "A file that does not exist yet")},
       "  failsim backup monday.backup\n",
       back_up},
      {"restore",
       "Take the cluster back to a backup; what was changed since is lost",
       {positional("FILE", "What 'failsim backup' wrote")},
       "  failsim restore monday.backup\n",
       restore_backup},
  };
}

}  // namespace failsim::cli
