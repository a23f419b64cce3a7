// Injects a fault into a running cluster at one moment of a live migration
// (cluster/fault/migration_fault.h). Every function throws a Failure if it cannot do its part.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "storage/breakpoint_file.h"
#include "tools/backend/operations/fault_injector.h"

namespace failsim::cli {

struct Strike {
  control::InjectedFault fault;
  fault::Breakpoint at;
};

class AimedFault {
 public:
  // Checks the fault and sets its breakpoint. The caller starts the migration afterwards, so a
  // fault that cannot be injected starts nothing.
  AimedFault(Client& client, std::string vm, fault::MigrationFault fault);

  // Returns the migration that the VM already had, or 0.
  std::uint64_t job_under_way() const { return job_under_way_; }

  // Waits until the job reaches the breakpoint, injects the fault, and lets the job continue. If
  // the fault never strikes, the error is kNoMatch. `waiting` gets the migration now and then.
  Strike strike(std::uint64_t job, const std::function<void(const json::object&)>& waiting = {});

  // Returns true if the fault has not ended yet. A failpoint that nothing has reached never struck,
  // which is the error kNoMatch.
  bool is_still_active(const Strike& strike);

  // This changes the fault just before it is injected.
  std::function<fault::Order(fault::Order)> adjust = [](fault::Order order) { return order; };

 private:
  BreakpointHit await_hit(std::uint64_t job,
                          const std::function<void(const json::object&)>& waiting);
  // A simulation cannot wait for its client, so it gets the fault in advance.
  bool is_armed_in_simulation() const {
    return breakpoint_ != nullptr && client_.description().is_virtual;
  }
  std::optional<BreakpointHit> poll_breakpoint(std::uint64_t job);
  NodeId node_in(const json::object& row, const char* key) const;

  Client& client_;
  const std::string vm_;
  const fault::MigrationFault fault_;
  const std::unique_ptr<control::Faults> injector_;
  ClusterNames names_;
  std::uint64_t job_under_way_ = 0;
  std::unique_ptr<BreakpointFile> breakpoint_;
  std::string vm_id_;
  json::object simulated_strike_;
};

}  // namespace failsim::cli
