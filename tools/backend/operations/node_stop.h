// Keeps orderly stops of nodes from ending the quorum, also when several commands overlap.
//
// A stop is announced before its drain begins, and later stops count the node as gone. They count a
// node with a scheduled shutdown as gone, too. Stops that the quorum can spare together drain in
// parallel. `node stop` and `upgrade` use this class.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "tools/backend/client/client.h"
#include "tools/backend/operations/operation_lock.h"

namespace failsim::cli {

class NodeStop {
 public:
  // Announces the stop until the object is destroyed. Throws `refusal` if the cluster would lose
  // quorum; without a refusal, the stop is forced. With dynamic quorum, this waits for earlier
  // stops if the answer depends on the votes that they leave.
  NodeStop(Client& client, std::string node, std::optional<Error> refusal);

  // Checks the quorum again, because a member may have failed or left during the drain. Then it
  // calls `stop`, which must have stopped the Cluster service when it returns.
  void finish(const std::function<void()>& stop);

 private:
  bool try_to_announce();
  void announce();

  Client& client_;
  const std::string node_;
  const std::optional<Error> refusal_;
  std::optional<OperationLock> announcement_;
};

// `node evict` holds this lock while it sends its request. The cluster then checks the eviction
// either before a stop's last check, or after it has noticed that the stopped node is gone.
[[nodiscard]] OperationLock lock_for_eviction(Client& client, const std::string& node);

}  // namespace failsim::cli
