// The fields of each kind of fact in a history, declared once for writing and reading.
//
// Histories of earlier releases must stay readable. A key is the name of its member, so a member
// that is renamed needs a kField with the former name.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <type_traits>

#include <boost/describe/class.hpp>
#include <boost/describe/members.hpp>
#include <boost/mp11/algorithm.hpp>

#include "tools/check/fact.h"

namespace failsim {

BOOST_DESCRIBE_STRUCT(Epoch, (), (recovery, counter))

namespace handover {
BOOST_DESCRIBE_STRUCT(Process, (), (node, incarnation))
BOOST_DESCRIBE_STRUCT(Action, (), (step, job, phase, process, epoch, decided_on))
}  // namespace handover

namespace invariants {
BOOST_DESCRIBE_STRUCT(Holdings, (), (node, memory_bytes, guests, transfers))
BOOST_DESCRIBE_STRUCT(Holdings::Guest, (), (vm, boot_id, held_by_transfer))
BOOST_DESCRIBE_STRUCT(Holdings::Transfer, (), (vm, job))
BOOST_DESCRIBE_STRUCT(Statement, (), (has_quorum, leader, nodes, vms))
BOOST_DESCRIBE_STRUCT(Statement::Node, (), (id, state))
BOOST_DESCRIBE_STRUCT(Statement::Vm, (), (name, state, owner, stands_still))
}  // namespace invariants

}  // namespace failsim

