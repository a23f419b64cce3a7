// Injects, lists and heals the faults of a running cluster.
//
// The command line, the control endpoint, scenarios and the sweep use this interface, and each
// backend implements it. Every function throws a cli::Failure if it is refused.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "cluster/fault/order.h"

namespace failsim::control {

// The share of a fault that one process performs. All parts have the ID of their fault.
struct FaultPart {
  NodeId node = kNoNode;  // kNoNode stands for the supervisor.
  fault::Order order;     // Its target is resolved.
};

struct InjectedFault {
  std::uint64_t id = 0;
  fault::Order order;  // This is the fault as the caller gave it.
  std::vector<FaultPart> parts;
  std::string weakened;  // If `survivable` has spared nodes, this sentence names them.
};

// One part of a fault that has not ended yet.
struct ActiveFault {
  struct Counts {
    std::uint64_t hits = 0;
    std::uint64_t performed = 0;
  };

  std::uint64_t id = 0;
  NodeId node = kNoNode;  // kNoNode stands for the supervisor.
  fault::Order order;
  std::string by;
  Duration remaining = 0;
  std::optional<Counts> counts = std::nullopt;  // Only failpoints and scripted answers have them.
};

class Faults {
 public:
  virtual ~Faults() = default;

  // A fault that is refused leaves nothing behind.
  virtual InjectedFault inject(const fault::Order& order) = 0;
  // Throws the errors of inject() that do not depend on the moment, and injects nothing.
  virtual void check(const fault::Order& order) = 0;
  // Makes the fault end after this time from now. Returns false if the fault was healed.
  virtual bool renew(const InjectedFault& fault, Duration lease) = 0;
  // Returns the parts of all active faults, sorted by ID.
  virtual std::vector<ActiveFault> list() = 0;
  // Heals one fault, or all faults if there is no ID, and returns the healed parts. The error for
  // an ID that is not active is kNotFound.
  virtual std::vector<ActiveFault> heal(std::optional<std::uint64_t> id) = 0;
};

}  // namespace failsim::control
