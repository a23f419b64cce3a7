// The faults of a scenario on processes, by the labels that the scenario gives them.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "storage/failpoint_board.h"
#include "tools/backend/processes/fault_injector.h"
#include "tools/scenario/scenario.h"

namespace failsim::cli {

class LabelledInjector {
 public:
  LabelledInjector(Client& client, const std::string& scenario, std::uint64_t seed)
      : client_(client), injector_(client, "scenario " + scenario, seed) {}

  // Throws a Failure if it is refused.
  void inject(const scenario::Inject& inject, scenario::Version version,
              const scenario::Position& position);
  // Returns the failpoints of version 2 that no process has reached.
  std::vector<std::pair<const scenario::Inject*, scenario::Position>> unused() const;
  // Nothing happens where the lease is over already; an empty label means all there is.
  void heal(const std::string& label);
  bool is_active(const std::string& label);
  FaultInjector& injector() { return injector_; }

 private:
  struct Failpoint {
    const scenario::Inject* inject = nullptr;
    scenario::Position position;
    std::uint64_t id = 0;
    std::unique_ptr<FailpointBoard> board;  // keeps its counts after `down`
  };

  Client& client_;
  std::vector<Failpoint> failpoints_;
  FaultInjector injector_;
  std::map<std::string, std::vector<std::uint64_t>> ids_;
};

}  // namespace failsim::cli
