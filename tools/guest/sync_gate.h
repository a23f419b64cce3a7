// Makes the syncs of a VM's program suffer what the Cluster Shared Volume suffers.
//
// While the gate is needed, the disk holds each sync. The gate answers it when a request of the
// VM's host would be answered, by the same faults. It uses no clock but that of the switchboard.
#pragma once

#include <list>
#include <map>
#include <optional>
#include <string>

#include "node/faults/switchboard.h"
#include "tools/guest/disk/disk.h"

namespace failsim::cli::guest {

// How the VM reaches its volume at one moment.
struct VolumeAccess {
  NodeId host = kNoNode;
  node::Switchboard* faults = nullptr;  // These are the host's. It is null without a host.
  bool is_open = false;                 // The program runs, and so does the volume.
  std::string vm = {};
};

class SyncGate {
 public:
  // The fault crash-at-sync has struck.
  struct Strike {
    std::uint64_t fault = 0;
    std::uint64_t sync = 0;
  };

  // Returns false if a sync would succeed at once.
  static bool is_needed(const VolumeAccess& access);
  // Returns false if no write can reach the volume now.
  static bool lets_writes_pass(const VolumeAccess& access);

  // After a strike, the sync is never answered.
  std::optional<Strike> hold(SyncAnswer answer, const VolumeAccess& access);
  // Answers the syncs that are due. Returns when to call it again if nothing changes.
  Time release(const VolumeAccess& access);
  void clear() { held_.clear(); }

 private:
  struct Held {
    SyncAnswer answer;
    std::optional<std::pair<node::Passage, node::Passage>> round_trip = {};
  };

  std::list<Held> held_;
  std::map<std::uint64_t, std::int64_t> syncs_by_fault_;
};

}  // namespace failsim::cli::guest
