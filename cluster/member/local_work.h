// What this node itself has to run and to move: the desired state of its guests and transfers,
// computed from the applied state and the lease, and what they report back.
//
// Orders are levels: handed over only when they change, never as an edge. Reports are levels too:
// kept, and repeated to the leader until the state has moved on.
//
// This class and the hypervisor name each VM by guest_name_of(), which a rename does not change.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "cluster/base/ids.h"
#include "cluster/base/mistakes.h"
#include "cluster/base/time.h"
#include "cluster/effects.h"
#include "cluster/membership/lease.h"
#include "cluster/proto/message.pb.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

class LocalWork {
 public:
  LocalWork(NodeId self, Incarnation incarnation, Mistakes mistakes);

  // Whether a change of these VMs may touch a guest or a transfer that has been ordered here.
  bool has_orders_for(const std::set<std::string>& vms) const;
  // Brings the orders for one VM in line with the state.
  void reconcile(const ClusterState& state, const std::string& vm, const LeaseHolder& lease,
                 Time now, Effects& out);
  // The lease changed: sources that wait for one granted after their Move entry may finish.
  void lease_changed(const ClusterState& state, const LeaseHolder& lease, Time now, Effects& out);
  // Pauses, resumes or ends guests if a lease has expired or returned since the last call.
  // Safety does not depend on it.
  void follow_leases(const ClusterState& state, const LeaseHolder& lease, Time now, Effects& out);
  // Returns when follow_leases() has something to do, or `latest` if that is earlier.
  Time next_deadline(const LeaseHolder& lease, Time latest) const;
  // The state was replaced by a snapshot: every VM anew.
  void reconcile_all(const ClusterState& state, const LeaseHolder& lease, Time now, Effects& out);
  // Orders the guests that this process owns when it starts. Only an imported state has such VMs.
  void start_own_guests(const ClusterState& state, Effects& out);
  // Sources of these jobs, and of no others, send nothing while they are in Data Transfer, whatever
  // is agreed: somebody has canceled them and nobody can order it.
  void hold(std::set<TaskId> jobs, const ClusterState& state, const LeaseHolder& lease, Time now,
            Effects& out);

  // What the world says. `at` is the present, in the time of an outage (cluster/state/outages.h).
  void take(const GuestReport& report, std::int64_t at = 0);
  // A forced quorum has fenced this guest. Ends it if an earlier Cluster service left it behind,
  // because the state may not know of it.
  void end_if_inherited(const GuestReport& report, Effects& out) const;
  void take(const TransferReport& report, std::int64_t at = 0);
  // Pauses or resumes the guests when storage stops or begins to answer.
  void take(const StorageSilence& silence, const ClusterState& state, Effects& out);
  // What was said of the VM is said anew: of an older row it means nothing.
  void row_changed(const std::string& vm);
  // Something has changed since the last report of either kind, and the leader should hear of it
  // now.
  bool has_news() const { return !guest_news_.empty() || !transfer_news_.empty(); }
  // What the leader should know: all of it, or only what has changed. Empty if nothing is open.
  pb::PeerMessage::Report report(const ClusterState& state);
  pb::PeerMessage::Report report_news(const ClusterState& state);
  // A source waits here for a lease granted after its Move entry.
  bool wants_lease() const { return !waiting_for_lease_.empty(); }

 private:
  using TransferKey = std::pair<TaskId, TransferRole>;
  struct TransferStatus {
    TransferReport report;
    std::int64_t resumed_at = 0;
  };
  struct GuestFailure {
    std::uint64_t boot_id = 0;
    std::int64_t at = 0;
  };

  bool owns(const pb::Vm& vm) const;
  void report_guest(const GuestReport& said, const ClusterState& state,
                    pb::PeerMessage::Report& out) const;
  void report_transfer(const TransferKey& key, const TransferStatus& said,
                       const ClusterState& state, pb::PeerMessage::Report& out) const;
  void order_guest(const ClusterState& state, const std::string& name, Effects& out);
  void order_transfers(const ClusterState& state, const std::string& name, const LeaseHolder& lease,
                       Time now, Effects& out);
  void drop_others(const std::string& vm, TaskId job, TaskId image, Effects& out);
  void order(TransferKey key, TransferOrder order, Effects& out);
  bool lacks_storage(const ClusterState& state, const pb::Vm& vm) const;
  void order_storage_access(const ClusterState& state, Effects& out);
  void terminate_guests(const ClusterState& state, Effects& out);
  void share_bandwidth(const ClusterState& state, Effects& out);

  NodeId self_;
  Incarnation incarnation_;
  Mistakes mistakes_;
  std::map<std::string, GuestOrder> guests_;  // the last order of each guest here
  std::set<std::string> reissue_;             // guests to be ordered again, unchanged
  std::map<std::string, GuestReport> guest_reports_;
  // The first report of each failure. A new order makes the hypervisor repeat that report.
  std::map<std::string, GuestFailure> failures_;
  std::map<std::string, std::uint64_t> terminated_;  // the boots that ended without quorum
  // The guests whose report may still matter to the leader. A full report looks only at these, so
  // that its cost does not grow with the guests that simply run.
  std::set<std::string> open_guests_;
  std::map<TransferKey, TransferOrder> transfers_;  // the last order; dropped ones are gone
  std::map<TransferKey, TransferStatus> transfer_reports_;
  // Whose report has changed since the leader was told; one of them may be gone.
  std::set<std::string> guest_news_;
  std::set<TransferKey> transfer_news_;
  std::set<TaskId> held_;
  bool has_role_lease_expired_ = false;
  bool has_vm_lease_expired_ = false;
  bool is_storage_silent_ = false;
  std::set<std::string> waiting_for_lease_;  // VMs whose source waits to finish
};

}  // namespace failsim
