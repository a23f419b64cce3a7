// Requests drawn from a seed, whatever they can be asked with.
#pragma once

#include <algorithm>
#include <string>

#include "cluster/base/random.h"
#include "cluster/base/units.h"
#include "cluster/migration/precopy.h"
#include "cluster/request/typed.h"

namespace failsim::request {

// Some value that the argument takes; a node is one of the first two.
inline std::string draw(const Argument& argument, Random& random) {
  if (argument.is_flag()) return "";
  if (const auto choices = argument.choices(); !choices.empty()) {
    return choices[random.below(choices.size())];
  }
  const std::uint64_t most = argument.said.most() == 0 ? 1000 : argument.said.most();
  const std::uint64_t drawn = argument.said.least() + 1 + random.below(most - 1);
  switch (argument.said.takes()) {
    case pb::TAKES_NODE:
      return node_name(static_cast<NodeId>(1 + random.below(2)));
    case pb::TAKES_SIZE:
      return exact_size(drawn * kPageBytes);
    case pb::TAKES_RATE:
      return exact_rate(drawn);
    case pb::TAKES_DURATION:
      return exact_duration(static_cast<Duration>(drawn) * kMillisecond);
    case pb::TAKES_VM:
      return "vm-" + std::to_string(drawn);
    default:
      return std::to_string(std::min(drawn, most));
  }
}

inline Typed draw(const Form& form, Random& random) {
  Typed typed{form.verb(), {}, {}};
  for (const Argument& word : form.words) typed.words.push_back(draw(word, random));
  for (const Argument& option : form.options) {
    if (random.below(2) == 0) continue;
    std::string& text = typed.options[option.name()] = draw(option, random);
    for (std::size_t i = 1; i < option.fields.size(); ++i) text += "," + draw(option, random);
  }
  if (typed.has("--working-set")) typed.options["--memory"] = "16MiB";  // it has to fit
  return typed;
}

}  // namespace failsim::request
