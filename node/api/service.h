// What the interface asks of the node it is served by. Everything is called, and calls back, on the
// event loop's thread.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cluster/base/error.h"
#include "cluster/base/ids.h"
#include "cluster/base/time.h"
#include "cluster/effects.h"
#include "cluster/membership/quorum_view.h"
#include "cluster/proto/command.pb.h"
#include "cluster/proto/message.pb.h"
#include "cluster/state/cluster_state.h"
#include "cluster/windows_log/local_event.h"
#include "node/incident/evidence.h"
#include "node/model/model.h"
#include "node/model/program_status.h"
#include "node/power/computer_status.h"
#include "node/transport/admission.h"

namespace failsim::node {

class RecordJournal;  // node/journal/record_journal.h
class FaultDesk;  // node/faults/fault_desk.h

using LiveByVm = model::LiveReports;
inline std::optional<pb::PeerMessage::LiveReply> live_of(const LiveByVm& live,
                                                         const std::string& vm) {
  const auto found = live.find(vm);
  return found == live.end() ? std::nullopt : found->second;
}

struct LogFigures {
  Term term = 0;
  Index commit_index = 0;
  std::uint64_t entries = 0;
  std::uint64_t store_bytes = 0;
};

class NodeService {
 public:
  virtual ~NodeService() = default;

  virtual NodeId self() const = 0;
  virtual Incarnation incarnation() const = 0;
  virtual std::uint64_t process_id() const = 0;
  virtual const std::string& subnet() const = 0;  // see cluster/base/subnet.h
  virtual NodeId leader() const = 0;
  // Returns the Unix time, for model::Snapshot::clock_ns.
  virtual std::int64_t wall_time() const { return 0; }
  virtual bool has_quorum() const = 0;
  // See Member::holds_role_lease().
  virtual bool holds_role_lease() const { return true; }
  virtual QuorumView quorum() const = 0;
  virtual const TransportCounters& transport_counters() const = 0;
  // Returns what the backend knows about the computers. Without a backend, the node's rows decide.
  virtual Computers computers() const;
  // While this is false, state() is the last copy, and ask() and read() fail with kNoQuorum.
  virtual bool is_service_running() const { return true; }
  bool is_computer_on(NodeId node) const { return node == self() || computers()[node].is_on(); }
  // Nothing where no process with a store is behind it.
  virtual std::optional<LogFigures> log_figures() const { return std::nullopt; }
  virtual std::optional<std::size_t> guest_count() const { return std::nullopt; }
  // The events that any node of the cluster has written by itself.
  virtual std::vector<LocalEvent> local_events(NodeId) const { return {}; }
  // Returns a function, for any thread, that adds the faults and the actions of operators.
  virtual std::function<void(incident::Evidence&)> action_reader() const {
    return [](incident::Evidence&) {};
  }
  // Returns a function, for any thread, that reads what has become of the guests' programs.
  virtual std::function<std::vector<ProgramStatus>()> program_reader() const { return nullptr; }
  // The records of all computers, for any thread. Null if the cluster has no directory.
  virtual RecordJournal* record_journal() { return nullptr; }

  // What this node has applied. After a successful read() it contains everything acknowledged
  // before read() was called. Valid until control returns to the loop.
  virtual const ClusterState& state() const = 0;
  // The state as it is now, for any thread, and for as long as it is held.
  virtual std::shared_ptr<const ClusterState> snapshot() = 0;
  // Another thread does the work; what the work returns is then called on the loop's.
  virtual void work_aside(std::function<std::function<void()>()> work) = 0;

  // Each answers exactly once and after a bounded time; never before it returns, except live() and
  // live_all().
  virtual void ask(pb::Request request, std::function<void(pb::Reply)> answer) = 0;
  virtual void read(std::function<void(Code)> answer) = 0;
  // What the VM's owner says about it this moment, and about the link to `target` unless that is
  // kNoNode; nothing when it does not answer.
  virtual void live(const std::string& vm, NodeId target,
                    std::function<void(std::optional<pb::PeerMessage::LiveReply>)> answer) = 0;
  virtual void live_all(const std::vector<std::string>& vms,
                        std::function<void(LiveByVm)> answer) = 0;
  // Returns false if the owners report only transfers, as in a recording.
  virtual bool reports_guests() const { return true; }

  virtual void process_died(const ProcessDied& event) = 0;
  virtual void call_after(Duration delay, std::function<void()> call) = 0;
  // The same for what only observes the cluster, and so must neither follow a virtual clock that
  // skips ahead nor wait for one that is paused.
  virtual void call_after_real_time(Duration delay, std::function<void()> call) {
    call_after(delay, std::move(call));
  }
  // Null unless the process was started with --faults.
  virtual FaultDesk* fault_desk() = 0;
  // Returns nothing if the node accepts no faults. A simulated node has faults, but no FaultDesk.
  virtual std::optional<std::size_t> active_fault_count() const { return std::nullopt; }
};

}  // namespace failsim::node
