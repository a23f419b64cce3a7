// Performs the supervisor's fault commands in a simulation, and writes each fault to the cluster's
// events as soon as there is a quorum. Errors are thrown as a Failure.
#pragma once

#include <deque>
#include <map>
#include <string>

#include "tools/backend/backend.h"
#include "tools/backend/simulation/client.h"
#include "tools/backend/simulation/injector.h"

namespace failsim::cli {

class SimulatedFaults {
 public:
  // `changed` is called when a fault has begun or ended.
  SimulatedFaults(const BackendHost& host, sim::World& world, std::uint64_t seed,
                  std::function<void()> changed);

  json::object perform(const std::string& name, const json::object& command);
  // Counts the active faults that affect the node, its links or its VMs, or that have no target.
  std::size_t count_on(NodeId node) const;

 private:
  struct Injected {
    fault::Order order;  // Its selector is replaced by the nodes that it has hit.
    std::string by;
    sim::Hit hit;
    fault::Order numbered;  // It has default names, which stay valid after an eviction.
  };

  json::object inject(const fault::Order& order, const std::string& by);
  json::array list(std::optional<sim::FaultId> only) const;
  void aim(const json::object& command);
  void strike(const std::string& vm_id, const fault::MigrationFault& fault, NodeId source,
              NodeId target);
  void began(sim::FaultId id, const fault::Order& order, const sim::Hit& hit,
             const std::string& weakened);
  void ended(const sim::ActiveFault& fault);
  void note(pb::Request::NoteFault::What what, sim::FaultId id);
  void send_next_note();

  const BackendHost& host_;
  sim::World& world_;
  const std::function<void()> changed_;
  sim::Injector injector_;
  std::map<sim::FaultId, Injected> active_;
  std::optional<std::string> injecting_client_;  // Without one, a failpoint is injecting.
  json::object last_injected_;
  std::map<std::string, json::object> strikes_;  // by the GUID of the VM
  sim::Client notes_client_;
  std::deque<pb::Request> unsent_notes_;
};

}  // namespace failsim::cli
