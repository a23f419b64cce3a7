// Relates requests to the things that they change, so that a problem can name its request.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <set>
#include <string>
#include <string_view>

#include "node/api/routes.h"
#include "tools/analysis/sweep/faults/request.h"

namespace failsim::cli::sweep::checks {

using node::Verb;
using Verbs = std::uint32_t;  // It has one bit for each verb.

constexpr Verbs verbs(std::initializer_list<Verb> list) {
  Verbs bits = 0;
  for (const Verb verb : list) bits |= 1U << static_cast<unsigned>(verb);
  return bits;
}

// Selects requests. A member that is empty or 0 matches every request.
struct Topic {
  Verbs verbs = 0;
  std::string type = {};  // This is a class of the object model.
  std::string object = {};
  std::string detail = {};  // This may name a property or a class of records.

  auto operator<=>(const Topic&) const = default;
};

Topic about(const std::string& object);
Topic about_node(Verb verb, const std::string& node = "");
Topic stop_of_node(const std::string& node);
Topic write_of(const std::string& object, const std::string& detail);
// These two take a name such as "vm/web".
Topic power_of(const std::string& role);
Topic move_of(const std::string& role);

// A change, as far as it is the same in every run.
struct Intent {
  std::string name;
  Verb verb = Verb::kNone;
  std::set<std::string> types = {};  // It changes objects of these classes.
  std::set<std::string> words = {};  // They include its objects, and are case-folded.

  bool names(const std::string& object) const;
  bool is_about(const Topic& topic) const;
  // Returns true if it can be a clean-up: it starts, resumes or removes something, or sets it
  // again.
  bool may_restore() const;
};

Intent intent_of(const Request& request);

// Splits a list of the declarations, whose items are separated by spaces.
std::set<std::string> declared_names(std::string_view list);
// Returns "web" for "vm/web".
std::string bare_name(const std::string& object);
// Returns "VM web" for "vm/web".
std::string role_text(const std::string& role);

}  // namespace failsim::cli::sweep::checks
