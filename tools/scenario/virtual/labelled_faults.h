// The faults of a scenario: those of the virtual world, with the labels under which steps heal
// them.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "tools/backend/simulation/injector.h"
#include "tools/scenario/scenario.h"

namespace failsim::scenario {

class LabelledFaults {
 public:
  LabelledFaults(sim::World& world, std::uint64_t seed) : world_(world), injector_(world, seed) {}

  // Errors as of the injector.
  // `position` is reported by unused().
  Result<sim::FaultId> inject(const Inject& inject, Version version, const Position& position);
  // Notices which failpoints and one-time faults have struck. The runner calls this after every
  // step of the world.
  void watch();
  // Returns the failpoints and one-time faults of version 2 that have not struck.
  std::vector<std::pair<const Inject*, Position>> unused() const;
  // What bears the label and is still in force; everything if it is empty.
  void heal(const std::string& label);
  // Everything but what has hit one of these nodes.
  void heal_all_but(const std::set<std::string>& left_broken);
  bool is_active(const std::string& label) const;
  // "fault kill", "point owner.flip": how often each kind was injected and each named point passed.
  void count(std::map<std::string, std::uint64_t>& coverage) const;
  sim::Injector& injector() { return injector_; }

 private:
  struct Waiting {
    const Inject* inject = nullptr;
    Position position;
    sim::FaultId id = 0;
    std::function<std::uint64_t()> strikes;  // a counter that rises when the fault strikes
    std::uint64_t before = 0;
    bool is_over = false;
  };

  // Returns an empty function for a fault that takes effect when it is injected.
  std::function<std::uint64_t()> strike_counter(const fault::Order& order, sim::FaultId id) const;

  sim::World& world_;
  std::vector<Waiting> waiting_;
  sim::Injector injector_;
  std::map<std::string, std::vector<sim::FaultId>> ids_;  // by label
};

}  // namespace failsim::scenario
