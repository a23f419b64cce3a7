// Holds back the requests that a VM's host has to perform until the host has acknowledged them.
//
// The cluster needs the failure detection time to notice a dead host, and would accept a checkpoint
// meanwhile. The leader therefore has the host probe its storage first (storage_check.h). If that
// does not succeed in time, the request is proposed with the name of the host, and apply refuses
// it.
//
// This is soft state: a client's node hands the request to every new leader.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "cluster/leader/storage_check.h"

namespace failsim {

// This is half of the time for which a node waits for the answer to its client's request.
inline constexpr Duration kHostAnswerLimit = 5 * kSecond;

class HostChecks {
 public:
  void elected() { held_.clear(); }
  // Returns false if the request needs no host, and can be proposed at once.
  bool hold(const ClusterState& state, const pb::Request& request, Time now);
  void take(NodeId from, const pb::PeerMessage::StorageProbeReply& reply);
  void decide(Decision& decision, ProbeRequests& requests);

 private:
  struct Held {
    pb::Request request;
    Time deadline = 0;
    std::vector<StorageCheck> checks = {};
  };

  // Returns true when the request has been proposed.
  static bool settle(const std::string& key, Held& held, Decision& decision,
                     ProbeRequests& requests);

  std::map<std::string, Held> held_;  // by the key of the proposal
};

}  // namespace failsim
