// The clock and the machines of a scenario on real processes.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>

#include "tools/scenario/processes/process_observer.h"
#include "tools/scenario/processes/seen_facts.h"
#include "tools/scenario/run/machines.h"

namespace failsim::cli {

class ProcessMachines final : public scenario::Machines {
 public:
  // `netns` is passed to `up` if the recovery has to start the whole cluster.
  ProcessMachines(Client client, bool netns, SeenFacts& facts);

  ProcessObserver& observer() override { return observer_; }
  const ProcessObserver& observer() const { return observer_; }
  Time now() const override { return observation_clock(); }
  bool wait(const std::function<bool()>& condition, Duration at_most) override;
  void call_after(Duration delay, std::function<void()> call) override;
  void freeze(NodeId node) override;
  void thaw(NodeId node) override;
  void begin_recovery(const std::set<NodeId>& left_broken) override;
  const ClusterState* start_members(const std::set<NodeId>& left_broken) override;
  void record(const std::string& rule, bool held, const std::string& text) override;

 private:
  Client client_;
  const bool netns_;
  SeenFacts& facts_;
  ProcessObserver observer_;
  std::multimap<Time, std::function<void()>> timers_;
};

}  // namespace failsim::cli
