// What operators do, performed in the virtual world: requests to the cluster, and the commands of
// node_commands.h.
#pragma once

#include <memory>
#include <optional>

#include "cluster/migration/job.h"
#include "tools/backend/simulation/world.h"
#include "tools/scenario/action.h"
#include "tools/scenario/action_plan.h"
#include "tools/scenario/virtual/migration_faults.h"
#include "tools/scenario/virtual/node_commands.h"
#include "tools/scenario/virtual/operator.h"
#include "tools/scenario/virtual/virtual_observer.h"

namespace failsim::scenario {

class VirtualActions {
 public:
  VirtualActions(sim::World& world, const VirtualObserver& view, Operator& asked,
                 VirtualFaults& faults, Version version)
      : world_(world),
        view_(view),
        operator_(asked),
        version_(version),
        nodes_(world, view, asked, faults.injector(), version),
        migration_faults_(world, view, faults, version) {}

  // Calls back once, now or later, with the answer that the command line would get.
  void start(const Action& action, const Operator::Done& done);
  void give_up_waiting_faults() { migration_faults_.give_up(); }
  bool is_cluster_down() const { return nodes_.is_cluster_down(); }

 private:
  std::optional<Error> missing(const ObjectName& object) const;
  void start_parts(const std::shared_ptr<const ActionPlan>& plan, std::size_t next,
                   const pb::Reply& so_far, const Operator::Done& done);
  void start_part(const Action& action, const Operator::Done& done);
  const pb::Vm* find_vm(const std::string& name, const Operator::Done& done) const;
  void start_with_fault(const Action& action, const fault::MigrationFault& fault,
                        const Operator::Done& done);
  void suspend_or_resume(const std::string& name, RequestedState state, const Operator::Done& done);
  bool is_at_destination(const Action& action) const;
  void change_members(const pb::Request& request, const Operator::Done& done);
  void control(const Action& action, const pb::Request& request, const Operator::Done& done);
  void request_state(const pb::Request& request, const Operator::Done& done);
  void wait_for_state(const pb::Request::RequestStateChange& change, Time give_up_at,
                      const Operator::Done& done);
  void answer_malformed_interval(const Action& action, const Operator::Done& done);
  Operator::Done within(Duration period, TaskId job, const Operator::Done& done);

  sim::World& world_;
  const VirtualObserver& view_;
  Operator& operator_;
  const Version version_;
  NodeCommands nodes_;
  MigrationFaults migration_faults_;
};

}  // namespace failsim::scenario
