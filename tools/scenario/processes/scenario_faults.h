// Injects the faults of a scenario into a cluster of real processes.
#pragma once

#include <functional>
#include <map>
#include <utility>

#include "cluster/base/units.h"
#include "tools/backend/operations/fault_injector.h"
#include "tools/scenario/run/faults.h"

namespace failsim::cli {

class ScenarioFaults final : public scenario::Faults {
 public:
  ScenarioFaults(Client client, const scenario::Scenario& scenario)
      : client_(std::move(client)),
        injector_(faults_of(client_, "scenario " + shortened(scenario.name), scenario.seed)) {}

 private:
  Result<Id> begin(const fault::Order& order) override;
  void end(Id id) override;
  void end_all() override;
  bool lasts(Id id) override;
  std::map<Id, Targets> active() override;
  std::function<bool()> strike_detector(const fault::Order& order, Id id) override;

  // Returns one row for each fault and each process that applies a part of it.
  std::vector<control::ActiveFault> rows();

  Client client_;
  const std::unique_ptr<control::Faults> injector_;
};

}  // namespace failsim::cli
