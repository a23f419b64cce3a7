#include "tools/backend/operations/store_content.h"

#include <utility>

#include "cluster/member/replica.h"
#include "storage/conversion/database.h"
#include "storage/store_election.h"
#include "tools/backend/operations/store_dump.h"
#include "tools/base/errors.h"

namespace failsim::cli {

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
