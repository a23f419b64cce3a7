// What a member is told and what it wants done: the whole contract between the pure core and a
// world (the node process in node/, the virtual world in tools/backend/simulation/).
//
// A world performs the effects of a step in this way:
//  1. `send_now` leaves at once, to each receiver (multicast.h); `lease_until`, then `transfers`,
//  then
//     `guests` are handed over at once, in this order: an order that stops something never waits
//     for a disk.
//  2. `durable`, if not empty, is written as one atomic batch under `sequence`, synced when
//     durable.needs_sync(). Batches are written in order.
//  3. When the batch is written, and every earlier one, the world delivers Persisted{sequence} and
//     then performs `after` of that step, in order. A step without a durable part has its `after`
//     performed once all earlier batches are written (at once if none is pending).
// Several steps may be united in one batch if the order of everything above is kept. Nothing has to
// wait for a batch that needs no sync: the log derives it again.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "cluster/base/durable.h"
#include "cluster/base/ids.h"
#include "cluster/base/time.h"
#include "cluster/proto/message.pb.h"
#include "cluster/proto/state.pb.h"
#include "cluster/vm/machine_kind.h"
#include "cluster/vm/pause_rules.h"

namespace failsim {

// ---- What a member is told ----------------------------------------------------------------------

// A frame or datagram of this cluster, wire version and recovery epoch checked by nobody yet.
struct MessageReceived {
  pb::PeerMessage message;
};

// A client of this node asks; `token` is the world's, and comes back in the reply.
struct ClientAsks {
  std::uint64_t token = 0;
  pb::Request request;
};

// A client of this node wants to read: answered when this node has applied everything that was
// acknowledged anywhere before now.
struct ClientReads {
  std::uint64_t token = 0;
};

// The guest of a VM on this node is now in this condition.
struct GuestReport {
  std::string vm;
  Epoch epoch;
  std::uint64_t boot_id = 0;
  pb::GuestCondition condition = pb::CONDITION_ABSENT;
  std::uint32_t task_result = 0;  // VMTaskResult of a failure
  std::string error;              // one sentence, for CONDITION_FAILED and CONDITION_IMAGE_LOST
  TaskId lease_change = 0;        // from the latest order that the hypervisor has performed
  // The Cluster Shared Volume said this about the VM's guests when this one registered.
  std::vector<pb::GuestPauses> history = {};
  std::int64_t running_ns = 0;  // PauseMeter::running_ns()
};

// A guest on this node makes no progress although it should (vm/pause_meter.h). The hypervisor
// reports each pause when it notices it, and again if it ends. It is only recorded.
struct GuestPause {
  std::string vm;
  Epoch epoch;
  std::uint64_t boot_id = 0;
  pb::Outage pause;
};

// A transfer on this node has reached this status. Reports of another attempt are dropped.
struct TransferReport {
  std::string vm;
  TaskId job = 0;
  std::uint64_t attempt = 0;
  pb::TransferStatus status = pb::TRANSFER_IDLE;
  std::uint32_t task_result = 0;
  std::string error;
  pb::MigrationStatistics statistics;
  std::vector<pb::MigrationRound> rounds{};  // the newest, of a source
  bool post_copy = false;                    // a source that converged: the switch it wants
  std::uint32_t percent = 0;                 // a source's progress (migration/progress.h)
  pb::Reason::Code failed_for = pb::Reason::OTHER;
};

// All batches up to this sequence are written (and synced where they had to be).
struct Persisted {
  std::uint64_t sequence = 0;
};

// A batch could not be written. The member takes no part any more: it says nothing, keeps its
// guests until its lease is over, and is_failed() turns true.
struct StorageFailed {
  std::string reason;
};

// The launcher reaped a process of this cluster: its guests are dead.
struct ProcessDied {
  NodeId node = kNoNode;
  std::uint32_t instance = 0;  // the low 32 bits of its incarnation
  bool left = false;           // it was asked to stop
  bool computer_is_on = false;  // Only its Cluster service has ended: unleased guests run on.
  bool is_forced = false;       // The report counts even if ReportDeadComputers is 0.
};

// This process is asked to leave and its guests are stopped already.
struct Leaving {
  bool computer_stays_on = false;  // Only the Cluster service stops: unleased guests run on.
};

// The probe that Effects::probes_storage ordered has ended.
struct StorageProbed {
  bool has_succeeded = false;
};

// Only time has passed.
struct Tick {};

using Event = std::variant<Tick, MessageReceived, ClientAsks, ClientReads, GuestReport,
                           TransferReport, Persisted, StorageFailed, ProcessDied, Leaving,
                           GuestPause, StorageProbed, StorageSilence>;

inline bool is_heartbeat(const Event& event) {
  const auto* received = std::get_if<MessageReceived>(&event);
  return received != nullptr && received->message.has_heartbeat();
}

// ---- What a member wants done -------------------------------------------------------------------

struct ReplyToClient {
  std::uint64_t token = 0;
  pb::Reply reply;
};

// ClientReads is answered: the state may be read now (ok), or it may not, and why.
struct ReadAllowed {
  std::uint64_t token = 0;
  std::uint32_t code = 0;  // Code: kOk, kNotReady or kNoQuorum
};

using After = std::variant<pb::PeerMessage, ReplyToClient, ReadAllowed>;

// The desired state of one guest on this node: a level, never an edge. A world that holds a guest
// of another boot destroys it first. The guest executes only while the world's clock is before the
// lease deadline, unless it is unleased. A boot that was reported as lost never begins again: it may
// have been started elsewhere, so orders for it are answered with the same report.
struct GuestOrder {
  std::string vm;
  Epoch epoch;  // to be registered at the shared volume before anything else
  std::uint64_t boot_id = 0;
  pb::GuestWant want = pb::GUEST_ABSENT;
  pb::GuestOrigin origin = pb::ORIGIN_FRESH;
  TaskId image_job = 0;  // for ORIGIN_IMAGE
  std::uint64_t image_attempt = 0;
  pb::VmConfig config;
  MachineKind machine = {};  // where a saved state is written or read
  bool is_deleted = false;   // The VM is gone, so its saved state can be dropped.
  // The guest executes whatever the lease is, and outlives the Cluster service.
  bool is_unleased = false;
  TaskId lease_change = 0;  // Reports repeat it, which acknowledges `is_unleased`.
  // The node has lost its Cluster Shared Volumes, so the guest pauses as it does without a lease.
  bool lacks_storage = false;
  // The node has lost quorum. A guest that has booted ends, and its image is reported as lost.
  bool is_terminated = false;
  // The guest is wanted frozen although its VM should run, so the pause is measured.
  std::optional<pb::Outage::Cause> held_for = {};
};

enum class TransferRole { kSource, kTarget };

// kPrepare: target: reserve memory, create the placeholder, pre-fault, accept (job, attempt).
// kStream:  source: connect and send pre-copy rounds while the guest runs; suspended: send nothing.
// kFinish:  source: pause the guest, send the rest, device state and the release. Post-copy: the
//           device state and which pages are missing come first; after the release the pages are
//           served, and the guest never runs here again.
// kDrop:    forget the transfer; at the target unless the image became the guest, all of it.
enum class TransferStage { kPrepare, kStream, kFinish, kDrop };

struct TransferOrder {
  std::string vm;
  TaskId job = 0;
  std::uint64_t attempt = 0;
  TransferRole role = TransferRole::kSource;
  TransferStage stage = TransferStage::kDrop;
  NodeId peer = kNoNode;
  Epoch epoch;
  std::uint64_t boot_id = 0;
  pb::VmConfig config;
  pb::MigrationParameters parameters;
  bool is_suspended = false;  // with kStream
  bool post_copy = false;     // with kFinish; with kDrop at the target: give the guest up
  std::string vm_id = {};
  std::uint64_t link_bytes_per_second = 0;  // MigrationLinkSpeed; 0 = the hypervisor's own speed
  std::uint32_t link_sharers = 1;           // the migrations that share the link, with this one
  std::uint64_t grown_bytes = 0;            // dynamic memory beyond `config`, which has no pages
};

// Something that happened in this member, for people and checkers; never acted upon.
struct Fact {
  std::string kind;
  std::string text;
};

struct Effects {
  std::vector<pb::PeerMessage> send_now;
  DurableBatch durable;
  std::uint64_t sequence = 0;  // of `durable`, when it is not empty
  std::vector<After> after;
  std::vector<GuestOrder> guests;        // those whose desired state changed
  std::vector<TransferOrder> transfers;  // those whose desired stage changed
  std::optional<Time> lease_until;       // the new lease deadline of this node, when it changed
  std::optional<PauseRules> pause_rules;  // They are handed over before the guests.
  std::vector<Fact> trace;
  std::vector<std::uint64_t> new_events;  // numbers of event records applied in this step
  // The world probes the Cluster Shared Volume at once, and delivers one StorageProbed when the
  // volume has answered or the request is lost. That can take arbitrarily long.
  bool probes_storage = false;

  void clear() { *this = Effects(); }
  bool empty() const {
    return send_now.empty() && durable.empty() && after.empty() && guests.empty() &&
           transfers.empty() && !lease_until && trace.empty() && new_events.empty() &&
           !probes_storage && !pause_rules;
  }
};

}  // namespace failsim
