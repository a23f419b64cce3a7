#include "tools/backend/cluster_file/file_entries.h"

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/property/value_words.h"

namespace failsim::whatif {
namespace {

constexpr std::pair<std::string_view, std::string_view> kOtherKeys[] = {
    {"owner", "ownernode"},
    {"owner", "computername"},
    {"owner", "host"},
    {"owner", "node"},
    {"memory", "memorystartup"},
    {"memory", "memorycapacity"},
    {"grown-to", "memoryassigned"},
    {"clustered", "isclustered"},
    {"adapters", "switches"},
    {"processor-compatibility", "compatibilityformigrationenabled"},
    {"nodes", "hosts"}};

}  // namespace

Entries::Entries(const YAML::Node& node, const std::string& what, scenario::Problems& problems)
    : problems_(&problems) {
  if (node.IsNull()) return;
  std::set<std::string> keys;
  if (node.IsSequence()) {
    for (const YAML::Node& item : node) add_item(item, what, keys);
    return;
  }
  const scenario::Mapping mapping(node, what, problems);
  if (!mapping.is_valid()) return;
  std::set<std::string> spellings;  // the mapping has told of the same one twice
  for (const auto& entry : mapping.node()) {
    if (spellings.insert(entry.first.Scalar()).second) add(entry.first, entry.second, keys);
  }
}

void Entries::add(const YAML::Node& key, const YAML::Node& value, std::set<std::string>& keys) {
  const scenario::Position position = scenario::position_of(key);
  if (!keys.insert(folded(key.Scalar())).second) {
    const bool is_ascii = characters_in(key.Scalar()) == key.Scalar().size();
    return problems_->add(
        position,
        "\"" + shortened(key.Scalar()) + "\" is given twice; keys are not case-sensitive" +
            (is_ascii ? "." : ", and their Unicode form (NFC or NFD) is ignored."),
        "Keep one of them.");
  }
  entries_.push_back({key.Scalar(), position, value});
  folded_keys_.push_back(folded(key.Scalar()));
  is_taken_.push_back(false);
}

void Entries::add_item(const YAML::Node& item, const std::string& what,
                       std::set<std::string>& keys) {
  if (item.IsScalar()) return add(item, YAML::Node(), keys);
  const scenario::Mapping mapping(item, "An item of " + what, *problems_);
  if (!mapping.is_valid()) return;
  YAML::Node others(YAML::NodeType::Map);
  std::optional<YAML::Node> name;
  for (const auto& entry : mapping.node()) {
    if (!name && folded(entry.first.Scalar()) == "name" && entry.second.IsScalar()) {
      name.emplace(entry.second);
    } else {
      others.force_insert(entry.first, entry.second);
    }
  }
  if (name) return add(*name, others, keys);
  if (others.size() == 1) return add(others.begin()->first, others.begin()->second, keys);
  problems_->add(mapping.position(), "This item of " + what + " has no name.",
                 "Write it like - name: web");
}

const Entry* Entries::take(const std::string& key) {
  known_.push_back(key);
  const Entry* found = nullptr;
  for (std::size_t i = 0; i < entries_.size(); ++i) {
    const std::pair<std::string_view, std::string_view> other(key, folded_keys_[i]);
    if (folded_keys_[i] != key && std::ranges::count(kOtherKeys, other) == 0) continue;
    is_taken_[i] = true;
    if (found != nullptr) {
      problems_->add(entries_[i].position,
                     "\"" + entries_[i].key + "\" means the same as \"" + found->key + "\".",
                     "Keep one of them.");
    }
    found = &entries_[i];
  }
  return found;
}

std::vector<const Entry*> Entries::rest() const {
  std::vector<const Entry*> rest;
  for (std::size_t i = 0; i < entries_.size(); ++i) {
    if (!is_taken_[i]) rest.push_back(&entries_[i]);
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
  for (const YAML::Node& one : entry.value) texts.push_back(scenario::item_text(one));
  return texts;
}

Result<std::vector<std::string>> names_in(const Entry& entry) {
  if (entry.value.IsScalar()) return split_names(entry.value.Scalar());
  return texts_in(entry);
}

Result<std::string> text_in(const Entry& entry) {
  const Result<std::vector<std::string>> texts = texts_in(entry);
  if (!texts) return texts.error();
  if (texts.value().size() == 1) return texts.value().front();
  return Error{Code::kInvalidData, "This value cannot be a list.", "Give one value."};
}

}  // namespace failsim::whatif
