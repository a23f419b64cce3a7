// What the conditions of a scenario see of a cluster of processes: the last look, and what single
// events said since.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "tools/scenario/condition.h"
#include "tools/scenario/event_tally.h"
#include "tools/scenario/processes/labelled_injector.h"
#include "tools/scenario/processes/process_actions.h"
#include "tools/scenario/processes/process_watch.h"
#include "tools/scenario/quorum_latch.h"

namespace failsim::cli {

class ProcessView {
 public:
  using Clock = ProcessWatch::Clock;

  // A stretch of time: the events after `cursor`, which follows, and looks that began after
  // `began`.
  struct Window {
    std::uint64_t cursor;
    Clock::time_point began;
    Announced announced = {};
  };

  // Everything referred to outlives it.
  ProcessView(ProcessWatch& watch, Client& client, LabelledInjector& faults,
              scenario::Version version)
      : watch_(watch), client_(client), faults_(faults), version_(version) {}

  // From now on, the subject "event" counts the events above this number.
  void count_events_after(std::uint64_t number) { counted_through_ = number; }

  // Takes the newest look.
  void look();
  const Sight& sight() const { return sight_; }
  // What the last action was answered.
  void note_answer(const Performed& performed);
  // The newest task that an action was answered with; 0 = none yet.
  std::uint64_t last_task() const { return last_task_; }

  // The present, or, where `announced` says something, a moment that has passed.
  scenario::Look looking(const Announced* announced);
  // Whether the condition was so (or, not wanted, was not) within the window.
  bool was(const scenario::Condition& condition, bool wanted, Window& window);

 private:
  void read_quorum_events();
  std::optional<std::string> names_of(const std::string& subject);
  std::optional<std::string> property(const std::string& path);
  std::optional<std::string> row(const scenario::Field& field, const std::string& object);

  ProcessWatch& watch_;
  Client& client_;
  LabelledInjector& faults_;
  const scenario::Version version_;
  scenario::QuorumLatch quorum_;
  scenario::EventTally events_;
  std::optional<std::uint64_t> counted_through_;
  std::map<NodeId, std::size_t> quorum_events_;  // how many of each node are in events_
  Sight sight_;
  Sight::Answer answer_;
  std::uint64_t last_task_ = 0;
};

}  // namespace failsim::cli
