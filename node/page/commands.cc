#include "node/page/commands.h"

#include <algorithm>
#include <map>

#include "cluster/request/form.h"

namespace failsim::node {

std::optional<CommandEffect> effect_of(const Words& words) {
  using enum CommandEffect;
  static const std::map<std::string, CommandEffect> kBesideRequests = {
      {"explain group", kReads}, {"explain placement", kReads}, {"explain quorum", kReads},
      {"fault kinds", kReads},   {"fault points", kReads},      {"fault inject", kBreaks},
      {"fault heal", kBreaks},   {"node kill", kBreaks},        {"node start", kBreaks},
      {"node stop", kBreaks},    {"node restart", kBreaks},     {"node cancel-shutdown", kBreaks}};
  if (words.size() < 2) return std::nullopt;
  const std::string verb = words[0] + " " + words[1];
  const auto found = kBesideRequests.find(verb);
  if (found != kBesideRequests.end()) return found->second;
  const bool is_of_family = words[0] == "migrate" || words[0] == "vm" || words[0] == "property";
  if (!is_of_family && request::find_form(verb) == nullptr) return std::nullopt;
  const bool has_fault = std::ranges::any_of(words, [](const std::string& word) {
    return word == "--fault" || word.starts_with("--fault=");
  });
  return has_fault ? kBreaks : kAsks;
}

Printed printed_of(const Error& error) {
  return {exit_code(error.code), "", error.message + " " + error.next};
}

}  // namespace failsim::node
