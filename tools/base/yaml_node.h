// Reading YAML with the place of every mistake: a thin layer over yaml-cpp that collects problems
// instead of throwing.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include <yaml-cpp/yaml.h>

#include "cluster/base/error.h"
#include "tools/base/problem.h"

namespace failsim::scenario {

// For an unknown key without a value. YAML reads {memory: 1,5GB} and {Groups: a, b} as two keys.
inline constexpr std::string_view kCommaAdvice =
    "Between braces a comma ends a value: put a list in [ ], and a number with a comma in quotes.";

Position position_of(const YAML::Mark& mark);
Position position_of(const YAML::Node& node);
// Returns an item of a list. Unless it is in quotes, no-break spaces around it are removed.
std::string item_text(const YAML::Node& item);

class Problems {
 public:
  void add(const Position& position, std::string text, std::string next) {
    found_.push_back({position, std::move(text), std::move(next)});
  }
  // An error inside a plain scalar, `at` bytes from its beginning.
  void add(const YAML::Node& node, const Error& error, std::size_t at = 0);
  bool empty() const { return found_.empty(); }
  std::vector<Problem> take() { return std::move(found_); }

 private:
  std::vector<Problem> found_;
};

// A mapping whose keys are taken one by one; what nobody took is a problem.
class Mapping {
 public:
  // `what` names it in messages: "a step".
  Mapping(const YAML::Node& node, std::string what, Problems& problems);

  bool is_valid() const { return is_valid_; }
  bool has(const std::string& key) const;
  // The value of the key, which counts as taken; undefined if it is not there.
  YAML::Node take(const std::string& key);
  // Of the value of the key; 0 if it is not there.
  Position position_of_key(const std::string& key) const;
  // The scalar text of a key; nothing if it is not there or no scalar, which is a problem.
  std::optional<std::string> text(const std::string& key);

  // Parses the text of a key into `value`, with any function that returns a Result. Returns false,
  // and leaves `value` as it is, if the key is missing or invalid.
  template <typename Parse, typename Value>
  bool read(const std::string& key, const Parse& parse, Value& value) {
    const std::optional<std::string> typed = text(key);
    if (!typed) return false;
    const auto parsed = parse(*typed);
    if (parsed) {
      value = static_cast<Value>(parsed.value());
    } else {
      problems_.add(node_[key], {parsed.error().code, key + ": " + parsed.error().message,
                                 parsed.error().next});
    }
    return parsed.ok();
  }

  // Every key that nobody asked for is told, with the nearest one that is known.
  // The keys in `unlisted` are suggested too, but are too many to list.
  void finish(const std::vector<std::string_view>& known,
              const std::vector<std::string_view>& unlisted = {});
  Problems& problems() { return problems_; }
  Position position() const { return position_; }
  // With what it takes from others by "<<".
  const YAML::Node& node() const { return node_; }

 private:
  const Position position_;
  const YAML::Node node_;
  const std::string what_;
  Problems& problems_;
  std::set<std::string> keys_;  // Asking yaml-cpp for a missing key is slow.
  bool is_valid_ = true;
};

}  // namespace failsim::scenario
