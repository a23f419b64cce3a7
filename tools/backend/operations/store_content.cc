#include "tools/backend/operations/store_content.h"

#include <optional>
#include <tuple>
#include <utility>

#include "cluster/member/replica.h"
#include "tools/backend/operations/store_dump.h"
#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

std::tuple<Term, Index, Index> end_of_log(const Recording& content) {
  const Recovered& store = content.recovered();
  if (store.entries.empty())
    return {store.log_start.term(), store.log_start.index(), store.applied};
  return {store.entries.back()->term(), store.entries.back()->index(), store.applied};
}

}  // namespace

Recording store_content(const ClusterDirectory& directory, std::uint32_t node) {
  return dump_store(directory, node, directory.node(node));
}

Recording newest_store_content(const ClusterDirectory& directory, std::vector<NodeId>* unread) {
  std::optional<Recording> newest;
  Error problem{Code::kNodeNotFound, "The cluster has no node.", ""};
  for (const NodeId node : directory.nodes()) {
    try {
      Recording content = store_content(directory, node);
      if (!newest || end_of_log(content) > end_of_log(*newest)) newest = std::move(content);
    } catch (const Failure& failure) {  // another node may still have it
      problem = failure.error;
      if (unread != nullptr) unread->push_back(node);
    }
  }
  if (!newest) fail(problem);
  return *std::move(newest);
}

ClusterState newest_state(const ClusterDirectory& directory, std::vector<NodeId>* unread) {
  const Recording content = newest_store_content(directory, unread);
  Replica replica(content.config(), content.recovered(), 0);
  for (const EntryPtr& entry : content.recovered().entries) {
    if (entry->index() > replica.applied()) replica.apply(entry, 0);
  }
  return replica.state();
}

}  // namespace failsim::cli
