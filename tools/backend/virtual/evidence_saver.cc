#include "tools/backend/virtual/evidence_saver.h"

#include "node/incident/evidence_json.h"
#include "node/runtime/node_files.h"
#include "tools/backend/simulation/world_evidence.h"
#include "tools/backend/supervisor.h"

namespace failsim::cli {

std::optional<Error> EvidenceSaver::save() {
  constexpr int kPausePerCost = 100;  // Saving takes at most 1 % of the supervisor's time.
  const auto began = Backend::Clock::now();
  auto error =
      node::write_file_atomically(host_.options().directory.path() / incident::kEvidenceFile,
                                  encode_evidence(sim::evidence_of(world_)));
  pause_ = std::max<Backend::Clock::duration>(kShortestPause,
                                              kPausePerCost * (Backend::Clock::now() - began));
  due_ = Backend::Clock::time_point::max();
  return error;
}

Backend::Clock::time_point EvidenceSaver::advance() {
  if (due_ > Backend::Clock::now()) return due_;
  if (const auto error = save()) host_.say(error->message);
  return due_;
}

}  // namespace failsim::cli
