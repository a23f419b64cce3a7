#include "tools/scenario/fault_text.h"

#include <algorithm>
#include <vector>

#include "cluster/fault/effect_traits.h"
#include "cluster/request/words.h"

namespace failsim::scenario {

Result<fault::Order> parse_fault(const std::string& text, const ClusterNames& names) {
  const auto words = split_shell_words(text);
  if (!words) return words.error();
  std::string line;
  for (const std::string& word : words.value()) {
    if (word.find('"') != std::string::npos) {
      return Error{Code::kInvalidParameter, "No part of a fault can contain a double quote.",
                   "Use only one kind of quotes around a name."};
    }
    line += quoted_word(word) + " ";
  }
  Result<fault::Order> order = fault::parse_order(line, names);
  if (!order || !fault::cuts_power(order.value().kind->effect)) return order;
  if (std::ranges::count(words.value(), "evidence=reported") == 0) return order;
  return Error{Code::kInvalidParameter, "A power failure is never reported to the other nodes.",
               "Leave evidence=reported out, or use the fault kill."};
}

std::string fault_text(const fault::Order& order) {
  return join_shell_words(split_words(fault::to_text(order)).value());
}

fault::Order fault_to_inject(fault::Order order) {
  if (!fault::cuts_power(order.kind->effect)) return order;
  const fault::Parameter& evidence = *fault::find_parameter(*order.kind, "evidence");
  order.values[static_cast<std::size_t>(&evidence - order.kind->parameters.data())] =
      std::ranges::find(evidence.choices, "silent") - evidence.choices.begin();
  return order;
}

}  // namespace failsim::scenario
