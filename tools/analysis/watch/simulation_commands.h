// Executes the dashboard's commands in a simulation, and records them as scenario steps.
#pragma once

#include "node/page/commands.h"
#include "tools/backend/simulation/injector.h"
#include "tools/scenario/scenario.h"
#include "tools/scenario/virtual/virtual_actions.h"

namespace failsim::watch {

class SimulationCommands {
 public:
  SimulationCommands(sim::Injector& faults, scenario::VirtualActions& actions)
      : faults_(faults), actions_(actions) {}

  // `at`: the time since the cluster was ready.
  void run(node::Words words, Time at, const node::CommandDone& done);
  const std::vector<scenario::Step>& steps() const { return steps_; }

 private:
  Result<scenario::Effect> inject(const std::string& line);
  Result<scenario::Effect> heal(const std::string& which);
  void keep(scenario::Effect effect, Time at);

  sim::Injector& faults_;
  scenario::VirtualActions& actions_;
  std::vector<scenario::Step> steps_;
};

}  // namespace failsim::watch
