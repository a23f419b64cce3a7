// Injects the faults of a scenario into a simulation.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>

#include "tools/backend/simulation/injector.h"
#include "tools/scenario/run/faults.h"

namespace failsim::scenario {

class VirtualFaults final : public Faults {
 public:
  VirtualFaults(sim::World& world, std::uint64_t seed) : world_(world), injector_(world, seed) {}

  // Adds how often each kind was injected ("fault kill") and each point was passed ("point
  // owner.flip").
  void count(std::map<std::string, std::uint64_t>& coverage) const;
  sim::Injector& injector() { return injector_; }

 private:
  Result<Id> begin(const fault::Order& order) override { return injector_.inject(order); }
  void end(Id id) override { injector_.heal(id); }
  void end_all() override { injector_.heal_all(); }
  bool lasts(Id id) override { return injector_.is_in_force(id); }
  std::map<Id, Targets> active() override;
  std::function<bool()> strike_detector(const fault::Order& order, Id id) override;

  // Returns a counter that rises when the fault strikes, or an empty function.
  std::function<std::uint64_t()> strike_counter(const fault::Order& order, Id id) const;

  sim::World& world_;
  sim::Injector injector_;
};

}  // namespace failsim::scenario
