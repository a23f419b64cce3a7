// The change one command makes: what the apply functions share.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "cluster/event_record.h"
#include "cluster/migration/job.h"
#include "cluster/state/apply.h"
#include "cluster/state/drain_status.h"
#include "cluster/state/node_state.h"
#include "cluster/state/resource_view.h"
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
  Applied& applied() { return applied_; }
  bool makes(Mistake mistake) const { return mistakes_.has(mistake); }
  Rules rules() const { return static_cast<Rules>(command_.rules()); }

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

  // The next state of a resource, with its event; the row is not put. `reason`: why it failed.
  void turn(pb::Resource& resource, pb::ResourceState to, std::string_view reason = "");
  // Whatever the resources of the group were, nothing is left of them on its node.
  void lose_resources(const pb::Vm& group);
  // The group is on another node, which begins to count its failures anew.
  void forget_failures(pb::Vm& group);

  // Records what moves or starts the group now.
  void set_trigger(pb::Vm& group, pb::Trigger trigger) const;
  // From now on the group may be waiting for its providers.
  void begin_wait(pb::Vm& group) const;

  Epoch next_epoch();
  // The node has the VM from now on. Nobody runs it: whoever had it has given it back, or is dead.
  void give(pb::Vm& vm, const pb::Node& to, std::string_view reason);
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
                     const Error& error, bool restarted_elsewhere);

  pb::Reply& accept(TaskId task = 0);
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
  // As people's clocks show it, if they live by the clock of policies.
  std::int64_t wall_time() const { return command_.wall_time_ns() + state_.cluster().passed_ns(); }
  void add(pb::EventRecord record);

  ClusterState& state_;
  const pb::Command& command_;
  Index index_;
  Mistakes mistakes_;
  bool slots_noted_ = false;
  Applied applied_;
  std::vector<RowPtr<pb::Vm>> replaced_groups_;
};

// Nothing sent says nothing: what the job has is kept then.
void keep_statistics(pb::MigrationJob& job, const pb::MigrationStatistics& statistics);
// Those of `rounds` that the job does not have yet; beyond kRoundsKept the oldest go.
inline constexpr int kRoundsKept = 64;
void keep_rounds(pb::MigrationJob& job,
                 const google::protobuf::RepeatedPtrField<pb::MigrationRound>& rounds);

bool same_epoch(const pb::Epoch& a, const pb::Epoch& b);
Epoch epoch_of(const pb::Epoch& epoch);
void set_epoch(pb::Epoch* to, const Epoch& epoch);
VmState state_of(const pb::Vm& vm);
// The plan of the operation under way, which there has to be.
const Plan& plan_under_way(const pb::Vm& vm);
// It is on its way to Running.
bool is_starting(const pb::Vm& vm);
// It is being started from its saved state.
bool is_restoring(const pb::Vm& vm);

// A task that is to end otherwise than well, and back; an empty one is a success.
pb::Failure failure_of(VMTaskResult result, std::string message, std::string next);
VMTaskResult result_of(const pb::Failure& failure);
Error error_of(const pb::Failure& failure);
// Why nothing more can be asked of the VM now.
std::optional<Error> vm_busy(const pb::Vm& vm);

// What an administrator did last says whether the group is to run when the cluster forms.
void note_persistent_state(Change& change, const std::string& group, bool online);
// A failover that counts for FailoverThreshold.
void note_failover(pb::Vm& group, Duration now);

// Nothing of it runs, or will by itself.
bool is_off(const pb::Vm& vm);
// Returns true if the group keeps its node from counting as drained.
bool keeps_node_in_use(const ClusterState& state, const pb::Vm& group, Rules rules);

// How it is taken offline: its NextOfflineAction, or else its OfflineAction.
VmMethod way_offline(const Change& change, const pb::Vm& vm);
// It is being taken offline in that way.
void use_up_next_offline_action(Change& change, const std::string& vm);
// Why a VM is off that the cluster would run.
Error no_room_for(const Change& change, const pb::Vm& vm);
// Why the VM cannot be started on this node, which is Up.
std::optional<Error> start_refused(const Change& change, const pb::Vm& vm, const pb::Node& node);

// Starts and stops that have to wait (apply_intent.cc).
// Marks the group's offline providers, and theirs, to be started.
void request_providers(Change& change, const std::string& group);
// Accepts the request with a task that ends when the VM runs or cannot be started.
void request_start(Change& change, pb::Vm vm);
// The VM goes offline as soon as it can. The row is not stored.
void request_stop(pb::Vm& vm);
// The VM is no longer going to be started. The row is not stored.
void give_up_start(pb::Vm& vm);
void apply_start_group(Change& change, const pb::Command::StartGroup& command);
void apply_stop_group(Change& change, const pb::Command::StopGroup& command);

