#include "tools/backend/operations/store_content.h"

#include <utility>

#include <sys/mman.h>
#include <sys/wait.h>

#include "cluster/member/replica.h"
#include "storage/conversion/database.h"
#include "storage/posix_file.h"
#include "storage/store_election.h"
#include "tools/backend/birth.h"
#include "tools/backend/client/control.h"
#include "tools/base/errors.h"
#include "tools/base/spawn.h"

namespace failsim::cli {
namespace {

std::string path_of_descriptor(const FileDescriptor& file) {
  return "/proc/self/fd/" + std::to_string(file.get());
}

Result<Recording> dump_simulated(const ClusterDirectory& directory, NodeId node) {
  if (!directory.supervised()) fail(virtual_cluster_has_stopped());
  const json::object answer =
      command_supervisor(directory, {{"command", "dump"}, {"node", node_name(node)}});
  return Recording::decode(std::string(answer.at(kRawContent).as_string()), "The dump");
}

}  // namespace

Error virtual_cluster_has_stopped() {
  return {Code::kConnectionRefused,
          "The virtual cluster has stopped, and has kept nothing but its logs and events.",
          "Start a new one with: failsim up --on virtual --detach"};
}

Result<Recording> dump_folder(const fs::path& folder) {
  const FileDescriptor content(::memfd_create("dump", MFD_CLOEXEC));
  const FileDescriptor messages(::memfd_create("messages", MFD_CLOEXEC));
  if (content.get() < 0 || messages.get() < 0) return system_error("read", folder);
  const Result<pid_t> reader =
      start_program({node_executable(), "dump", "--dir", folder}, {content.get(), messages.get()});
  if (!reader) return reader.error();
  int status = 0;
  if (TEMP_FAILURE_RETRY(::waitpid(reader.value(), &status, 0)) < 0)
    return system_error("wait for the reader of", folder);
  if (status == 0) return Recording::read(path_of_descriptor(content));
  const std::string cause = last_line(path_of_descriptor(messages));
  return Error{Code::kWriteFault,
               cause.empty() ? "failsim-node " + describe_end(status) + "." : cause, "Try again."};
}

Recording dump_store(const ClusterDirectory& directory, NodeId node, const fs::path& folder) {
  const bool is_virtual = directory.description().value_or(ClusterDescription()).is_virtual;
  Result<Recording> content = is_virtual ? dump_simulated(directory, node) : dump_folder(folder);
  if (content) return content.take();
  fail(content.error().code,
       "Reading the cluster database of " + directory.names().node(node) +
           " failed: " + content.error().message,
       content.error().next);
}

Recording store_content(const ClusterDirectory& directory, std::uint32_t node) {
  return dump_store(directory, node, directory.node(node));
}

StoreContent newest_store_content(const ClusterDirectory& directory, std::vector<NodeId>* unread) {
  std::vector<StoreContent> stores;
  Error problem{Code::kNodeNotFound, "The cluster has no node.", ""};
  for (const NodeId member : directory.members()) {
    try {
      stores.push_back(store_content(directory, member).store());
    } catch (const Failure& failure) {  // another member may still have it
      if (is_witness(member)) continue;
      problem = failure.error;
      if (unread != nullptr) unread->push_back(member);
    }
  }
  const StoreContent* winner = elect_store(stores).winner;
  if (winner == nullptr) fail(problem);
  return must(conversion::converted(*winner, stores));
}

ClusterState newest_state(const ClusterDirectory& directory, std::vector<NodeId>* unread) {
  const StoreContent content = newest_store_content(directory, unread);
  Replica replica(member_of(content.identity), content.recovered, 0);
  for (const EntryPtr& entry : content.recovered.entries) {
    if (entry->index() > replica.applied()) replica.apply(entry, 0);
  }
  return replica.state();
}

}  // namespace failsim::cli
