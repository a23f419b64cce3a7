// The simulated computers as the machines on which node::Power acts.
#pragma once

#include <map>

#include "node/power/power.h"
#include "node/power/shutdown_work.h"
#include "tools/backend/simulation/process.h"

namespace failsim::sim {

class World;

class SimulatedPower final : private node::PoweredMachines {
 public:
  // The listener may be null.
  SimulatedPower(World& world, ProcessListener* listener) : world_(world), listener_(listener) {}

  node::Power& power() { return power_; }
  const node::Power& power() const { return power_; }

 private:
  Time now() const override;
  std::string name_of(NodeId node) const override;
  std::optional<std::uint32_t> boot_of(NodeId node) const override;
  std::optional<std::uint32_t> service_of(NodeId node) const override;
  Duration reboot_time() const override { return setting("RebootTime") * kMillisecond; }
  bool has_automatic_service(NodeId node) const override;
  node::Votes votes() const override;
  void start_process(NodeId node, bool with_service) override;
  void end_process(NodeId node) override;
  void start_service(NodeId node) override;
  void stop_service(NodeId node) override;
  void crash_service(NodeId node, bool is_reported) override;
  bool prepare_shutdown(NodeId node, bool drains) override;
  void shutdown_began(NodeId node, bool restarts) override;
  void power_changed(Time next) override;

  std::uint32_t setting(std::string_view name) const;

  World& world_;
  ProcessListener* const listener_;
  node::Power power_{*this};
  std::map<NodeId, std::pair<Incarnation, node::ShutdownWork>> shutdowns_;
  Time timer_at_ = kNever;
  node::Computers told_;  // The listener knows these.
};

}  // namespace failsim::sim
