// Formats the events of a run as the lines of events.expected, and compares them with that file.
//
// The events of each object must be the same, and in the same order. The order between objects is
// not compared, because it depends on the timing of messages.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "cluster/base/names.h"
#include "cluster/proto/state.pb.h"
#include "tools/scenario/outcome.h"

namespace failsim::scenario {

struct EventDifference {
  std::size_t line = 0;  // The index into the expected lines. It is their count for an extra event.
  std::size_t event = 0;  // The index into the events of the run, or their count for a missing one.
  std::string text;       // One sentence.
};

// Returns the first expected line that is not the next event of its object, or else the first event
// that no line expects.
std::optional<EventDifference> first_event_difference(const std::vector<std::string>& expected,
                                                      const Outcome& outcome);

// One line: "migration-state vm/web Setup -> Data Transfer @node-1 job_id=2". Without number and
// time, without prose, and without what a faster disk would change (rounds, bytes, downtime).
std::string event_text(const pb::EventRecord& event, const ClusterNames& names = {});

}  // namespace failsim::scenario
