#include "tools/whatif/file_entries.h"

#include <algorithm>
#include <set>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"

namespace failsim::whatif {

Entries::Entries(const YAML::Node& node, const std::string& what, scenario::Problems& problems) {
  if (node.IsNull()) return;
  const scenario::Mapping mapping(node, what, problems);
  if (!mapping.is_valid()) return;
  std::set<std::string> spellings;  // the mapping has told of the same one twice
  std::set<std::string> keys;
  for (const auto& entry : mapping.node()) {
    const std::string& key = entry.first.Scalar();
    const scenario::Position position = scenario::position_of(entry.first);
    if (!spellings.insert(key).second) continue;
    if (!keys.insert(folded(key)).second) {
      problems.add(position,
                   "\"" + shortened(key) + "\" is given twice; keys are not case-sensitive.",
                   "Keep one of them.");
      continue;
    }
    entries_.push_back({key, position, entry.second});
    folded_keys_.push_back(folded(key));
  }
}

const Entry* Entries::take(const std::string& key) {
  known_.push_back(key);
  const auto found = std::find(folded_keys_.begin(), folded_keys_.end(), key);
  if (found == folded_keys_.end()) return nullptr;
  return &entries_[static_cast<std::size_t>(found - folded_keys_.begin())];
}

std::vector<const Entry*> Entries::rest() const {
  std::vector<const Entry*> rest;
  for (std::size_t i = 0; i < entries_.size(); ++i) {
    const bool is_taken = std::find(known_.begin(), known_.end(), folded_keys_[i]) != known_.end();
    if (!is_taken) rest.push_back(&entries_[i]);
  }
  return rest;
}

Result<std::vector<std::string>> texts_in(const Entry& entry) {
  if (entry.value.IsNull()) return std::vector<std::string>{""};
  if (entry.value.IsScalar()) return std::vector{entry.value.Scalar()};
  const bool is_list =
      entry.value.IsSequence() && std::all_of(entry.value.begin(), entry.value.end(),
                                              [](const YAML::Node& one) { return one.IsScalar(); });
  if (!is_list) {
    return Error{Code::kInvalidData, "This value has to be a string or a list of strings.",
                 "Put a string that contains a ':' or a bracket in quotes."};
  }
  std::vector<std::string> texts;
  for (const YAML::Node& one : entry.value) texts.push_back(one.Scalar());
  return texts;
}

Result<std::string> text_in(const Entry& entry) {
  const Result<std::vector<std::string>> texts = texts_in(entry);
  if (!texts) return texts.error();
  if (texts.value().size() == 1) return texts.value().front();
  return Error{Code::kInvalidData, "This value cannot be a list.", "Give one value."};
}

}  // namespace failsim::whatif
