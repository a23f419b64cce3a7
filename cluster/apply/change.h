// The change one command makes: what the apply functions share.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/apply/apply.h"
#include "cluster/event/event_record.h"
#include "cluster/migration/job.h"
#include "cluster/state/drain_status.h"
#include "cluster/state/node_state.h"
#include "cluster/state/resource_view.h"
#include "cluster/state/vm_row.h"
#include "cluster/state/volumes.h"
#include "cluster/vm/lifecycle.h"
#include "cluster/vm/task_result.h"
#include "cluster/vm/vm_state.h"

namespace failsim {

// Fills in an event record; the record enters the state when the builder goes.
class EventBuilder {
 public:
  // `vm` is the first field of an event about a VM, and empty otherwise.
  EventBuilder(class Change& change, EventKindName kind, std::string object, NodeId node,
               std::string_view vm = "");
  ~EventBuilder();
  EventBuilder(const EventBuilder&) = delete;
  EventBuilder& operator=(const EventBuilder&) = delete;

  EventBuilder& text(EventFieldName name, std::string_view value);
  EventBuilder& number(EventFieldName name, std::uint64_t value);
  EventBuilder& flag(EventFieldName name, bool value);
  // Writes the stored text of the reason as this field, and keeps the reason itself.
  EventBuilder& reason(const Why& reason, EventFieldName name = "reason");
  // These two add to the event's context, which clients do not see.
  EventBuilder& replaces(const Value& previous);
  EventBuilder& keeps_outages_of(const pb::Vm& vm);
  // A value of an enumeration, with the name that people know it by.
  template <typename Enumeration>
  EventBuilder& named(EventFieldName field, Enumeration value) {
    return named(field, static_cast<std::uint32_t>(value), name(value));
  }

 private:
  EventBuilder& named(EventFieldName field, std::uint32_t value, std::string_view value_name);
  pb::EventRecord::Field& field(EventFieldName name);
  Change& change_;
  pb::EventRecord record_;
};

class Change {
 public:
  Change(ClusterState& state, const pb::Command& command, Index index, Mistakes mistakes);

  ClusterState& state() { return state_; }
  const ClusterState& state() const { return state_; }
  const pb::Command& command() const { return command_; }
  Index index() const { return index_; }
  Duration cluster_time() const { return command_.cluster_time_ns(); }
  // Returns the Unix time of the command, plus the time by which clients have advanced the clock.
  std::int64_t wall_time() const { return command_.wall_time_ns() + state_.cluster().passed_ns(); }
  // Returns Cluster.wall_ns as it was before the command.
  std::int64_t previous_wall_ns() const { return previous_wall_ns_; }
  Applied& applied() { return applied_; }
  Mistakes mistakes() const { return mistakes_; }
  bool makes(Mistake mistake) const { return mistakes_.has(mistake); }
  const Why& reason() const { return command_.reason(); }

  EventBuilder event(EventKindName kind, std::string object, NodeId node = kNoNode);
  // At the owner of the VM, or at another node.
  EventBuilder vm_event(EventKindName kind, const pb::Vm& vm);
  EventBuilder vm_event(EventKindName kind, const std::string& vm, NodeId node);
  // The same of a group, which has a kind of its own if there is no VM in it.
  EventBuilder group_event(EventKindName with_vm, EventKindName without_vm, const pb::Vm& group);

  // Writes the row and marks the VM as touched. Pointers to the previous row stay valid until the
  // command ends, so a caller does not have to know which functions write the group.
  void put(pb::Vm vm);
  // The same for a change that concerns only the planner, and not the VM's node.
  void put_intent(pb::Vm group);
  void put(pb::Node node);
  void put(pb::Resource resource);  // marks its group
  // Returns the row that the group had before the command, or its first one if it is new.
  const pb::Vm& row_before(const pb::Vm& group) const;
  // Returns the nodes whose state, process or fencing the command has changed.
  const std::set<NodeId>& nodes_that_came_or_went() const { return came_or_went_; }