// The handlers, by what they change.
void apply_create_group(Change& change, const pb::Request::CreateGroup& request);
void apply_delete_group(Change& change, const pb::Request::DeleteGroup& request);
void apply_move_group(Change& change, const pb::Request::MoveGroup& request);
void apply_online_group(Change& change, const pb::Request::OnlineGroup& request);
void apply_offline_group(Change& change, const pb::Request::OfflineGroup& request);
void apply_group_stays(Change& change, const pb::Command::GroupStays& command);
// Of a group without a VM, asked for by the leader.
void move_by_itself(Change& change, const pb::Command::Move& command);

void apply_add_resource(Change& change, const pb::Request::AddResource& request);
void apply_remove_resource(Change& change, const pb::Request::RemoveResource& request);
void apply_online_resource(Change& change, const pb::Request::OnlineResource& request);
void apply_offline_resource(Change& change, const pb::Request::OfflineResource& request);
void apply_fail_resource(Change& change, const pb::Request::FailResource& request);
void apply_depend_resource(Change& change, const pb::Request::DependResource& request);
void apply_resource_step(Change& change, const pb::Command::ResourceStep& command);
// A client or a check has let the guest fail, and it is off: started again on its node, elsewhere,
// or not, as the properties of its resource say.
void recover_vm(Change& change, pb::Vm& vm, pb::ResourceState from = pb::RESOURCE_ONLINE);
void remove_resources(Change& change, const std::string& group);

// The resource is to be online, or not; one that had failed begins anew.
void want(Change& change, pb::Resource resource, bool online);
// All resources of the group are to be online, or none.
void want_resources(Change& change, const std::string& group, bool online);
// A task that ends when the resources of the group have come to rest. One that was under way is
// over: this order is newer.
TaskId begin_group_task(Change& change, pb::Vm& group, std::string_view kind);
// Looks whether they have, and whether a group that moves can change its owner now.
void settle_group(Change& change, const std::string& group);

void apply_create_vm(Change& change, const pb::Request::CreateVm& request);
void apply_delete_vm(Change& change, const pb::Request::DeleteVm& request);
void apply_vm_method(Change& change, const pb::Request::VmMethod& request);
void apply_vm_step(Change& change, const pb::Command::VmStep& command);
// It is stopped, and starts again when there is room.
void apply_preempt(Change& change, const pb::Command::Preempt& command);
void apply_vm_step_failed(Change& change, const pb::Command::VmStepFailed& command);

// The step that was entered takes its time, from now on; or does so no longer.
void begin_work(Change& change, pb::Vm& vm);
void end_work(pb::Vm& vm);
// In the place of its operation, the VM is turned off. `task` ends with that.
void cut_short(Change& change, pb::Vm& vm, TaskId task);
void turn_off_at_work(Change& change, pb::Vm vm);
// Cancels the VM's queued or running migration, unless it has reached the Move phase.
void cancel_migration_if_possible(Change& change, const pb::Vm& vm);
// False if the task is none that can be canceled so.
bool cancel_work(Change& change, const pb::Task& task);
void take_turn(Change& change, const pb::Vm& found);

// VMUndoAction. That of a VM that is not Undoable is to keep what there is.
enum class UndoAction : std::uint8_t { kDiscard, kKeep, kMerge };
UndoAction undo_action(const ClusterState& state, const pb::Vm& vm);
// The guest writes no more.
void close_undo_disks(Change& change, pb::Vm& vm);
void empty_undo_disks(Change& change, pb::Vm& vm, std::string_view how);

void apply_hang_guest(Change& change, const pb::Request::HangGuest& request);
void apply_fail_application(Change& change, const pb::Request::FailApplication& request);
void apply_recover_guest(Change& change, const pb::Request::RecoverGuest& request);
void apply_restart_guest(Change& change, const pb::Request::RestartGuest& request);
void apply_shut_down_guest(Change& change, const pb::Request::ShutDownGuest& request);
void apply_grow_guest(Change& change, const pb::Request::GrowGuest& request);
void make_well(pb::Vm& vm);

