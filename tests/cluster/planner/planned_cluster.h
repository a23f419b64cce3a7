// Five nodes in two sites, with helpers that edit the state, plan it and apply the plan.
#pragma once

#include <functional>
#include <string>

#include <gtest/gtest.h>

#include "cluster/apply/change.h"
#include "cluster/base/units.h"
#include "cluster/leader/plan_commands.h"
#include "cluster/planner/requests.h"
#include "tests/cluster/formed_cluster.h"

namespace failsim {

class PlannedCluster {
 public:
  static constexpr NodeId kNodes = 5;

  explicit PlannedCluster(const std::string& profile = "fast")
      : state(ClusterState::born(formed_of(kNodes, kGibibyte))) {
    state.put_property(ObjectKind::kCluster, "", "SiteCount", Value::dword(2));
    state.put_property(ObjectKind::kCluster, "", "Profile", Value::sz(profile));
    for (NodeId node = 1; node <= kNodes; ++node) join(node, 1);
  }

  // ---- commands and requests ----
  Applied perform(pb::Command command) {
    command.set_cluster_time_ns(now);
    return apply(state, command, ++index_);
  }
  pb::Reply ask(const std::function<void(pb::Request&)>& fill) {
    pb::Command command;
    fill(*command.mutable_request());
    command.mutable_request()->set_sequence(index_);
    planner::choose_place(state, *command.mutable_request());
    return perform(command).reply.value_or(pb::Reply());
  }
  void join(NodeId node, Incarnation process, std::uint64_t cold_start = 0) {
    pb::Command command;
    command.mutable_node_joined()->set_node(node);
    command.mutable_node_joined()->set_store_id(100 + node);
    command.mutable_node_joined()->set_incarnation(process);
    command.mutable_node_joined()->set_cold_start(cold_start);
    perform(command);
  }
  void kill(NodeId node) {
    pb::Command command;
    command.mutable_node_down()->set_node(node);
    command.mutable_node_down()->set_incarnation(state.node(node)->incarnation());
    command.mutable_node_down()->set_fenced(true);
    perform(command);
  }
  pb::Reply create(const std::string& name, NodeId owner, std::uint64_t mebibytes,
                   bool runs = true) {
    const pb::Reply reply = ask([&](pb::Request& request) {
      request.mutable_create_vm()->set_name(name);
      request.mutable_create_vm()->set_owner(owner);
      request.mutable_create_vm()->set_start(runs);
      request.mutable_create_vm()->mutable_config()->set_memory_bytes(mebibytes * kMebibyte);
    });
    finish_operations();
    return reply;
  }
  pb::Reply migrate(const std::string& vm, NodeId target = kNoNode) {
    return ask([&](pb::Request& request) {
      request.mutable_migrate()->set_vm(vm);
      request.mutable_migrate()->set_target(target);
    });
  }
  pb::Reply pause(NodeId node, bool drains, bool takes_offline = false) {
    return ask([&](pb::Request& request) {
      request.mutable_pause_node()->set_node(node);
      request.mutable_pause_node()->set_drain(drains);
      request.mutable_pause_node()->set_offline(takes_offline);
    });
  }
  pb::Reply resume(NodeId node) {
    return ask([&](pb::Request& request) {
      request.mutable_resume_node()->set_node(node);
      request.mutable_resume_node()->set_failback(pb::FAILBACK_IMMEDIATE);
    });
  }

  // ---- direct edits ----
  void set(const std::string& object, const std::string& property, const std::string& value) {
    const ObjectName named = parse_object(object).value_or(ObjectName{});
    state.put_property(named.kind, named.name, property,
                       parse(*find(named.kind, property), value).take());
  }
  void edit(const std::string& group, const std::function<void(pb::Vm&)>& change) {
    pb::Vm row = *state.group(group);
    change(row);
    state.put(std::move(row));
  }

  // ---- what the leader and the hosts do ----
  planner::Plan plan() const {
    return planner::plan(state, {now + state.cluster().passed_ns(), 0}, planner::Agenda(state));
  }
  // Applies one plan. Returns false if it had nothing to do.
  bool carry_out() {
    const FailureDetector detector(1, {}, state.detection_times(), now);
    const LeaseGrantor leases;
    const LeaderView view{state, detector, leases, 1, 1, nullptr, true, now, now, 0, {}};
    const std::map<std::string, Index> pending;
    Decision decision(view, pending);
    planner::propose(plan(), decision);
    const std::vector<Proposal> proposals = decision.take_proposals();
    for (const Proposal& proposal : proposals) perform(proposal.command);
    return !proposals.empty();
  }
  bool finish_operations() {
    bool has_worked = false;
    for (const auto& [name, row] : SharedMap(state.vms())) {
      for (; state.vm(name)->has_operation(); has_worked = true) {
        pb::Command command;
        command.mutable_vm_step()->set_vm(name);
        *command.mutable_vm_step()->mutable_epoch() = state.vm(name)->epoch();
        command.mutable_vm_step()->set_boot_id(state.vm(name)->boot_id());
        command.mutable_vm_step()->set_step(state.vm(name)->operation().step());
        perform(command);
      }
    }
    return has_worked;
  }
  // Migrations to the nodes in `unreachable` fail, and all others succeed.
  bool finish_migrations() {
    const std::set<TaskId> jobs = state.jobs_in_flight();
    for (const TaskId id : jobs) {
      const pb::MigrationJob job = state.task(id)->job();
      const auto send = [&](auto part, const auto& fill) {
        pb::Command command;
        auto* message = (command.*part)();
        message->set_vm(job.vm());
        message->set_job(id);
        message->set_attempt(job.attempt());
        fill(*message);
        perform(command);
      };
      ++migrations_to[job.target()];
      if (unreachable.contains(job.target())) {
        send(&pb::Command::mutable_abort_migration, [](auto& abort) {
          abort.set_phase(1);
          abort.set_task_result(number(VMTaskResult::kUnexpectedError));
          abort.set_message("The link is cut.");
        });
        continue;
      }
      for (const std::uint32_t phase : {1U, 2U}) {
        send(&pb::Command::mutable_advance_migration, [phase](auto& advance) {
          advance.set_from_phase(phase);
          advance.set_to_phase(phase + 1);
        });
      }
      send(&pb::Command::mutable_complete_migration,
           [&job](auto& complete) { complete.set_target_incarnation(job.target_incarnation()); });
      send(&pb::Command::mutable_finish_migration, [](auto&) {});
    }
    return !jobs.empty();
  }
  // Plans and works for a minute of policy time. Fails the test if the cluster does not come to
  // rest.
  void settle() {
    int busy_rounds = 0;
    for (const Time end = now + 60 * kSecond; now < end;) {
      const bool has_planned = carry_out();
      const bool has_stepped = finish_operations();
      const bool has_migrated = finish_migrations();
      if (!has_planned && !has_stepped && !has_migrated) {
        now += kSecond;
      } else {
        ASSERT_LT(++busy_rounds, 200) << "the cluster does not come to rest";
      }
    }
  }

  NodeId owner(const std::string& group) const { return state.group(group)->owner(); }
  VmState vm_state(const std::string& vm) const { return state_of(*state.vm(vm)); }

  ClusterState state;
  Time now = 100 * kSecond;
  std::set<NodeId> unreachable;
  std::map<NodeId, int> migrations_to;

 private:
  Index index_ = 0;
};

}  // namespace failsim