  // The next state of a resource, with its event; the row is not put. `reason`: why it failed.
  void turn(pb::Resource& resource, pb::ResourceState to, const Why& reason = {});
  // Whatever the resources of the group were, nothing is left of them on its node.
  void lose_resources(const pb::Vm& group);
  // The group is on another node, which begins to count its failures anew.
  void forget_failures(pb::Vm& group);

  // From now on the group may be waiting for its providers.
  void begin_wait(pb::Vm& group) const;

  Epoch next_epoch();
  // The node has the VM from now on. Nobody runs it: whoever had it has given it back, or is dead.
  void give(pb::Vm& vm, const pb::Node& to, const Why& reason);
  // The guest that the VM gets now is another one than before.
  void begin_boot(pb::Vm& vm);

  // Tasks. A task that is 0 is the cluster's own work: nothing is recorded.
  TaskId create_task(std::string_view kind, std::string object);
  void progress(TaskId task, std::uint32_t percent);
  void complete(TaskId task, VMTaskResult result, const Error& error = {});

  // The property, with its event; nothing happens if it stays.
  void set_migration_state(const pb::Vm& vm, MigrationState to, TaskId job);
  void set_failure_reason(const std::string& vm, MigrationFailure reason);

  // The state diagram (vm/lifecycle.h). `announce` is one state-change event.
  void announce(pb::Vm& vm, VmState to);
  void begin(pb::Vm& vm, VmMethod method, TaskId task);
  void enter_step(pb::Vm& vm, const Plan& plan, std::uint32_t step);
  // Gives up the operation under way and its task.
  void abandon(pb::Vm& vm, VMTaskResult result, const Error& error);

  // The job's state in this row, which is not put; with an event unless another one says it.
  void set_job_state(pb::Task& task, JobState to);
  // Ends the migration in flight of `vm` as canceled or failed, and as canceled in any case if it
  // was ShuttingDown. Call before changing the owner.
  void end_migration(pb::Vm& vm, MigrationState outcome, JobState job_state, VMTaskResult result,
                     const Error& error, bool restarted_elsewhere, std::string_view check = "");
  // Records that the guest of an unsuccessful migration has lost its memory and boots again.
  void record_restart(pb::MigrationJob& job) const;

  pb::Reply& accept(TaskId task = 0);
  // Accepts a request that is finished at once, with a task that has already succeeded.
  void accept_as_done(std::string_view kind, std::string object);
  void refuse(const Error& error);
  void too_late() { applied_.refused_by_guard = true; }

  // A migration that waits for its turn may have it now: looked at when the command is applied.
  void note_slots() { slots_noted_ = true; }
  bool slots_noted() const { return slots_noted_; }

 private:
  friend class EventBuilder;
  void end_operation(pb::Vm& vm);
  void enter_last_step(pb::Vm& vm, const Plan& plan);
  void start_elsewhere(pb::Vm& vm, const pb::Node& node, TaskId task);
  void add(pb::EventRecord record);

  ClusterState& state_;
  const pb::Command& command_;
  Index index_;
  Mistakes mistakes_;
  bool slots_noted_ = false;
  Applied applied_;
  std::multimap<std::string_view, RowPtr<pb::Vm>> replaced_groups_;  // by name, oldest first
  std::set<NodeId> came_or_went_;
  std::int64_t previous_wall_ns_ = 0;
};

// Nothing sent says nothing: what the job has is kept then.
void keep_statistics(pb::MigrationJob& job, const pb::MigrationStatistics& statistics);
// Those of `rounds` that the job does not have yet; beyond kRoundsKept the oldest go.
inline constexpr int kRoundsKept = 64;
void keep_rounds(pb::MigrationJob& job,
                 const google::protobuf::RepeatedPtrField<pb::MigrationRound>& rounds);

}  // namespace failsim
