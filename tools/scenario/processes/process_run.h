// Runs a scenario on real processes: a cluster of its own, real time, faults by those who perform
// them, and what its interface shows.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "node/incident/evidence.h"
#include "tools/backend/client/directory.h"
#include "tools/backend/processes/recording/retelling.h"
#include "tools/scenario/lead_up.h"
#include "tools/scenario/scenario.h"

namespace failsim::cli {

// What came of it, as far as the one who runs it can tell. The judge hears it together with what
// the processes have recorded (process_judge.h).
struct ProcessStory {
  std::vector<SeenFact> facts;  // complaints are expectations that were not held
  std::map<std::string, std::uint64_t> coverage;
  scenario::LeadUp lead_up;
  Time ready_at = 0;               // the first step, by the kernel's clock
  Time ended_at = 0;               // by the kernel's clock: then the cluster was taken down
  bool is_whole = false;           // and was whole and at rest
  Duration duration = 0;           // how long the steps and the recovery took
  Result<incident::Evidence> evidence = incident::Evidence{};  // It is collected before the cluster goes down.
};

// The scenario has passed lint; the directory is empty or missing and stays behind with the logs
// and recordings. Nothing runs when this returns. A run that does not end within `timeout` is ended
// and says so ("timeout"). `netns`: each process has a network namespace of its own.
// The directory is deleted when this process exits, unless it is untied (tools/backend/tie.h).
ProcessStory run_on_processes(const scenario::Scenario& scenario, const ClusterDirectory& directory,
                              std::chrono::milliseconds timeout, bool netns);

// Why processes cannot play the scenario, as the rest of a sentence; nothing if they can.
std::optional<std::string> reason_to_skip(const scenario::Scenario& scenario);

}  // namespace failsim::cli
