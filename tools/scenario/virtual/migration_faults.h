// Performs `migrate --fault` and `migrate break` in the simulation.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "cluster/fault/migration_fault.h"
#include "tools/backend/simulation/world.h"
#include "tools/scenario/virtual/operator.h"
#include "tools/scenario/virtual/virtual_faults.h"
#include "tools/scenario/virtual/virtual_observer.h"

namespace failsim::scenario {

class MigrationFaults {
 public:
  // Starts or finds the migration, and answers with its job.
  using Begin = std::function<void(const Operator::Done&)>;

  MigrationFaults(sim::World& world, const VirtualObserver& view, VirtualFaults& faults,
                  Version version)
      : world_(world), view_(view), faults_(faults), version_(version) {}

  // Calls `done` once: with the answer of `begin` when the fault has struck, or with the reason why
  // it never will.
  void aim(const fault::MigrationFault& fault, const pb::Vm& vm, const Begin& begin,
           const Operator::Done& done);

  // The last step has ended, so the faults that are still waiting never strike.
  void give_up();

 private:
  struct Aim;

  void strike(Aim& aim, NodeId source, NodeId target);
  void watch(const std::shared_ptr<Aim>& aim);
  static void conclude(Aim& aim);

  sim::World& world_;
  const VirtualObserver& view_;
  VirtualFaults& faults_;
  const Version version_;
  std::vector<std::shared_ptr<Aim>> aims_;
};

}  // namespace failsim::scenario
