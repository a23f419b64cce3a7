#include "cluster/base/mistakes.h"

namespace failsim {

// Weak, so that the linker prefers the real table in a program that has one.
[[gnu::weak]] const std::vector<PlantedMistake>& planted_mistakes() {
  static const std::vector<PlantedMistake> kNone;
  return kNone;
}

std::optional<Mistakes> Mistakes::named(std::string_view name) {
  for (const PlantedMistake& row : planted_mistakes()) {
    if (row.name != name) continue;
    Mistakes found;
    found.planted_ = row.mistake;
    return found;
  }
  return std::nullopt;
}

}  // namespace failsim
