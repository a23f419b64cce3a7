#include "tools/backend/virtual/evidence_saver.h"

#include "node/incident/evidence_json.h"
#include "node/runtime/node_files.h"
#include "tools/backend/simulation/world_evidence.h"
#include "tools/backend/supervisor.h"

namespace failsim::cli {

std::string EvidenceSaver::encoded() const {
  return encode_evidence(sim::evidence_of(world_));
}

std::optional<Error> EvidenceSaver::save() {
  constexpr int kPausePerCost = 100;  // Saving takes at most 1 % of the supervisor's time.
  const auto began = Backend::Clock::now();
  auto error = node::write_file_atomically(
      host_.options().directory.path() / incident::kEvidenceFile, encoded());
  pause_ = std::max<Backend::Clock::duration>(kShortestPause,
                                              kPausePerCost * (Backend::Clock::now() - began));
  due_ = Backend::Clock::time_point::max();
  if (error) save_soon();
  return error;
}

Backend::Clock::time_point EvidenceSaver::advance() {
  if (due_ > Backend::Clock::now()) return due_;
  const std::optional<Error> error = save();
  if (!std::exchange(has_failed_, error.has_value()) && error) host_.say(error->message);
  return due_;
}

}  // namespace failsim::cli
