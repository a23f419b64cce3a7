#include "tools/base/yaml_node.h"

#include <algorithm>
#include <utility>

#include "cluster/base/units.h"
#include "cluster/property/value_words.h"
#include "cluster/request/words.h"

namespace failsim::scenario {

namespace {

constexpr int kDeepestMerge = 8;

// "<<: *other" gives a mapping what it does not say itself; the library leaves that to us.
YAML::Node merged(const YAML::Node& node, int depth = 0) {
  if (!node.IsMap() || !node["<<"].IsDefined() || depth == kDeepestMerge) return node;
  YAML::Node whole(YAML::NodeType::Map);
  for (const auto& entry : node) {
    if (!entry.first.IsScalar() || entry.first.Scalar() != "<<") {
      whole.force_insert(entry.first, entry.second);
    }
  }
  const YAML::Node given = node["<<"];
  const std::vector<YAML::Node> sources = given.IsSequence()
                                              ? std::vector<YAML::Node>(given.begin(), given.end())
                                              : std::vector<YAML::Node>{given};
  for (const YAML::Node& source : sources) {
    const YAML::Node other = merged(source, depth + 1);
    if (!other.IsMap()) return node;  // "<<" is told as a key that is not known
    for (const auto& entry : other) {
      if (entry.first.IsScalar() && !std::as_const(whole)[entry.first.Scalar()].IsDefined()) {
        whole.force_insert(entry.first, entry.second);
      }
    }
  }
  return whole;
}

}  // namespace

Position position_of(const YAML::Mark& mark) {
  if (mark.is_null()) return {1, 1};
  return {static_cast<std::uint32_t>(mark.line + 1), static_cast<std::uint32_t>(mark.column + 1)};
}

Position position_of(const YAML::Node& node) {
  return position_of(node.Mark());
}

std::string item_text(const YAML::Node& item) {
  return item.Tag() == "!" ? item.Scalar() : std::string(without_blanks(item.Scalar()));
}

void Problems::add(const YAML::Node& node, const Error& error, std::size_t at) {
  Position position = position_of(node);
  // The mark of a quoted scalar is that of its quote, which the tag tells.
  const std::size_t quote = node.IsScalar() && node.Tag() == "!" ? 1 : 0;
  position.column += static_cast<std::uint32_t>(at + quote);
  add(position, error.message, error.next);
}

Mapping::Mapping(const YAML::Node& node, std::string what, Problems& problems)
    : position_(position_of(node)),
      node_(merged(node)),
      what_(std::move(what)),
      problems_(problems) {
  if (!node_.IsMap()) {
    is_valid_ = false;
    problems_.add(position(), what_ + " has to be a mapping.", "Write it as KEY: VALUE.");
    return;
  }
  for (const auto& entry : node_) {
    if (!entry.first.IsScalar()) {
      is_valid_ = false;
      problems_.add(position_of(entry.first), "A key of " + what_ + " is not a plain string.",
                    "Write it as KEY: VALUE.");
    } else if (!keys_.insert(entry.first.Scalar()).second) {
      problems_.add(position_of(entry.first),
                    "The key \"" + shortened(entry.first.Scalar()) + "\" is given twice.",
                    "Keep one of them.");
    }
  }
}

bool Mapping::has(const std::string& key) const {
  return is_valid_ && keys_.contains(key);
}

YAML::Node Mapping::take(const std::string& key) {
  return is_valid_ ? node_[key] : YAML::Node(YAML::NodeType::Undefined);
}

Position Mapping::position_of_key(const std::string& key) const {
  return has(key) ? position_of(node_[key]) : Position();
}

std::optional<std::string> Mapping::text(const std::string& key) {
  if (!has(key)) return std::nullopt;
  const YAML::Node value = node_[key];
  if (value.IsScalar()) return value.Scalar();
  problems_.add(position_of(value), "The value of \"" + key + "\" has to be a single string.",
                "Write it on the line of its key.");
  return std::nullopt;
}

void Mapping::finish(const std::vector<std::string_view>& known,
                     const std::vector<std::string_view>& unlisted) {
  if (!is_valid_) return;
  for (const auto& entry : node_) {
    const std::string& key = entry.first.Scalar();
    if (std::find(known.begin(), known.end(), key) != known.end()) continue;
    const bool follows_comma = entry.second.IsNull() && node_.Style() == YAML::EmitterStyle::Flow;
    problems_.add(position_of(entry.first), "The key \"" + shortened(key) + "\" is unknown.",
                  follows_comma
                      ? std::string(kCommaAdvice)
                      : did_you_mean(key, known,
                                     did_you_mean(key, unlisted,
                                                  "The valid keys are " + list_of(known) + ".")));
  }
}

}  // namespace failsim::scenario