namespace failsim::history {

// Declares the name of a kind, and the members that a history has of it.
#define FACT(Kind, name, members)                     \
  constexpr std::string_view kind_name(const Kind&) { \
    return name;                                      \
  }                                                   \
  BOOST_DESCRIBE_STRUCT(Kind, (), members)

FACT(ClusterFormed, "cluster", (nodes, memory, names))
FACT(DetectionTime, "detection-time", (node, length, lease))
FACT(ProcessStarted, "process-started", (node))
FACT(ServiceRestarted, "service-restarted", (process, boot))
FACT(ProcessEnded, "process-ended", (node, incarnation, computer_is_on))
FACT(ProcessStopped, "process-stopped", (node))
FACT(ProcessContinued, "process-continued", (node))
FACT(Complaint, "complaint", (node, text))
FACT(Unheard, "unheard", (node, of, since))
FACT(CalledSilent, "called-silent", (leader, node))
FACT(CalledCutOff, "called-cut-off", (leader, node, from))
FACT(HandsOver, "hands-over", (leader))
FACT(Votes, "votes", (leader, voters, is_change, is_early))
FACT(DamagedFrame, "damaged-frame", (from, to, is_accepted))
FACT(Leads, "leads", (node, term))
FACT(Appended, "appended", (node, position))
FACT(Committed, "committed", (node, position))
FACT(Stored, "stored", (node, sequence, hard_state, last))
FACT(Synced, "synced", (node, sequence))
FACT(StateHash, "state-hash", (node, index, hash))
FACT(RowsReplaced, "rows-replaced", (node))
FACT(EventApplied, "event", (node, event))
FACT(TaskRow, "task", (node, task))
FACT(NodeRow, "node", (node, row))
FACT(VmRow, "vm", (node, migration_state, vm, job))
FACT(PinnedByLocalFile, "pinned-by-local-file", (vm))
FACT(LeaseLasts, "lease", (process, until))
FACT(GuestsStopped, "guests-stopped", (process, computer_is_on))
FACT(Executes, "executes", (node, vm, until, incarnation, epoch))
FACT(Stops, "stops", (node, vm, incarnation))
FACT(GuestBegins, "guest-begins", (node, vm, counter))
FACT(ImageOrdered, "image-ordered", (node, vm, incarnation, job))
FACT(RoundEnded, "round",
     (node, vm, job, attempt, round, max_rounds, bytes_sent, dirty_bytes, is_decided, decision))
FACT(MemoryReceived, "memory-received", (node, job, attempt, bytes))
FACT(ImageVerified, "image-verified", (node, vm, job, match))
FACT(MemoryUsed, "memory", (node, used, memory))
FACT(VolumeRecord, "volume", (vm, epoch, counter, node, writer, count))
FACT(OwnershipBegan, "ownership", (vm, owner, epoch))
FACT(HandoverStep, "step", (vm, action))
FACT(TraceExpected, "trace-expected", (vm, runs))
FACT(Sent, "sent", (id, from, to, type, term, index))
FACT(Received, "received", (id))
FACT(FaultInjected, "fault-injected", (id, text, nodes))
FACT(FaultHealed, "fault-healed", (id))
FACT(LinkChanged, "link", (from, to, open))
FACT(FaultsEnded, "faults-ended", ())
FACT(InitialProperty, "initial-property", (object, name, value))
FACT(SlotsFormed, "slots-formed", (most))
FACT(ClockRate, "clock-rate", (node, ppm))
FACT(WriteBegan, "write-began", (name, value))
FACT(WriteAcknowledged, "write-acknowledged", (name, value))
FACT(WriteRefused, "write-refused", (name, value))
FACT(ReadSaw, "read", (name, value))
FACT(Answered, "answered", (request, answer))
FACT(Told, "told", (statement))
FACT(Held, "held", (holdings, vms, in_flight))
FACT(CancelAccepted, "cancel-accepted", (job))
FACT(DiskReplaced, "disk-replaced", (node))
FACT(Expectation, "expectation", (rule, held, text))
FACT(Violated, "violation", (rule, text))

#undef FACT

// How a member is stored, where its name and its type do not say so.
struct Field {
  std::string_view key = {};     // Replaces the name of the member.
  std::string_view prefix = {};  // For a struct: precedes the keys of its members.
  bool is_hex = false;
  bool is_optional = false;  // May be missing. It is not written if it is false, empty or null.
  bool is_position = false;  // A pb::LogStart that is stored as three numbers.
};

template <auto kMember>
inline constexpr Field kField = {};

#define FIELD(member, ...) \
  template <>              \
  inline constexpr Field kField<(member)> = {__VA_ARGS__}

FIELD(&Epoch::counter, .key = "epoch");
FIELD(&handover::Process::incarnation, .is_hex = true);
FIELD(&handover::Action::decided_on, .prefix = "decided_on_");
FIELD(&invariants::Statement::has_quorum, .key = "quorum");
FIELD(&ClusterFormed::memory, .key = "memory_bytes");
FIELD(&ClusterFormed::names, .is_optional = true);
FIELD(&DetectionTime::length, .key = "length_ns");
FIELD(&DetectionTime::lease, .key = "lease_ns", .is_optional = true);
FIELD(&ServiceRestarted::boot, .is_hex = true);
FIELD(&ProcessEnded::incarnation, .is_hex = true);
FIELD(&ProcessEnded::computer_is_on, .is_optional = true);
FIELD(&Unheard::since, .key = "since_ns");
FIELD(&Appended::position, .is_position = true);
FIELD(&Committed::position, .is_position = true);
FIELD(&StateHash::hash, .is_hex = true);
FIELD(&VmRow::job, .is_optional = true);
FIELD(&LeaseLasts::until, .key = "until_ns");
FIELD(&GuestsStopped::computer_is_on, .is_optional = true);
FIELD(&Executes::until, .key = "until_ns");
FIELD(&Executes::incarnation, .is_hex = true);
FIELD(&Stops::incarnation, .is_hex = true);
FIELD(&ImageOrdered::incarnation, .is_hex = true);
FIELD(&MemoryUsed::used, .key = "used_bytes");
FIELD(&MemoryUsed::memory, .key = "memory_bytes");
FIELD(&VolumeRecord::writer, .is_hex = true);
FIELD(&VolumeRecord::count, .is_optional = true);

#undef FIELD

// The words for the values of an enumeration, in the order of their numbers.
constexpr auto words_of(PrecopyDecision) {
  return std::array{"continue", "switch", "switch-forced", "fail", "post-copy"};
}
constexpr auto words_of(MigrationState) {
  return std::array{"none", "setup", "data-transfer", "move", "canceled", "failure"};
}
constexpr auto words_of(handover::Step) {
  return std::array{
#define HANDOVER_COMMAND(name, guard, required, effect) #name,
#define HANDOVER_FACT(name, concerns, required, effect) #name,
#include "cluster/migration/handover_steps.inc"
#undef HANDOVER_COMMAND
#undef HANDOVER_FACT
  };
}

// Calls `form.field(key, value, how)` for each field of `object`, which is const when it is written.
// The members of a nested struct are fields of the outer one.
template <typename Form, typename Object>
void for_each_field(Form& form, Object& object, std::string_view prefix = {}) {
  namespace describe = boost::describe;
  using Members = describe::describe_members<std::remove_const_t<Object>, describe::mod_public>;
  boost::mp11::mp_for_each<Members>([&]<typename Member>(Member) {
    constexpr const Field& kHow = kField<Member::pointer>;
    auto& value = object.*Member::pointer;
    if constexpr (describe::has_describe_members<std::remove_cvref_t<decltype(value)>>::value) {
      for_each_field(form, value, kHow.prefix);
    } else if constexpr (kHow.is_position) {
      form.position(value);
    } else {
      form.field(std::string(prefix).append(kHow.key.empty() ? Member::name : kHow.key), value,
                 kHow);
    }
  });
}

}  // namespace failsim::history
