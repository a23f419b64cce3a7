#include "tools/analysis/sweep/replay/saved_baseline.h"

#include <boost/describe/class.hpp>
#include <boost/describe/members.hpp>
#include <boost/json/value_from.hpp>
#include <boost/json/value_to.hpp>
#include <boost/mp11/algorithm.hpp>

namespace boost::json {

// Enumerations are saved as numbers, because only the same build reads them.
template <typename Enum>
requires std::is_same_v<Enum, failsim::node::Verb> ||
    std::is_same_v<Enum, failsim::cli::sweep::checks::Difference::Source>
void tag_invoke(value_from_tag, value& saved, Enum number) {
  saved = static_cast<unsigned>(number);
}

}  // namespace boost::json

namespace failsim::cli::sweep {

BOOST_DESCRIBE_STRUCT(Origin, (), (script, line, cmdlet))
BOOST_DESCRIBE_STRUCT(Problem, (), (check, text, request, title, origin))
BOOST_DESCRIBE_STRUCT(Role, (), (state, owner))
BOOST_DESCRIBE_STRUCT(Baseline, (),
                      (is_monitor, uses_exit_codes, doubts, warnings, allowed, needless, changes,
                       disruptions, most_nodes_away, milestones, nodes, roles, placed_roles,
                       evacuated_roles, differences, unstable_differences, counted_kinds,
                       complaints, output, watched))

namespace checks {

BOOST_DESCRIBE_STRUCT(Topic, (), (verbs, type, object, detail))
BOOST_DESCRIBE_STRUCT(Intent, (), (name, verb, types, words))
BOOST_DESCRIBE_STRUCT(Milestone, (),
                      (verb, check, subject, participle, topic, is_before_exit, is_optional,
                       is_of_request))
BOOST_DESCRIBE_STRUCT(Difference, (),
                      (source, kind, name, field, is_of_new_object, before, after, owner, topic,
                       object_key))
BOOST_DESCRIBE_STRUCT(OutputPattern, (), (lines, variable_lines))

namespace {

// In Boost 1.81, value_to() does not compile for maps and sets once Boost.Range is included.
template <typename Target>
void read_saved(const json::value& saved, Target& target) {
  namespace describe = boost::describe;
  if constexpr (describe::has_describe_members<Target>::value) {
    boost::mp11::mp_for_each<describe::describe_members<Target, describe::mod_public>>(
        [&](auto member) { read_saved(saved.at(member.name), target.*member.pointer); });
  } else if constexpr (std::is_arithmetic_v<Target> || std::is_same_v<Target, std::string>) {
    target = json::value_to<Target>(saved);
  } else if constexpr (std::is_enum_v<Target>) {
    target = static_cast<Target>(json::value_to<std::underlying_type_t<Target>>(saved));
  } else if constexpr (json::is_map_like<Target>::value) {
    for (const auto& entry : saved.as_object()) read_saved(entry.value(), target[entry.key()]);
  } else {
    for (const json::value& value : saved.as_array()) {
      typename Target::value_type element;
      read_saved(value, element);
      target.insert(target.end(), std::move(element));
    }
  }
}

}  // namespace
}  // namespace checks

json::object baseline_to_json(const Baseline& baseline) {
  return json::value_from(baseline).as_object();
}

Baseline baseline_from_json(const json::value& saved) {
  Baseline baseline;
  try {
    checks::read_saved(saved, baseline);
  } catch (const std::exception&) {
    fail(Code::kInvalidData, "The saved baseline is damaged, or another release wrote it.",
         "Leave out --baseline.");
  }
  return baseline;
}

}  // namespace failsim::cli::sweep
