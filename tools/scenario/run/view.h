// Computes the fields that conditions compare (field.h), for scenarios on both backends and for
// `failsim wait`.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "cluster/proto/command.pb.h"
#include "tools/scenario/condition.h"
#include "tools/scenario/quorum_latch.h"
#include "tools/scenario/run/faults.h"
#include "tools/scenario/run/observer.h"

namespace failsim::scenario {

class View {
 public:
  // Without `faults`, no condition may use the subject "fault".
  explicit View(const Observer& cluster, Faults* faults = nullptr)
      : cluster_(cluster), faults_(faults) {}

  // Returns the canonical text of a field, or nothing if the object does not exist.
  std::optional<std::string> look(std::string_view subject, const std::string& object,
                                  std::string_view field) const;
  // Returns look() as a function, which must not outlive the view.
  Look values() const;

  // Follows `cluster.quorum`. Call this whenever the cluster may have changed.
  void update(Time now);
  // Counts an event for the subject "event".
  void count(const pb::EventRecord& event);
  EventTally& tally() { return events_; }
  // Takes the reply to the last command, for the subject "answer", task(last) and task(LABEL).
  void answered(const pb::Reply& reply, const std::string& label);
  // Returns the number of the task that has this label, or else the word itself.
  std::string task_number(const std::string& word) const;

 private:
  using Text = std::optional<std::string>;

  const ClusterState* state() const { return cluster_.state(); }
  bool has_led_node() const;
  std::string node_or_none(NodeId node) const;
  std::string names_of(std::string_view subject) const;
  Text look_at_vm(const std::string& vm, std::string_view field) const;
  Text look_at_downtime(const pb::Vm& vm) const;
  Text look_at_migration(const std::string& vm, std::string_view field) const;
  Text look_at_node(const std::string& name, std::string_view field) const;
  Text look_at_answer(std::string_view field) const;
  Text look_at_property(const std::string& path) const;

  const Observer& cluster_;
  Faults* const faults_;
  QuorumLatch quorum_;
  EventTally events_;
  pb::Reply answer_;
  std::map<std::string, TaskId> tasks_;  // The keys are labels, and "last".
};

}  // namespace failsim::scenario
