// Saves the evidence of a virtual cluster in its directory, which has no cluster database.
//
// The file is written when the cluster stops, and soon after new events, so that it also outlives
// a supervisor that is killed. A write that fails is repeated.
#pragma once

#include "tools/backend/backend.h"
#include "tools/backend/simulation/world.h"

namespace failsim::cli {

class EvidenceSaver {
 public:
  EvidenceSaver(const BackendHost& host, const sim::World& world) : host_(host), world_(world) {}

  std::string encoded() const;
  std::optional<Error> save();
  void save_soon() { due_ = std::min(due_, Backend::Clock::now() + pause_); }
  // Saves if that is due, and returns when to be called again. A failure is only logged.
  Backend::Clock::time_point advance();

 private:
  static constexpr std::chrono::seconds kShortestPause{1};

  const BackendHost& host_;
  const sim::World& world_;
  bool has_failed_ = false;
  Backend::Clock::duration pause_ = kShortestPause;
  Backend::Clock::time_point due_ = Backend::Clock::time_point::max();
};

}  // namespace failsim::cli