void apply_add_volume(Change& change, const pb::Request::AddVolume& request);
void apply_remove_volume(Change& change, const pb::Request::RemoveVolume& request);
void apply_online_volume(Change& change, const pb::Request::OnlineVolume& request);
void apply_offline_volume(Change& change, const pb::Request::OfflineVolume& request);
void apply_move_volume(Change& change, const pb::Request::MoveVolume& request);
// The volume has a row from now on, and takes the turns whose time has come.
void settle_volume(Change& change, const std::string& name);
std::optional<Error> volume_unavailable(const ClusterState& state, const std::string& name);
void apply_move_storage(Change& change, const pb::Request::MoveStorage& request);
void finish_storage_move(Change& change, pb::Vm& vm);
void end_storage_move(Change& change, pb::Vm& vm, const pb::Failure& failure);
void apply_turns(Change& change, const pb::Command::Turns& command);

void apply_add_node(Change& change, const pb::Request::AddNode& request);
void apply_evict_node(Change& change, const pb::Request::EvictNode& request);
void apply_set_quorum(Change& change, const pb::Request::SetQuorum& request);
void apply_raise_level(Change& change, const pb::Command::RaiseLevel& command);
void apply_networks_seen(Change& change, const pb::Command::NetworksSeen& command);
void apply_change_seat(Change& change, const pb::Command::ChangeSeat& command);
void apply_force_quorum(Change& change, const pb::Command::ForceQuorum& command);
// If the nodes that are Up would be a quorum without any force.
void end_forced_quorum(Change& change);
// Why the cluster cannot do without the vote of this node.
std::optional<Error> vote_needed(const ClusterState& state, const pb::Node& node);
Error being_evicted(const pb::Node& node);

// Down by an administrator's word: that is no failure of the node. The row is not put.
void take_down(Change& change, pb::Node& node, std::string_view reason);
void apply_node_joined(Change& change, const pb::Command::NodeJoined& command);
void apply_node_down(Change& change, const pb::Command::NodeDown& command);
void apply_node_up(Change& change, const pb::Command::NodeUp& command);
void apply_failover(Change& change, const pb::Command::Failover& command);
void apply_out_of_room(Change& change, const pb::Command::OutOfRoom& command);
void apply_set_lease_bound(Change& change, const pb::Command::SetLeaseBound& command);
void apply_isolation_over(Change& change, const pb::Command::IsolationOver& command);
// As the settings have it.
Duration longest_lease(const Change& change);

void apply_migrate(Change& change, const pb::Request::Migrate& request,
                   pb::Trigger trigger = pb::TRIGGER_MOVE);
void apply_cancel_migration(Change& change, const pb::Request::CancelMigration& request);
void apply_request_state_change(Change& change, const pb::Request::RequestStateChange& request);
// The waiting job has its turn; false if it cannot begin, which has ended it.
bool begin_migration(Change& change, TaskId job);
// Ends the job of this VM that waits for its turn, if there is one. It has not begun, so the VM's
// MigrationState says nothing of it.
void end_waiting_migration(Change& change, const pb::Vm& vm, MigrationState outcome,
                           JobState ends_in, VMTaskResult result, const Error& error);
void apply_cancel_task(Change& change, const pb::Request::CancelTask& request);
void apply_advance_migration(Change& change, const pb::Command::AdvanceMigration& command);
void apply_complete_migration(Change& change, const pb::Command::CompleteMigration& command);
void apply_abort_migration(Change& change, const pb::Command::AbortMigration& command);
void apply_finish_migration(Change& change, const pb::Command::FinishMigration& command);
void apply_report_digest(Change& change, const pb::Command::ReportDigest& command);
void apply_report_not_converging(Change& change, const pb::Command::ReportNotConverging& command);
void apply_pages_complete(Change& change, const pb::Command::PagesComplete& command);
void apply_keep_rounds(Change& change, const pb::Command::KeepRounds& command);

void apply_pause_node(Change& change, const pb::Request::PauseNode& request);
void apply_resume_node(Change& change, const pb::Request::ResumeNode& request);
void apply_clear_quarantine(Change& change, const pb::Request::ClearQuarantine& request);
void apply_drain_step(Change& change, const pb::Command::DrainStep& command);
void apply_move(Change& change, const pb::Command::Move& command);
// Nothing happens if the node is not being drained. The row is not put.
void end_drain(Change& change, pb::Node& node, DrainStatus status, const std::string& reason);

void apply_set_property(Change& change, const pb::Request::SetProperty& request);
void apply_note_fault(Change& change, const pb::Request::NoteFault& request);
void apply_advance_time(Change& change, const pb::Request::AdvanceTime& request);

}  // namespace failsim
