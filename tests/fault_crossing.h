// Crosses every kind of fault with a running VM and with each phase of its live migration. The VM
// is called web. A new kind joins through the table of kinds.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/fault/effect_traits.h"
#include "cluster/fault/kind.h"
#include "cluster/fault/value.h"

namespace failsim::test {

struct Situation {
  std::string_view victim;
  std::string_view state;   // It is empty if the VM is not migrated.
  std::string_view during;  // This is the same phase, as `migrate --during` spells it.
  std::string_view failpoint;
};

inline constexpr Situation kSituations[] = {
    {"owner(web)", "", "", "owner.flip"},
    {"target(web)", "Setup", "setup", "target.transfer.after-persist"},
    {"source(web)", "DataTransfer", "transfer", "source.move.after-persist"},
    {"source(web)", "Move", "move", "leader.complete.before-persist"},
    {"target(web)", "Move", "move", "target.complete.after-persist"},
};

// tests/programs has the others.
inline std::vector<const fault::Kind*> kinds_without_program() {
  std::vector<const fault::Kind*> found;
  for (const fault::Kind& kind : fault::kinds()) {
    if (!fault::needs_program(kind.effect)) found.push_back(&kind);
  }
  return found;
}

// A delay is longer than GuestWaitThreshold, and a rate is too low for a migration.
inline std::string harsh_value(const fault::Parameter& parameter) {
  if (parameter.unit == fault::Unit::kTerms) return "1*kill";
  const std::int64_t wanted = parameter.unit == fault::Unit::kSize     ? std::int64_t{4} << 30
                              : parameter.unit == fault::Unit::kRate   ? std::int64_t{64} * 1024
                              : parameter.unit == fault::Unit::kChoice ? 0
                              : parameter.unit <= fault::Unit::kSignedDuration ? 2500 * kMillisecond
                                                                               : 500;
  return fault::value_text(parameter, std::clamp(wanted, parameter.minimum, parameter.maximum));
}

inline std::string crossing_fault(const fault::Kind& kind, const Situation& situation) {
  const std::string victim(situation.victim);
  std::string line(kind.name);
  if (kind.place == fault::Place::kNode)
    line += " " + (kind.effect == fault::Effect::kSwapStores ? "node-1,node-2" : victim);
  if (kind.place == fault::Place::kLink) line += " " + victim + "<->all";
  if (kind.place == fault::Place::kGuest) line += " web";
  if (kind.place == fault::Place::kPoint)
    line += " " + std::string(kind.name == "answer" ? "createVm error=5" : situation.failpoint);
  for (const fault::Parameter& parameter : kind.parameters) {
    if (!parameter.fallback)
      line += " " + std::string(parameter.name) + "=" + harsh_value(parameter);
  }
  return line + " for=4s";
}

}  // namespace failsim::test
