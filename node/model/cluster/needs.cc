// What each group needs: the edges of the dependency graph.
#include "cluster/state/needs.h"

#include <algorithm>

#include "node/model/classes.h"

namespace failsim::model {
namespace {

Need need_row(const Object& need) {
  return needs_of_group(need.state(), *need.group).at(static_cast<std::size_t>(need.part));
}

constexpr Property kNeedProperties[] = {
    {{.json = "rule"},
     kText,
     "The rule of the dependency table.",
     [](const Object& need) -> Value { return rule_of(need_row(need).rule).label; }},
    {{.json = "kind"},
     kText,
     "The kind of the object that is needed.",
     [](const Object& need) -> Value { return name(need_row(need).kind); }},
    {{.json = "name"},
     kText,
     "The name of the object that is needed.",
     [](const Object& need) -> Value { return need_row(need).name; }},
    {{.json = "purpose"},
     kText,
     "The part of the group that needs the object.",
     [](const Object& need) -> Value { return need_row(need).purpose; }},
    {{.json = "problem"},
     kText,
     "Why the need is not met. It is empty while the need is met.",
     [](const Object& need) -> Value { return need_row(need).problem; }},
};
constexpr Class kNeed = {
    .schema = "Need", .help = "One thing that a group needs.", .properties = kNeedProperties};

Value listed_needs(const Object& group) {
  std::vector<Value> needs(needs_of_group(group.state(), *group.group).size());
  Object need = group;
  for (Value& one : needs) {
    one = embed(kNeed, need);
    ++need.part;
  }
  return needs;
}

constexpr Property kDependencyProperties[] = {
    {{.json = "name"}, kText, "The name of the group.", key_of},
    {{.json = "are_met"},
     kFlag,
     "True if the group has everything that it needs.",
     [](const Object& group) -> Value {
       return std::ranges::all_of(needs_of_group(group.state(), *group.group), &Need::is_met);
     }},
    {{.json = "needs"},
     many(embedded(kNeed)),
     "What the group needs on its owner node.",
     listed_needs},
};
constexpr std::string_view kDependencyColumns[] = {"name", "are_met"};

}  // namespace

const Class kDependencies = {
    .name = "dependencies",
    .schema = "Dependencies",
    .help = "The nodes, volumes, switches, networks and other groups that one group needs.",
    .list = list_as<kDependencies, kGroup>,
    .properties = kDependencyProperties,
    .columns = kDependencyColumns,
    .comparison = kNotCompared,
};

}  // namespace failsim::model
